package io.rowlock.sql;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.outbox.source.ConsumerPosition;
import io.rowlock.broker.outbox.source.LogPosition;
import io.rowlock.broker.outbox.source.LogStart;
import io.rowlock.broker.outbox.source.OutboxChanges;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.ParkedStore;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.broker.outbox.source.StoredBatch;
import io.rowlock.broker.outbox.source.TopicConsumers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * An outbox in PostgreSQL. Each call blocks. A claim fails unless the nodes serve the database's {@link SqlRevision}.
 *
 * <p>No statement has the schema {@code public} in its search path. Otherwise a role that may create objects there could add an overload,
 * which would run with the relay's rights.
 */
public final class JdbcOutboxSource implements OutboxSource {
    /** Counting delays the relay, so the metrics stop here. The views are exact. */
    private static final int COUNT_MAX = 100_000;

    /** More than a relay leaves unconfirmed. */
    private static final long UNFINISHED_MEMORY_MAX = 2 * PENDING_MEMORY_MAX;

    /** More than the rows of a lane and of the main queue that one read returns. */
    private static final long BATCH_MEMORY_MAX = 2 * READ_MEMORY_MAX;

    /** This revision has {@code outbox_poll_read}, {@code outbox_read_others} and {@code follow_roles}, which release 1.2.0 lacks. */
    private static final int LATEST_SQL_REVISION = 5;

    private static final int REWIND_SQL_REVISION = 7;

    private static final String CURSOR = "nullif(?::text, '')::rowlock.outbox_cursor";
    private static final String LANE_STARTS =
            "?, pg_catalog.array_append(?::bigint[], rowlock.outbox_first_id(" + CURSOR + "))";
    private static final String READ_FROM = OutboxRows.selectLeading(
            "SELECT *, ordinality AS n FROM rowlock.outbox_read_from(" + LANE_STARTS + ", ?, ?) WITH ORDINALITY");
    private static final String READ_OTHERS =
            OutboxRows.selectLeading("SELECT *, ordinality AS n FROM rowlock.outbox_read_others(?, ?, ?, " + CURSOR
                    + ", ?, ?, ?, ?) WITH ORDINALITY");
    private static final String POLL_RESULT =
            "SELECT has_rows, next_due_ms, ? OR EXISTS (SELECT FROM rowlock.sink WHERE active), pg_catalog.left(next_cursor, 1000000) FROM ";
    private static final String POLL_FROM = POLL_RESULT + "rowlock.outbox_poll_from(" + CURSOR + ", ?, ?)";
    private static final String POLL_READ = POLL_RESULT + "rowlock.outbox_poll_read(" + CURSOR + ", ?, ?, ?, ?)";
    private static final String CLAIM =
            "SELECT rowlock.outbox_claim(?, ?, ?, ?) FROM pg_catalog.set_config('rowlock.has_no_predecessor', ?::text, true)";
    private static final String CHANGES = "?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?";
    private static final String APPLY = "SELECT place FROM rowlock.outbox_apply(" + CHANGES
            + ", ?, ?, ?::text::tid) AS place WHERE place IS NOT NULL";
    private static final String BATCH_ROWS = OutboxRows.selectAll("""
            SELECT o.*, r.n FROM rowlock.outbox_batch AS b, pg_catalog.unnest(b.row_ids) WITH ORDINALITY AS r (id, n),
                LATERAL (SELECT * FROM rowlock.outbox WHERE lane IN ('', b.lane) AND id = r.id LIMIT 1) AS o
            WHERE b.lane = ?::text""");

    private static final String BACKLOG_FROM =
            "SELECT waiting, (extract(epoch FROM clock_timestamp() - oldest) * 1000.0)::bigint,"
                    + " (SELECT count(*) FROM (SELECT FROM rowlock.outbox_parked LIMIT ?) AS p) FROM rowlock.outbox_count_from("
                    + LANE_STARTS + ", ?)";

    /** A dump that is loaded into an attached database brings rows that the cursor cannot notice. */
    private static final int BACKLOGS_PER_FULL_SEARCH = 30;

    private static final String POSITIONS = """
            SELECT group_id, topic, partition_index, next_offset, topic_id, coalesce(leader_epoch, -1), version,
                floor((extract(epoch FROM clock_timestamp()) - extract(epoch FROM updated_at)) * 1000.0)::bigint
            FROM rowlock.consumer_position
            WHERE (group_id, topic, partition_index) > (?::text, ?::text, ?) AND partition_index >= 0 AND octet_length(group_id) <= 2000
                AND octet_length(topic) <= 250
            ORDER BY group_id, topic, partition_index LIMIT 1000""";

    private static final String RESET_POSITIONS = """
            SELECT rowlock.reset_position(g, t, p, o, v) FROM unnest(?::text[], ?::text[], ?::integer[], ?::bigint[], ?::bigint[]) AS r (g, t, p, o, v)""";

