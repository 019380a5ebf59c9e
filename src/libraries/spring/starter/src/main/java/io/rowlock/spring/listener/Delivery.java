package io.rowlock.spring.listener;

import io.rowlock.positions.SqlFailures;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One call of a listener. Advice such as {@code @Retryable} may start several transactions during it, and each of them claims the
 * records. Confined to the consumer's thread.
 */
final class Delivery {

    /** What a transaction has found when it advanced the positions, or took the record from an inbox. */
    enum Claim {
        NEW,
        PROCESSED,
        PARTLY_PROCESSED
    }

    enum Outcome {
        /** The method's work has committed with the claim. A callback or an aspect may still have thrown. */
        COMMITTED,
        PROCESSED,
        PARTLY_PROCESSED,
        /** Nothing has committed, because a filter or an aspect has dropped the records, or has handled their failure. */
        DROPPED,
        /** The records are not at fault, and must be delivered again. */
        INTERRUPTED,
        FAILED
    }

    interface Step<E extends Throwable> {
        @Nullable
        Object proceed() throws E;
    }

    private final PositionStore store;
    private final boolean hasSeveralRecords;
    private final Supplier<Claim> claims;

    private boolean isCommitted;

    /** What the listener has thrown, behind all advice. */
    private @Nullable RuntimeException thrown;

    // These describe the last transaction.
    private @Nullable Claim claim;
    private boolean hasBegun;
    private boolean isClaiming;
    private @Nullable Throwable rollbackCause;
    private @Nullable Throwable failure;

    /** @param claims claims the records in the current transaction */
    Delivery(PositionStore store, int records, Supplier<Claim> claims) {
        this.hasSeveralRecords = records > 1;
        this.store = store;
        this.claims = claims;
    }

    void run(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            thrown = e;
        }
    }

    /** Observes a transaction from before its begin until after its callbacks. */
    <E extends Throwable> @Nullable Object aroundTransaction(Step<E> transaction) throws E {
        if (isCommitted) {
            // A retry after a failed callback would repeat committed work.
            return failure == null ? transaction.proceed() : null;
        }
        claim = null;
        hasBegun = false;
        isClaiming = false;
        rollbackCause = null;
        failure = null;
        try {
            return transaction.proceed();
        } catch (Throwable e) {
            failure = e;
            throw e;
        }
    }

    /**
     * Claims the records, and calls the method if they are new.
     *
     * @param commitsDespite whether the transaction commits after this exception of the method
     */
    <E extends Throwable> @Nullable Object insideTransaction(
            TransactionStatus status, Predicate<Throwable> commitsDespite, Step<E> method) throws E {
        if (isCommitted) {
            return method.proceed();
        }
        hasBegun = true;
        if (!store.isRoutedAtFirstUse() && !claim(status)) {
            return null;
        }
        Object result;
        try {
            result = method.proceed();
        } catch (Throwable e) {
            boolean keepsWork = commitsDespite.test(e);
            if (keepsWork && !hasSeveralRecords) {
                prepareCommit(status);
                throw e;
            }
            rollbackCause = e;
            status.setRollbackOnly();
            if (keepsWork) {
                // A commit would pass the records that the method has not reached, so the batch is delivered in parts.
                claim = Claim.PARTLY_PROCESSED;
            } else if (claim == null) {
                // The method may have failed on its own work from an earlier delivery, such as a unique key.
                store.discardWork();
                claim(status);
            }
            throw e;
        }
        prepareCommit(status);
        return result;
    }

    private boolean claim(TransactionStatus status) {
        isClaiming = true;
        claim = claims.get();
        isClaiming = false;
        if (claim != Claim.NEW) {
            status.setRollbackOnly();
        }
        return claim == Claim.NEW;
    }

    private void prepareCommit(TransactionStatus status) {
        if (claim == null) {
            store.checkNotAborted();
            claim(status);
        }
        // It is registered last, so that its check follows the application's callbacks.
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                store.checkNotAborted();
            }

            @Override
            public void afterCompletion(int completion) {
                isCommitted = completion == STATUS_COMMITTED;
            }
        });
    }

    /** @param isTransient whether a failure comes from the state of the database or the application */
    Outcome outcome(Predicate<Throwable> isTransient) {
        if (isCommitted) {
            return Outcome.COMMITTED;
        }
        if (claim != null && claim != Claim.NEW) {
            return claim == Claim.PROCESSED ? Outcome.PROCESSED : Outcome.PARTLY_PROCESSED;
        }
        if (hasDatabaseFailed()
                || Stream.of(failure, thrown).filter(Objects::nonNull).anyMatch(isTransient)) {
            return Outcome.INTERRUPTED;
        }
        return thrown != null || (hasBegun && failure == null) ? Outcome.FAILED : Outcome.DROPPED;
    }

    private boolean hasDatabaseFailed() {
        if (failure == null) {
            return false;
        }
        // If the rollback fails too, Spring throws that failure instead of the method's.
        boolean rollbackFailed = rollbackCause != null && !rollbackCause.equals(failure);
        return isClaiming || rollbackFailed || (!hasBegun && SqlFailures.of(failure) instanceof SQLException);
    }

    /** Whether the listener has thrown. */
    boolean hasThrown() {
        return thrown != null;
    }

    /** Returns why the delivery has failed or was interrupted. */
    RuntimeException reason() {
        if (thrown != null) {
            return thrown;
        }
        return failure == null
                ? new UnexpectedRollbackException("The listener has marked its transaction as rollback-only")
                : new UnexpectedRollbackException("The listener's transaction has failed", failure);
    }
}
