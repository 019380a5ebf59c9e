package io.rowlock.node.metadata;

import io.rowlock.broker.cluster.image.EligibleLeaderReplicas;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.rules.StoredPartition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maps partitions to and from {@code rowlock.topic_partition}. Lists of node ids travel as array literals. Few of them differ, so
 * each is parsed or formatted once. Not thread-safe.
 */
final class PartitionRows {

    private static final String SELECT = """
            SELECT topic_id, partition_index, coalesce(leader, -1), leader_epoch, partition_epoch, replicas::text,
                in_sync_replicas::text, offline_replicas::text, adding_replicas::text, removing_replicas::text,
                min_in_sync, standby_replicas::text, coalesce(last_in_sync, -1)
            FROM rowlock.topic_partition
            """;

    private static final String COLUMNS = """
            leader, leader_epoch, partition_epoch, replicas, in_sync_replicas, offline_replicas,
            adding_replicas, removing_replicas, min_in_sync, standby_replicas, last_in_sync, version
            """;

    private static final String VALUES = """
            nullif(n.leader, -1), n.leader_epoch, n.partition_epoch, n.replicas::integer[], n.isr::integer[],
            n.offline::integer[], nullif(n.adding, '{}')::integer[], nullif(n.removing, '{}')::integer[], n.min_in_sync,
            nullif(n.standby, '{}')::integer[], nullif(n.last_in_sync, -1), ?
            """;

    private static final String GIVEN = """
            FROM unnest(
                ?::uuid[], ?::integer[], ?::integer[], ?::integer[], ?::integer[], ?::text[], ?::text[], ?::text[],
                ?::text[], ?::text[], ?::integer[], ?::text[], ?::integer[]
            ) AS n (
                topic_id, partition_index, leader, leader_epoch, partition_epoch, replicas, isr, offline,
                adding, removing, min_in_sync, standby, last_in_sync)
            """;

    private static final String INSERT = "INSERT INTO rowlock.topic_partition (topic_id, partition_index, " + COLUMNS
            + ") SELECT n.topic_id, n.partition_index, " + VALUES + GIVEN;

    private static final String UPDATE = "UPDATE rowlock.topic_partition AS p SET (" + COLUMNS + ") = (" + VALUES + ") "
            + GIVEN + "WHERE p.topic_id = n.topic_id AND p.partition_index = n.partition_index";

    /** A join that selects the partitions in {@link #topicIds} and {@link #indexes}. */
    static final String LISTED =
            " JOIN unnest(?::uuid[], ?::integer[]) AS listed (topic_id, partition_index) USING (topic_id, partition_index)";

    private final Sql sql;
    private final Map<String, List<Integer>> parsed = new HashMap<>();
    private final Map<List<Integer>, String> formatted = new HashMap<>();

    PartitionRows(Sql sql) {
        this.sql = sql;
    }

    static Sql.Column topicIds(Collection<PartitionId> ids) {
        return Sql.column("uuid", ids, PartitionId::topicId);
    }

    static int[] indexes(Collection<PartitionId> ids) {
        return ids.stream().mapToInt(PartitionId::index).toArray();
    }

    /** Of a row that begins with the topic id and the partition index. */
    static PartitionId id(ResultSet row) throws SQLException {
        return new PartitionId(row.getObject(1, UUID.class), row.getInt(2));
    }

    /** @param filter the rest of the statement after its FROM clause; the result has the order of its rows */
    Map<PartitionId, StoredPartition> select(String filter, Object... parameters) {
        Map<PartitionId, StoredPartition> partitions = new LinkedHashMap<>();
        sql.forEach(
                SELECT + filter,
                row -> partitions.put(id(row), new StoredPartition(info(row), row.getInt(13))),
                parameters);
        return partitions;
    }

    private PartitionInfo info(ResultSet row) throws SQLException {
        return new PartitionInfo(
                row.getInt(2),
                row.getInt(3),
                row.getInt(4),
                row.getInt(5),
                parse(row.getString(6)),
                parse(row.getString(7)),
                parse(row.getString(8)),
                parse(row.getString(9)),
                parse(row.getString(10)),
                new EligibleLeaderReplicas(row.getInt(11), parse(row.getString(12))));
    }

    private List<Integer> parse(@Nullable String literal) {
        if (literal == null || literal.equals("{}")) {
            return List.of();
        }
        return parsed.computeIfAbsent(
                literal,
                text -> List.of(
                        Arrays.stream(text.substring(1, text.length() - 1).split(","))
                                .map(Integer::valueOf)
                                .toArray(Integer[]::new)));
    }

    void insert(Map<PartitionId, PartitionInfo> partitions, long version) {
        Map<PartitionId, StoredPartition> rows = new LinkedHashMap<>();
        partitions.forEach((id, p) -> rows.put(id, new StoredPartition(p, PartitionInfo.NO_LEADER)));
        write(INSERT, rows, version);
    }

    void update(Map<PartitionId, StoredPartition> partitions, long version) {
        write(UPDATE, partitions, version);
    }

    private void write(String statement, Map<PartitionId, StoredPartition> partitions, long version) {
        List<PartitionInfo> infos =
                partitions.values().stream().map(StoredPartition::info).toList();
        int written = sql.update(
                statement,
                version,
                topicIds(partitions.keySet()),
                indexes(partitions.keySet()),
                numbers(infos, PartitionInfo::leader),
                numbers(infos, PartitionInfo::leaderEpoch),
                numbers(infos, PartitionInfo::partitionEpoch),
                literals(infos, PartitionInfo::replicas),
                literals(infos, PartitionInfo::inSyncReplicas),
                literals(infos, PartitionInfo::offlineReplicas),
                literals(infos, PartitionInfo::addingReplicas),
                literals(infos, PartitionInfo::removingReplicas),
                numbers(infos, p -> p.elr().minIsr()),
                literals(infos, p -> p.elr().replicas()),
                numbers(partitions.values(), StoredPartition::lastIsrMember));
        if (written != infos.size()) {
            throw new IllegalStateException(
                    "Wrote " + written + " of " + infos.size() + " partitions under the cluster lock");
        }
    }

    private static <T> int[] numbers(Collection<T> rows, ToIntFunction<T> field) {
        return rows.stream().mapToInt(field).toArray();
    }

    private String[] literals(List<PartitionInfo> partitions, Function<PartitionInfo, List<Integer>> field) {
        return partitions.stream()
                .map(p -> formatted.computeIfAbsent(
                        field.apply(p),
                        ids -> ids.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"))))
                .toArray(String[]::new);
    }
}