    /** A trigger's first argument is its topic. Another role's trigger must not decide how a topic is created, so the rows must be its owner's. */
    private static final String PUBLISHED_TOPICS = """
            SELECT wanted FROM pg_catalog.unnest(?::text[]) AS wanted, pg_catalog.pg_trigger, pg_catalog.pg_class AS c
            WHERE tgname = 'rowlock_publish' AND c.oid = tgrelid
                AND position(pg_catalog.convert_to(wanted, 'UTF8') || pg_catalog.decode('00', 'hex') IN tgargs) = 1
                AND EXISTS (
                    SELECT FROM (SELECT topic, role_name FROM rowlock.outbox UNION ALL SELECT topic, role_name FROM rowlock.outbox_parked) AS o
                    WHERE topic = wanted AND role_name = pg_catalog.pg_get_userbyid(relowner)::text OFFSET 0)""";

    private final Connections connections;
    private final boolean isAttached;
    private final JdbcSinkStore sinks;
    private final JdbcParkedStore parked;
    private final @Nullable Principal principal;

    /** Whether the script is later than that of 1.2.0. */
    private boolean hasLatestSql;

    private LiveRows live = new LiveRows();
    private int backlogs;

    /** Once true, it is checked only after each {@link #backlog}, because a busy sink leaves many dead rows. */
    private boolean hasSinks;

    private JdbcOutboxSource(Supplier<Connections> connections, @Nullable SourceSettings attached) {
        this.isAttached = attached != null;
        this.connections = connections.get();
        this.principal = attached == null ? null : attached.principal();
        this.sinks = new JdbcSinkStore(connections.get(), principal, attached == null ? null : attached.tableOwner());
        this.parked = new JdbcParkedStore(this.connections, this::toRow);
    }

    /** The outbox of the cluster's database. Each call borrows a connection, which must be in auto-commit mode. */
    public static JdbcOutboxSource pooled(DataSource pool) {
        return new JdbcOutboxSource(() -> Connections.borrowed(pool), null);
    }

    /** The outbox of an application's database, over one connection, and one more for sinks. Each is opened when it is needed. */
    public static JdbcOutboxSource of(SourceSettings settings) {
        return new JdbcOutboxSource(() -> Connections.dedicated(settings), settings);
    }

    @Override
    public CompletionStage<Boolean> claim(String clusterId, int nodeId, long token, Duration lease) {
        return claim(clusterId, nodeId, token, lease, true);
    }

    @Override
    public CompletionStage<Boolean> claim(
            String clusterId, int nodeId, long token, Duration lease, boolean mayHavePredecessor) {
        live = new LiveRows();
        parked.onClaim();
        return connections.call(connection -> {
            connections.setListening(connection, false);
            checkRevision(connection);
            return query(
                            connection,
                            CLAIM,
                            row -> row.getBoolean(1),
                            clusterId,
                            nodeId,
                            token,
                            lease.toMillis(),
                            Boolean.toString(!mayHavePredecessor))
                    .get(0);
        });
    }

    private void checkRevision(Connection connection) throws SQLException {
        hasLatestSql = new SqlRevision(connections, connection).require() >= LATEST_SQL_REVISION;
    }

    @Override
    public CompletionStage<Unfinished> unfinished() {
        return connections
                .call(connection -> new Unfinished(
                        storedBatches(connection),
                        query(
                                connection,
                                "SELECT lane FROM rowlock.outbox_lanes() WHERE lane <> ''",
                                row -> OutboxRows.partitionOf(row.getString(1)))))
                .thenApply(work -> {
                    live.onLoaded(work);
                    return work;
                });
    }

    private List<StoredBatch> storedBatches(Connection connection) throws SQLException {
        AtomicLong room = new AtomicLong(UNFINISHED_MEMORY_MAX);
        return query(
                connection,
                "SELECT lane, producer_id, producer_epoch, leader_epoch, high_watermark FROM rowlock.outbox_batch ORDER BY lane",
                row -> {
                    String lane = row.getString(1);
                    List<OutboxRow> rows =
                            query(connection, BATCH_ROWS, this::toRow, Math.min(room.get(), BATCH_MEMORY_MAX), lane);
                    room.addAndGet(-OutboxRow.memoryBytes(rows));
                    return new StoredBatch(
                            OutboxRows.partitionOf(lane),
                            row.getLong(2),
                            row.getShort(3),
                            new LogPosition(row.getInt(4), row.getLong(5)),
                            rows);
                });
    }

    @Override
    public CompletionStage<Poll> poll(int rowsMax, int bytesMax) {
        return poll(POLL_FROM, hasSinks, live.cursor, rowsMax, bytesMax);
    }

