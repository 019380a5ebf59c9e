package io.rowlock.connector.sql;

import io.rowlock.positions.SqlFailures;
import io.rowlock.positions.SqlSession;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Explains why the transaction of an exactly-once method cannot commit, although the method has returned. */
public final class Rollbacks {

    /** Set while an exactly-once method runs on this thread. It holds the first failure of a bean that has joined its transaction. */
    private static final ThreadLocal<AtomicReference<@Nullable RuntimeException>> INNER_FAILURE = new ThreadLocal<>();

    private Rollbacks() {}

    /** Calls a bean's {@code @Transactional} method. JTA does not keep the exception that has marked a transaction, so this does. */
    public static @Nullable Object callInner(Callable<@Nullable Object> method) throws Exception {
        try {
            return method.call();
        } catch (RuntimeException e) {
            AtomicReference<@Nullable RuntimeException> first = INNER_FAILURE.get();
            if (first == null) {
                INNER_FAILURE.remove();
            } else {
                first.compareAndSet(null, e);
            }
            throw e;
        }
    }

    /** Calls an exactly-once method, and fails if its transaction is marked for rollback afterwards. */
    static @Nullable Object callOuter(SqlRuntime runtime, Callable<@Nullable Object> method) throws Exception {
        AtomicReference<@Nullable RuntimeException> inner = new AtomicReference<>();
        INNER_FAILURE.set(inner);
        try {
            Object result = method.call();
            if (runtime.isRollbackOnly()) {
                throw marked(inner.get());
            }
            return result;
        } finally {
            INNER_FAILURE.remove();
        }
    }

    public static IllegalStateException marked(@Nullable Throwable cause) {
        return new IllegalStateException(
                "The method has returned, but its transaction is marked for rollback"
                        + (cause == null
                                ? ", by setRollbackOnly or by an exception that it has caught"
                                : " by " + cause),
                cause);
    }

    /** After an SQL error that the method has caught, PostgreSQL turns the commit into a rollback, and reports no error. */
    public static CompletionStage<Boolean> requireNotAborted(SqlSession session) {
        return session.requireNotAborted().exceptionally(failure -> {
            throw new IllegalStateException(
                    "The method has returned, but its transaction has failed: "
                            + SqlFailures.of(failure).getMessage(),
                    SqlFailures.of(failure));
        });
    }
}
