package io.rowlock.microprofile.core;

import io.rowlock.connector.sql.JtaTransactions;
import io.rowlock.connector.sql.PersistenceContexts;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Provides the connector with the datasources and transactions of a Jakarta EE server. */
@Singleton
public class JndiSqlRuntime extends JtaTransactions {

    /** The standard has no other way to suspend a transaction. */
    @Dependent
    public static class NewTransaction {
        @Transactional(value = Transactional.TxType.REQUIRES_NEW, rollbackOn = Exception.class)
        public @Nullable Object call(Callable<@Nullable Object> work) throws Exception {
            return work.call();
        }
    }

    @Inject
    Server server;

    @Inject
    NewTransaction newTransaction;

    @Inject
    PersistenceExtension persistence;

    private volatile @Nullable TransactionSynchronizationRegistry registry;

    /** Returns a proxy, because the server binds the application's names after it has created the channels. */
    @Override
    public DataSource dataSource(@Nullable String name) {
        if (name == null) {
            throw new IllegalArgumentException(
                    "exactly-once and outbox need the attribute datasource: the JNDI name of a JTA datasource for PostgreSQL");
        }
        AtomicReference<DataSource> found = new AtomicReference<>();
        server.atStart(() -> {
            registry = lookUp(
                    TransactionSynchronizationRegistry.class,
                    "java:comp/TransactionSynchronizationRegistry",
                    "Enable JNDI and JDBC in the server");
            found.set(lookUp(
                    DataSource.class,
                    name,
                    "Set the channel's attribute datasource to the JNDI name of a JTA datasource"));
        });
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    try {
                        return method.invoke(
                                Objects.requireNonNull(found.get(), "The application has not started"), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    @SuppressWarnings("BanJNDI") // Remote names are rejected.
    private static <T> T lookUp(Class<T> type, String name, String advice) {
        if (name.contains(":") && !name.startsWith("java:")) {
            throw new IllegalArgumentException("The datasource " + name + " is not a local JNDI name. " + advice);
        }
        try {
            return type.cast(InitialContext.doLookup(name));
        } catch (NamingException | ClassCastException e) {
            throw new IllegalArgumentException(
                    "The connector rowlock finds no " + type.getSimpleName() + " at " + name + ". " + advice, e);
        }
    }

    @Override
    public PersistenceContexts persistenceContexts() {
        return persistence.contexts();
    }

    @Override
    protected TransactionSynchronizationRegistry registry() {
        return Objects.requireNonNull(registry, "The application has not started");
    }

    @Override
    public @Nullable Object inNewTransaction(Callable<@Nullable Object> work) throws Exception {
        return newTransaction.call(work);
    }
}
