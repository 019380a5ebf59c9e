package io.rowlock.spring;

import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Follows a transaction from its begin, for the outbox. Spring still reports a transaction as active during the callbacks after its
 * commit, and a statement there starts a transaction that nobody commits. Confined to the transaction's thread.
 */
final class TransactionScope implements TransactionSynchronization, PriorityOrdered {

    /** Null if the transaction manager has nothing to flush. */
    private final @Nullable TransactionStatus flushed;

    /** Empty with JTA, which binds a connection at its first use. */
    private final List<Object> resourcesAtBegin =
            List.copyOf(TransactionSynchronizationManager.getResourceMap().values());

    private boolean hasCommitted;

    private TransactionScope(@Nullable TransactionStatus flushed) {
        this.flushed = flushed;
    }

    /** Gives a scope to each transaction of the application's transaction managers. */
    static final class Installer implements BeanPostProcessor {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String beanName) {
            if (bean instanceof ConfigurableTransactionManager manager) {
                // The application may have set an immutable list.
                List<TransactionExecutionListener> listeners =
                        new ArrayList<>(manager.getTransactionExecutionListeners());
                listeners.add(new TransactionExecutionListener() {
                    @Override
                    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
                        if (failure == null
                                && transaction instanceof TransactionStatus status
                                && TransactionSynchronizationManager.isSynchronizationActive()) {
                            TransactionSynchronizationManager.registerSynchronization(
                                    new TransactionScope(bean instanceof DataSourceTransactionManager ? null : status));
                        }
                    }
                });
                manager.setTransactionExecutionListeners(listeners);
            }
            return bean;
        }
    }

    /** Whether a statement on the data source is part of a transaction that has not ended. */
    static boolean isOpen(DataSource dataSource) {
        Object connection = TransactionSynchronizationManager.getResource(dataSource);
        if (connection == null
                || !TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return false;
        }
        TransactionScope scope = current();
        if (scope == null) {
            // The transaction manager is not a bean.
            return !isCalledFrom(TransactionSynchronizationUtils.class.getName(), "invokeAfterCommit");
        }
        // JdbcTemplate also binds a connection during a transaction of another data source.
        return !scope.hasCommitted && (scope.resourcesAtBegin.isEmpty() || scope.resourcesAtBegin.contains(connection));
    }

    /** Writes the changes of JPA's entities, which sets their versions and timestamps. An entity's callback must not flush. */
    static void flushEntities() {
        TransactionScope scope = current();
        if (scope != null
                && scope.flushed != null
                && !isCalledFrom("org.hibernate.event.", "")
                && !isCalledFrom("org.eclipse.persistence.descriptors.", "")) {
            scope.flushed.flush();
        }
    }

    private static @Nullable TransactionScope current() {
        for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof TransactionScope scope) {
                return scope;
            }
        }
        return null;
    }

    private static boolean isCalledFrom(String classPrefix, String methodPrefix) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith(classPrefix)
                        && frame.getMethodName().startsWith(methodPrefix)));
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        hasCommitted = true;
    }
}
