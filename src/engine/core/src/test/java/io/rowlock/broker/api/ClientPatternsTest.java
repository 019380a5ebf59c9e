package io.rowlock.broker.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.regex.RejectedPatternException;
import io.rowlock.testkit.SimClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientPatternsTest {

    private final SimClock clock = new SimClock();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final ClientPatterns patterns = new ClientPatterns(clock, tasks::add);

    @Test
    void usesOneWorkerAtATimeAndContinuesAfterARejection() {
        CompletableFuture<List<String>> invalid = patterns.filter("(", () -> List.of("a"), name -> name);
        CompletableFuture<List<String>> valid = patterns.filter("a+", () -> List.of("a", "ab", "aa"), name -> name);

        assertThat(tasks).hasSize(1);
        tasks.remove().run();
        assertThatThrownBy(invalid::join).hasCauseInstanceOf(RejectedPatternException.class);
        tasks.remove().run();
        assertThat(valid).isCompletedWithValue(List.of("a", "aa"));
    }

    @Test
    void endsAMatchThatIsBothLargeAndSlow() {
        assertThatThrownBy(match("b{1000}", Duration.ofMillis(100))::join)
                .hasRootCauseMessage("The pattern takes more than 1 s to match 100 names. Use a simpler one.");
        assertThat(match("b{1000}", Duration.ZERO)).isCompletedWithValue(List.of());
        assertThat(match("b", Duration.ofMillis(100))).isCompletedWithValue(List.of());
    }

    private CompletableFuture<List<String>> match(String expression, Duration timePerName) {
        CompletableFuture<List<String>> found =
                patterns.filter(expression, () -> Collections.nCopies(100, "a".repeat(2_000)), name -> {
                    clock.advance(timePerName);
                    return name;
                });
        tasks.remove().run();
        return found;
    }
}
