package io.rowlock.connector.sql;

import java.lang.reflect.Method;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The application's datasources and JTA transactions. The Quarkus extension provides this bean, together with the interceptor that
 * calls {@link SqlMethods} and the emitters of outbox channels.
 */
public interface SqlRuntime {

    /**
     * @param name null for the default datasource
     * @throws IllegalArgumentException if the datasource does not exist
     */
    DataSource dataSource(@Nullable String name);

    /** Whether the method is intercepted and starts a transaction. */
    boolean isTransactional(Method method);

    /** Whether the method declares that its transaction commits despite this exception. */
    boolean commitsAfter(Method method, Exception failure);

    /** Whether the method's transaction has settings or interceptors of the application, which a new transaction would lack. */
    boolean isCustomized(Method method);

    PersistenceContexts persistenceContexts();

    /** Whether the thread has a transaction that has not begun to commit or roll back. */
    boolean isOpen();

    /** Makes the current transaction roll back. Does nothing without an active one. */
    void setRollbackOnly();

    boolean isRollbackOnly();

    /** Whether the transaction manager has rolled the current transaction back by itself. */
    boolean hasTimedOut();

    /** Passes true to {@code listener} if the current transaction commits, and false otherwise. */
    void afterCompletion(Consumer<Boolean> listener);

    /** Returns what {@link #setResource} has attached to the current transaction, or null. */
    <T> @Nullable T resource(Class<T> type);

    <T> void setResource(Class<T> type, T resource);

    /** Suspends the current transaction, and runs {@code work} in a new one. An exception rolls it back. */
    @Nullable
    Object inNewTransaction(Callable<@Nullable Object> work) throws Exception;
}
