package io.rowlock.connector.sql;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.lang.reflect.Method;
import java.util.function.Consumer;

/** The part of a {@link SqlRuntime} that is the same wherever there is JTA. */
public abstract class JtaTransactions implements SqlRuntime {

    protected abstract TransactionSynchronizationRegistry registry();

    @Override
    public boolean isTransactional(Method method) {
        Transactional own = method.getAnnotation(Transactional.class);
        Transactional effective =
                own == null ? method.getDeclaringClass().getDeclaredAnnotation(Transactional.class) : own;
        return effective != null && (effective.value() == TxType.REQUIRED || effective.value() == TxType.REQUIRES_NEW);
    }

    @Override
    public void setRollbackOnly() {
        if (registry().getTransactionStatus() == Status.STATUS_ACTIVE) {
            registry().setRollbackOnly();
        }
    }

    @Override
    public boolean isRollbackOnly() {
        return registry().getTransactionStatus() == Status.STATUS_MARKED_ROLLBACK;
    }

    @Override
    public boolean hasTimedOut() {
        int status = registry().getTransactionStatus();
        return status == Status.STATUS_ROLLING_BACK || status == Status.STATUS_ROLLEDBACK;
    }

    @Override
    public void afterCompletion(Consumer<Boolean> listener) {
        registry().registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                listener.accept(status == Status.STATUS_COMMITTED);
            }
        });
    }
}
