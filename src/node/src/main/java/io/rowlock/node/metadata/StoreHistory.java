package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.HistoryMark;
import io.rowlock.broker.cluster.HistoryStanding;
import io.rowlock.broker.cluster.HistoryWitness;
import io.rowlock.broker.cluster.MetadataDelta;
import io.rowlock.broker.cluster.MetadataUnavailableException;
import io.rowlock.broker.cluster.WritePriority;
import io.rowlock.broker.cluster.rules.RestoreRules;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Holds PostgreSQL against what this node has seen of it, and notes what it sees. A server that was put back has ended all
 * connections: so a look before a transaction is as good as one in it. Blocks; thread-safe.
 */
final class StoreHistory {

    private static final UUID NO_CHANGE = new UUID(0, 0);

    /** One row, found by primary keys alone: this is what each poll asks. */
    private static final String STANDING = """
            SELECT
                c.cluster_id, c.history_id, c.metadata_version,
                (SELECT change_id FROM rowlock.change WHERE version = c.metadata_version),
                (SELECT change_id FROM rowlock.change WHERE version = ?),
                given.history_id = c.history_id
                    OR EXISTS (SELECT 1 FROM rowlock.former_history AS f WHERE f.history_id = given.history_id)
            FROM rowlock.cluster AS c, (SELECT ?::uuid AS history_id) AS given
            """;

    private static final System.Logger LOG = System.getLogger(StoreHistory.class.getName());

    private final DataSource dataSource;
    private final HistoryWitness witness;

    StoreHistory(DataSource dataSource, HistoryWitness witness) {
        this.dataSource = dataSource;
        this.witness = witness;
    }

    /** Does what an older state would answer wrongly, and notes what came of it before anybody acts on it. */
    <T> T guard(Callable<T> transaction) throws Exception {
        if (witness == HistoryWitness.NONE) {
            return transaction.call();
        }
        look();
        T result = transaction.call();
        look();
        return result;
    }

    /**
     * As {@link #guard}, where nobody acts on what came of it before the next poll, which notes that. For a registration, whose lease
     * runs already while a slow disk is written to.
     */
    <T> T guardBefore(Callable<T> transaction) throws Exception {
        if (witness != HistoryWitness.NONE) {
            look();
        }
        return transaction.call();
    }

    /** What changed, see {@link ChangeReader}; one statement as long as nothing did. */
    MetadataDelta changesSince(long version) throws SQLException {
        if (witness != HistoryWitness.NONE) {
            HistoryMark seen = witness.latest();
            HistoryMark current = look();
            if (version > 0 && version == current.version() && current.equals(seen)) {
                return new MetadataDelta(version, false, current.clusterId(), List.of(), List.of(), Set.of());
            }
        }
        try (Connection connection = dataSource.getConnection()) {
            MetadataDelta delta = ChangeReader.since(connection, version);
            if (witness != HistoryWitness.NONE) {
                note(standing(new Sql(connection), witness.latest()).current());
            }
            return delta;
        }
    }

    /** Begins a new history if PostgreSQL does not have what was seen, or follows the one that others began, and notes what it shows. */
    private HistoryMark look() throws SQLException {
        HistoryMark seen = witness.latest();
        HistoryStanding standing;
        try (Connection connection = dataSource.getConnection()) {
            standing = standing(new Sql(connection), seen);
        }
        requireSameCluster(seen, standing.current());
        if (seen != null && !standing.isSameHistory(seen)) {
            standing = Transaction.run(dataSource, connection -> reconcile(new Sql(connection), seen));
        }
        note(standing.current());
        return standing.current();
    }

    /** Throws {@link MetadataUnavailableException} if the database was replaced by that of another cluster. */
    void requireSameCluster(Connection connection) {
        HistoryMark seen = witness.latest();
        if (seen != null) {
            requireSameCluster(seen, standing(new Sql(connection), seen).current());
        }
    }

    private static void requireSameCluster(@Nullable HistoryMark seen, HistoryMark current) {
        if (seen != null && !seen.clusterId().equals(current.clusterId())) {
            throw new MetadataUnavailableException(
                    "PostgreSQL holds cluster " + current.clusterId() + ", but this node belongs to cluster "
                            + seen.clusterId() + ": " + DatabaseContents.CURES,
                    new IllegalStateException("another cluster"));
        }
    }

    private HistoryStanding reconcile(Sql sql, HistoryMark seen) {
        ClusterLock.take(sql, WritePriority.ELECTION);
        HistoryStanding before = standing(sql, seen);
        List<String> nameTaken = ClusterLock.transact(
                sql, WritePriority.ELECTION, tx -> RestoreRules.reconcile(tx, seen, before, witness));
        if (!before.continues(seen)) {
            String stateOf = sql.single(
                    "SELECT coalesce(state_of::text, 'an unknown time') FROM rowlock.former_history WHERE history_id = ?",
                    row -> row.getString(1),
                    before.current().history());
            logRestore(seen, before.current(), stateOf, nameTaken);
        }
        return standing(sql, seen);
    }

    private static void logRestore(HistoryMark seen, HistoryMark current, String stateOf, List<String> nameTaken) {
        LOG.log(
                System.Logger.Level.WARNING,
                "PostgreSQL is older than before: it came back with version " + current.version()
                        + " of the metadata, of " + stateOf + ", and this node has seen version "
                        + seen.version()
                        + ". No partition has a leader until all of its replicas have said what they have (see"
                        + " rowlock.v_recovering). Records are not lost. What groups committed since that time may be:"
                        + " their members then consume some records again.");
        if (!nameTaken.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "These topics are not in PostgreSQL any more, and others have their names: " + nameTaken
                            + ". Their directories stay on the nodes.");
        }
    }

    private void note(HistoryMark mark) {
        if (!mark.equals(witness.latest())) {
            witness.saw(mark);
        }
    }

    private static HistoryStanding standing(Sql sql, @Nullable HistoryMark seen) {
        return sql.single(
                STANDING,
                row -> {
                    UUID change = row.getObject(4, UUID.class);
                    HistoryMark current = new HistoryMark(
                            row.getString(1),
                            row.getObject(2, UUID.class),
                            row.getLong(3),
                            change == null ? NO_CHANGE : change);
                    return new HistoryStanding(current, row.getObject(5, UUID.class), row.getBoolean(6));
                },
                seen == null ? 0L : seen.version(),
                seen == null ? NO_CHANGE : seen.history());
    }
}