    @Override
    public CompletionStage<Poll> poll(int rowsMax, int bytesMax, Map<Long, Duration> intakeLags) {
        if (!hasLatestSql) {
            return poll(rowsMax, bytesMax);
        }
        long[] ids = intakeLags.keySet().stream().mapToLong(Long::longValue).toArray();
        long[] lags = intakeLags.values().stream().mapToLong(Duration::toMillis).toArray();
        return poll(POLL_READ, hasSinks, live.cursor, rowsMax, bytesMax, ids, lags);
    }

    private CompletionStage<Poll> poll(String sql, Object... parameters) {
        return connections.call(connection -> {
            // This poll covers the earlier notifications.
            connections.setListening(connection, true);
            return query(connection, sql, this::onPolled, parameters).get(0);
        });
    }

    private Poll onPolled(ResultSet row) throws SQLException {
        hasSinks = row.getBoolean(3);
        live.cursor = row.getString(4);
        return new Poll(
                row.getBoolean(1), row.getObject(2) == null ? null : Duration.ofMillis(row.getLong(2)), hasSinks);
    }

    @Override
    public CompletionStage<List<OutboxRow>> read(List<PartitionId> lanes, int rowsMax, int bytesMax) {
        Object[] parameters = {
            READ_MEMORY_MAX, withMainQueue(lanes), live.firstIds(lanes), live.cursor, rowsMax, bytesMax, READ_MEMORY_MAX
        };
        return connections.call(connection -> {
            List<OutboxRow> rows = query(connection, READ_FROM, this::toRow, parameters);
            live.onRead(rows);
            return rows;
        });
    }

    @Override
    public CompletionStage<Others> readOthers(List<PartitionId> lanes, Set<String> topics, int rowsMax, int bytesMax) {
        if (!hasLatestSql) {
            // A plain read is correct too, and only passes no backlog.
            return read(lanes, rowsMax, bytesMax).thenApply(rows -> new Others(rows, Long.MAX_VALUE));
        }
        OtherTopicsSearch search = live.others;
        String cursor = live.cursor;
        long endId = search.beginStep(topics, cursor, live.headId, rowsMax);
        Object[] parameters = {
            READ_MEMORY_MAX,
            texts(lanes, OutboxRows::laneOf),
            live.firstIds(lanes),
            topics.toArray(String[]::new),
            search.cursor,
            search.firstId,
            endId,
            rowsMax,
            bytesMax,
            READ_MEMORY_MAX
        };
        return connections.call(connection -> {
            List<OutboxRow> rows = query(connection, READ_OTHERS, this::toRow, parameters);
            live.onLanesRead(rows);
            search.endStep(rows, cursor);
            return new Others(rows, endId);
        });
    }

    private static String[] withMainQueue(List<PartitionId> lanes) {
        return Stream.concat(lanes.stream().map(OutboxRows::laneOf), Stream.of(""))
                .toArray(String[]::new);
    }

    @Override
    public CompletionStage<Boolean> write(long token, Duration lease, OutboxChanges changes) {
        List<StoredBatch> batches = changes.batches();
        List<Object> parameters = new ArrayList<>(List.of(
                token,
                lease.toMillis(),
                changes.parked().stream().mapToLong(OutboxChanges.Parked::rowId).toArray(),
                texts(changes.parked(), row -> OutboxRows.laneOf(row.lane())),
                texts(changes.parked(), row -> row.reason().name()),
                texts(changes.parked(), OutboxChanges.Parked::message),
                texts(changes.finished(), OutboxRows::laneOf),
                texts(changes.cancelled(), OutboxRows::laneOf),
                texts(changes.released(), OutboxRows::laneOf),
                changes.held().stream().mapToLong(OutboxChanges.Held::rowId).toArray(),
                texts(changes.held(), held -> OutboxRows.laneOf(held.lane())),
                texts(batches, batch -> OutboxRows.laneOf(batch.partition())),
                batches.stream().mapToLong(StoredBatch::producerId).toArray(),
                batches.stream().mapToInt(StoredBatch::producerEpoch).toArray(),
                batches.stream()
                        .mapToInt(batch -> batch.position().leaderEpoch())
                        .toArray(),
                batches.stream()
                        .mapToLong(batch -> batch.position().highWatermark())
                        .toArray(),
                texts(
                        batches,
                        batch -> batch.rows().stream()
                                .map(row -> Long.toString(row.id()))
                                .collect(Collectors.joining(",", "{", "}")))));
        parameters.addAll(live.hintsFor(changes));
        String sql = JdbcParkedStore.extend(APPLY, parameters, changes);
        return connections.call(connection -> {
            parked.mark(connection, changes.parked());
            List<String> applied = query(connection, sql, row -> row.getString(1), parameters.toArray());
            if (applied.isEmpty()) {
                return false;
            }
            live.leasePlace = applied.get(0);
            live.onWritten(changes);
            return true;
        });
    }

