package io.rowlock.broker.api;

import io.rowlock.ports.Clock;
import io.rowlock.regex.RejectedPatternException;
import io.rowlock.regex.UserPattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Matches the regular expressions of clients against many names. One expression is matched at a time, so that slow
 * ones cannot occupy all workers. Thread-safe.
 */
public final class ClientPatterns {

    /** A match of fewer steps always completes, also on a machine that stalls. */
    private static final long STEPS_WITHOUT_TIME_LIMIT = 100_000_000;

    private static final Duration TIME_MAX = Duration.ofSeconds(1);

    private final Clock clock;
    private final Executor workers;

    /** Completes normally when the last match has ended. */
    private CompletableFuture<?> idle = CompletableFuture.completedFuture(null);

    public ClientPatterns(Clock clock, Executor workers) {
        this.clock = clock;
        this.workers = workers;
    }

    /**
     * Returns the candidates whose whole name matches. Fails with a {@link RejectedPatternException} if the expression
     * is invalid, too large or too slow.
     */
    public synchronized <T> CompletableFuture<List<T>> filter(
            String expression, Supplier<List<T>> candidates, Function<T, String> name) {
        CompletableFuture<List<T>> found =
                idle.thenApplyAsync(previous -> match(expression, candidates.get(), name), workers);
        // The caller receives the failure.
        idle = found.handle((matches, failure) -> true);
        return found;
    }

    private <T> List<T> match(String expression, List<T> candidates, Function<T, String> nameOf) {
        UserPattern pattern = UserPattern.compile(expression);
        long deadlineNanos = clock.monotonicNanos() + TIME_MAX.toNanos();
        long steps = 0;
        List<T> found = new ArrayList<>();
        for (T candidate : candidates) {
            if (steps > STEPS_WITHOUT_TIME_LIMIT && clock.monotonicNanos() - deadlineNanos > 0) {
                throw new RejectedPatternException("The pattern takes more than " + TIME_MAX.toSeconds()
                        + " s to match " + candidates.size() + " names. Use a simpler one.");
            }
            String name = nameOf.apply(candidate);
            steps += (long) pattern.states() * (name.length() + 1);
            if (pattern.matches(name)) {
                found.add(candidate);
            }
        }
        return found;
    }
}
