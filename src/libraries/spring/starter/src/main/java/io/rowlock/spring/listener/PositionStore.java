package io.rowlock.spring.listener;

import io.rowlock.positions.JdbcSession;
import io.rowlock.positions.Positions;
import io.rowlock.positions.SqlSession;
import io.rowlock.positions.SqlWork;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/** Runs the statements for positions in the database of one listener's transaction manager. Thread-safe. */
final class PositionStore {

    private static final Log LOG = LogFactory.getLog(PositionStore.class);

    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transactions;
    private final boolean isRoutedAtFirstUse;

    /** The database that the data source selects outside of a listener. Null until the first transaction there. */
    private volatile @Nullable String defaultDatabase;

    PositionStore(BeanFactory beans, PlatformTransactionManager manager) {
        // The managers for JDBC, JPA and Hibernate have this method, but no common type.
        Method getter = ReflectionUtils.findMethod(manager.getClass(), "getDataSource");
        this.dataSource = getter != null && ReflectionUtils.invokeMethod(getter, manager) instanceof DataSource managed
                ? managed
                : beans.getBean(DataSource.class);
        this.jdbc = new JdbcTemplate(dataSource);
        this.transactions = new TransactionTemplate(manager);
        this.isRoutedAtFirstUse = dataSource instanceof LazyConnectionDataSourceProxy lazy
                && lazy.getTargetDataSource() instanceof AbstractRoutingDataSource;
    }

    DataSource dataSource() {
        return dataSource;
    }

    /** Whether the data source selects one of several databases. */
    boolean isRouted() {
        return dataSource instanceof AbstractRoutingDataSource
                || (dataSource instanceof DelegatingDataSource wrapper
                        && wrapper.getTargetDataSource() instanceof AbstractRoutingDataSource);
    }

    /** Whether a transaction's first statement selects its database. The listener's method may set the tenant, so it must come first. */
    boolean isRoutedAtFirstUse() {
        return isRoutedAtFirstUse;
    }

    /** Whether the application has routed the current transaction to a tenant's own database. */
    boolean isInOtherDatabase() {
        return !database().equals(defaultDatabase);
    }

    /** Needs no round trip. The URL's parameters can select a schema, but no database. */
    private String database() {
        String url =
                jdbc.execute((Connection connection) -> connection.getMetaData().getURL());
        return String.valueOf(url).split("\\?", 2)[0];
    }

    static OffsetAndMetadata position(long offset, int leaderEpoch) {
        return new OffsetAndMetadata(
                offset, leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch), Positions.TAG);
    }

    /** Fails the start for a wrong setup. A database that is down does not fail it, because the consumer retries. */
    void checkIfReachable(ListenerMethods listener) {
        try {
            if (!commit(session -> session.test("SELECT to_regproc('rowlock.consume') IS NOT NULL"))) {
                throw new IllegalStateException(
                        "its database has no function rowlock.consume; install it with `rowlock install-sql`");
            }
        } catch (IllegalStateException e) {
            throw listener.rejection(String.valueOf(e.getMessage()));
        } catch (TransactionException | DataAccessException e) {
            LOG.warn(
                    "The database of the exactly-once listener in "
                            + listener.type().getName() + " is unreachable",
                    e);
        }
    }

    /** Fails after a statement of the transaction has failed. PostgreSQL would turn the commit into a rollback without an error. */
    void checkNotAborted() {
        run(SqlSession::requireNotAborted);
    }

    /** Rolls back the current transaction's statements, and keeps its connection. */
    void discardWork() {
        jdbc.execute((Connection connection) -> {
            connection.rollback();
            return true;
        });
    }

    /** Runs {@code work} in the current transaction. */
    <T> T run(SqlWork<T> work) {
        return Objects.requireNonNull(jdbc.execute((Connection connection) -> JdbcSession.run(connection, work)));
    }

    /** Runs {@code work} in a transaction of its own. */
    <T> T commit(SqlWork<T> work) {
        return Objects.requireNonNull(transactions.execute(status -> {
            if (!TransactionSynchronizationManager.hasResource(dataSource)
                    || !TransactionSynchronizationManager.isSynchronizationActive()) {
                throw new IllegalStateException(
                        "its transaction manager does not manage a data source, or has synchronization turned off");
            }
            if (defaultDatabase == null) {
                defaultDatabase = database();
            }
            return run(work);
        }));
    }
}
