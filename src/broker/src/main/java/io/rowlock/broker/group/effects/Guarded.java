package io.rowlock.broker.group.effects;

import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.protocol.ErrorCode;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Whatever one of several meets must not reach the others: a defect in an answer, or a store that throws. */
public final class Guarded {

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    private Guarded() {}

    public static void send(Collection<DeferredResponse> answers, long nowNanos) {
        for (DeferredResponse answer : answers) {
            run(() -> answer.send(nowNanos));
        }
    }

    public static void refuse(Collection<DeferredResponse> answers, ErrorCode error) {
        for (DeferredResponse answer : answers) {
            run(() -> answer.fail(error));
        }
    }

    /** Runs {@code task}; what it throws goes to the log. */
    public static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "A request to a group could not be answered", e);
        }
    }

    /** Asks the store; where it throws, the stage fails. */
    public static <T> CompletionStage<T> ask(Supplier<CompletionStage<T>> statement) {
        try {
            return statement.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