    @Override
    public CompletionStage<Backlog> backlog() {
        hasSinks = false;
        if (isAttached && ++backlogs % BACKLOGS_PER_FULL_SEARCH == 0) {
            live.cursor = "";
        }
        return connections.call(connection -> {
            checkRevision(connection);
            if (hasLatestSql && isAttached) {
                query(connection, "SELECT rowlock.follow_roles()", row -> true);
            }
            List<PartitionId> lanes = live.lanes();
            Object[] parameters = {COUNT_MAX, withMainQueue(lanes), live.firstIds(lanes), live.cursor, COUNT_MAX};
            SqlFunction<ResultSet, Backlog> mapper = row ->
                    new Backlog(row.getLong(1), Duration.ofMillis(row.getLong(2)), row.getLong(3), row.getString(4));
            String sql = "SELECT *, " + ExposedFunctions.NAMES + " FROM (" + BACKLOG_FROM + ") AS backlog";
            return query(connection, sql, mapper, parameters).get(0);
        });
    }

    @Override
    public CompletionStage<List<ConsumerPosition>> positionsAfter(@Nullable ConsumerPosition last) {
        if (!isAttached) {
            return CompletableFuture.completedFuture(List.of());
        }
        Object[] key =
                last == null ? new Object[] {"", "", -1} : new Object[] {last.group(), last.topic(), last.partition()};
        return connections.call(connection -> query(
                connection,
                POSITIONS,
                row -> new ConsumerPosition(
                        row.getString(1),
                        row.getString(2),
                        row.getInt(3),
                        row.getLong(4),
                        row.getObject(5, UUID.class),
                        row.getInt(6),
                        row.getLong(7),
                        Duration.ofMillis(row.getLong(8))),
                key));
    }

    @Override
    public CompletionStage<Void> resetPositions(Map<ConsumerPosition, Long> offsets) {
        List<ConsumerPosition> all = List.copyOf(offsets.keySet());
        return connections
                .call(connection -> query(
                        connection,
                        RESET_POSITIONS,
                        row -> true,
                        texts(all, ConsumerPosition::group),
                        texts(all, ConsumerPosition::topic),
                        all.stream().mapToInt(ConsumerPosition::partition).toArray(),
                        offsets.values().stream().mapToLong(Long::longValue).toArray(),
                        all.stream().mapToLong(ConsumerPosition::version).toArray()))
                .thenAccept(rows -> {});
    }

    @Override
    public CompletionStage<TopicConsumers> consumersOf(Set<String> topics) {
        return connections.call(connection -> new ConsumerSearch(connections, connection).find(topics, isAttached));
    }

    @Override
    public CompletionStage<List<ConsumerProgress>> progress(String name, List<TopicInfo> topics) {
        return connections.call(
                connection -> new ProgressQuery(connections, connection, name).read(topics, isAttached));
    }

    @Override
    public CompletionStage<Void> storeLogStarts(String clusterId, List<LogStart> starts) {
        Object[] parameters = {
            starts.stream().map(LogStart::topic).toArray(String[]::new),
            starts.stream().mapToInt(LogStart::partition).toArray(),
            starts.stream().mapToLong(LogStart::offset).toArray(),
            clusterId
        };
        return connections
                .call(connection -> new SqlRevision(connections, connection).require() < REWIND_SQL_REVISION
                        ? List.of()
                        : query(connection, "SELECT rowlock.replay_store_starts(?, ?, ?, ?)", row -> true, parameters))
                .thenAccept(rows -> {});
    }

    @Override
    public CompletionStage<Set<String>> publishedTopics(Set<String> topics) {
        Object names = topics.toArray(String[]::new);
        return connections.call(
                connection -> Set.copyOf(query(connection, PUBLISHED_TOPICS, row -> row.getString(1), names)));
    }

    @Override
    public ParkedStore parked() {
        return parked;
    }

    @Override
    public SinkStore sinks() {
        return sinks;
    }

    @Override
    public void reconnect() {
        connections.reconnect();
    }

    @Override
    public boolean isListening() {
        return connections.isListening();
    }

    @Override
    public boolean awaitWakeUp(Duration limit) {
        return connections.awaitNotification(limit);
    }

    @Override
    public void close() {
        connections.close();
        sinks.close();
    }

    private <T> List<T> query(Connection connection, String sql, SqlFunction<ResultSet, T> mapper, Object... parameters)
            throws SQLException {
        return connections.query(connection, sql, mapper, parameters);
    }

    private OutboxRow toRow(ResultSet row) throws SQLException {
        return OutboxRows.decode(row, principal);
    }

    private static <T> String[] texts(List<T> items, Function<T, String> text) {
        return items.stream().map(text).toArray(String[]::new);
    }
}
