package io.rowlock.quarkus.runtime.sql;

import io.rowlock.connector.sql.JtaTransactions;
import io.rowlock.connector.sql.PersistenceContexts;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Provides the connector with Quarkus' datasources and transaction manager. */
@Singleton
public class JtaSqlRuntime extends JtaTransactions {

    private final Instance<DataSource> dataSources;
    private final Instance<PersistenceContexts> contexts;
    private final TransactionManager manager;
    private final TransactionSynchronizationRegistry registry;
    private final Map<Optional<String>, DataSource> used = new ConcurrentHashMap<>();

    JtaSqlRuntime(
            @Any Instance<DataSource> dataSources,
            Instance<PersistenceContexts> contexts,
            TransactionManager manager,
            TransactionSynchronizationRegistry registry) {
        this.contexts = contexts;
        this.dataSources = dataSources;
        this.manager = manager;
        this.registry = registry;
    }

    @Override
    public DataSource dataSource(@Nullable String name) {
        return used.computeIfAbsent(Optional.ofNullable(name), any -> {
            Instance<DataSource> found =
                    dataSources.select(name == null ? Default.Literal.INSTANCE : NamedLiteral.of(name));
            if (!found.isResolvable()) {
                throw new IllegalArgumentException((name == null ? "The default datasource" : "Datasource " + name)
                        + " does not exist. Configure it, or correct the channel's attribute datasource");
            }
            DataSource source = found.get();
            DevDatabase.prepare(name, source);
            return source;
        });
    }

    @Override
    public PersistenceContexts persistenceContexts() {
        return contexts.isResolvable() ? contexts.get() : PersistenceContexts.NONE;
    }

    @Override
    protected TransactionSynchronizationRegistry registry() {
        return registry;
    }

    /** Unlike {@code QuarkusTransaction}, it throws checked exceptions unchanged, because {@code @Retry} matches their type. */
    @Override
    public @Nullable Object inNewTransaction(Callable<@Nullable Object> work) throws Exception {
        Transaction outer = manager.suspend();
        try {
            manager.begin();
            Object result = work.call();
            if (manager.getStatus() != Status.STATUS_MARKED_ROLLBACK) {
                manager.commit();
            }
            return result;
        } finally {
            try {
                if (manager.getStatus() != Status.STATUS_NO_TRANSACTION) {
                    manager.rollback();
                }
            } finally {
                manager.resume(outer);
            }
        }
    }
}
