package io.rowlock.spring.listener;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Calls the SQL functions for positions, in the transactions of one listener. Thread-safe. */
final class PositionStore {

    /** The metadata of the consumer's own commits. An offset without it is an operator's reset. */
    static final String TAG = "rowlock-sql";

    private static final Log LOG = LogFactory.getLog(PositionStore.class);

    record Stored(OffsetAndMetadata position, long version) {}

    private final DataSource dataSource;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;

    PositionStore(DataSource dataSource, TransactionTemplate transactions) {
        this.dataSource = dataSource;
        this.jdbc = JdbcClient.create(dataSource);
        this.transactions = transactions;
    }

    static OffsetAndMetadata position(long offset, int leaderEpoch) {
        return new OffsetAndMetadata(offset, leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch), TAG);
    }

    <T> T inTransaction(Supplier<T> work) {
        return Objects.requireNonNull(transactions.execute(status -> {
            if (!TransactionSynchronizationManager.hasResource(dataSource)) {
                throw new IllegalStateException("its transaction manager does not manage the primary data source");
            }
            return work.get();
        }));
    }

    /** Fails the start for a wrong setup. A database that is down does not fail it, because the consumer retries. */
    void checkIfReachable(ListenerMethods listener) {
        try {
            if (!inTransaction(() -> hasFunction("rowlock.consume"))) {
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
        test("SELECT true");
    }

    /** False for the cluster's database, where the positions are the committed offsets. */
    boolean isApplicationDatabase() {
        return hasFunction("rowlock.stored_position");
    }

    private boolean hasFunction(String name) {
        return test("SELECT to_regproc(?) IS NOT NULL", name);
    }

    /** Returns false if the record was already processed. */
    boolean consume(String group, TopicPartition id, UUID topicId, long offset, long expected, int leaderEpoch) {
        // After a truncation the consumer continues below its former position.
        return test(
                "SELECT rowlock.consume(?, ?, ?, ?, ?, ?::uuid, ?)",
                group,
                id.topic(),
                id.partition(),
                offset,
                Math.min(expected, offset),
                topicId.toString(),
                leaderEpoch);
    }

    /** Whether {@link #consume} has failed because the position belongs to another topic id. */
    static boolean isOtherTopic(Throwable rootCause) {
        return rootCause instanceof SQLException sql && "RL002".equals(sql.getSQLState());
    }

    Optional<Stored> read(String group, TopicPartition id) {
        return jdbc.sql("SELECT next_offset, coalesce(leader_epoch, -1), version FROM rowlock.stored_position(?, ?, ?)")
                .params(group, id.topic(), id.partition())
                .query((row, number) -> new Stored(position(row.getLong(1), row.getInt(2)), row.getLong(3)))
                .optional();
    }

    /** Fails if the position has changed since it was read, because its owner may have stored the same reset and consumed from there. */
    void reset(String group, TopicPartition id, long offset, long version) {
        if (!test("SELECT rowlock.reset_position(?, ?, ?, ?, ?)", group, id.topic(), id.partition(), offset, version)) {
            throw new IllegalStateException("The position of " + id + " changed during its reset");
        }
    }

    private boolean test(String sql, Object... parameters) {
        return jdbc.sql(sql).params(parameters).query(Boolean.class).single();
    }
}
