package io.rowlock.systemtest.differential;

import static io.rowlock.systemtest.differential.KnownDifferences.describe;
import static io.rowlock.systemtest.differential.KnownDifferences.produce;
import static io.rowlock.systemtest.differential.KnownDifferences.request;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** A sequence of requests that the random ones rarely or never produce, and to which both brokers must respond alike. */
final class EdgeCases {

    private static final Object TOPIC = Ref.topic("t0");

    private EdgeCases() {}

    static List<Request> sequence() {
        List<Request> sequence = new ArrayList<>(List.of(
                KnownDifferences.create("t0", false, "retention.ms", "-1"),
                KnownDifferences.create("t1", true, "remote.storage.enable", "true"),
                KnownDifferences.create("t1", true, "local.retention.ms", "-3"),
                describe(Map.of("resource_type", 2, "resource_name", TOPIC)),
                fetch(4, "", 0),
                fetch(12, "", 0),
                reassignTwice()));
        for (int timeoutMs : List.of(0, -1)) {
            sequence.addAll(withTimeout(timeoutMs));
        }
        for (Object group : List.of(Ref.group("g0"), Ref.group("nul\0"), "")) {
            sequence.addAll(commitAndFetch(group));
        }
        sequence.addAll(withZeroTopicId());
        return sequence;
    }

    /** In these versions a topic has only an id, and no topic has the zero id. */
    static List<Request> withZeroTopicId() {
        Object group = Ref.group("g0");
        List<Object> topics = List.of(Map.of("partitions", List.of(Map.of())));
        return List.of(
                request(ApiKeys.PRODUCE, 13, produce("t0", -1).body()),
                request(ApiKeys.FETCH, 17, Map.of("topics", topics)),
                request(ApiKeys.OFFSET_COMMIT, 10, Map.of("group_id", group, "topics", topics)),
                request(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        6,
                        Map.of("transactional_id", Ref.transaction("x0"), "group_id", group, "topics", topics)),
                request(
                        ApiKeys.OFFSET_FETCH,
                        10,
                        Map.of(
                                "groups",
                                List.of(Map.of(
                                        "group_id",
                                        group,
                                        "topics",
                                        List.of(Map.of("partition_indexes", List.of(0))))))));
    }

    private static List<Request> withTimeout(int timeoutMs) {
        Map<String, Object> produce = new HashMap<>(produce("t0", -1).body());
        produce.put("timeout_ms", timeoutMs);
        Map<String, Object> latest = Map.of("current_leader_epoch", -1, "timestamp", -1);
        return List.of(
                request(ApiKeys.PRODUCE, 9, produce),
                fetch(12, TOPIC, timeoutMs),
                request(
                        ApiKeys.LIST_OFFSETS,
                        10,
                        Map.of("replica_id", -1, "timeout_ms", timeoutMs, "topics", topic(List.of(latest)))),
                request(
                        ApiKeys.DELETE_RECORDS,
                        2,
                        Map.of("timeout_ms", timeoutMs, "topics", topic(List.of(Map.of("offset", -1))))),
                request(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0, Map.of("timeout_ms", timeoutMs)));
    }

    private static List<Request> commitAndFetch(Object group) {
        Map<String, Object> offset = Map.of("committed_offset", 1, "committed_metadata", "from C\0");
        List<Object> asked = List.of(Map.of("name", TOPIC, "partition_indexes", List.of(0)));
        return List.of(
                request(
                        ApiKeys.OFFSET_COMMIT,
                        8,
                        Map.of(
                                "group_id",
                                group,
                                "generation_id_or_member_epoch",
                                -1,
                                "topics",
                                topic(List.of(offset)))),
                request(ApiKeys.OFFSET_FETCH, 7, Map.of("group_id", group, "topics", asked)));
    }

    private static Request fetch(int version, Object name, int maxWaitMs) {
        Map<String, Object> partition = Map.of(
                "current_leader_epoch",
                -1,
                "last_fetched_epoch",
                -1,
                "log_start_offset",
                -1,
                "partition_max_bytes",
                1000);
        List<Object> topics = List.of(Map.of("topic", name, "partitions", List.of(partition)));
        return request(
                ApiKeys.FETCH,
                version,
                Map.of(
                        "replica_id",
                        -1,
                        "session_epoch",
                        -1,
                        "max_wait_ms",
                        maxWaitMs,
                        "min_bytes",
                        1000,
                        "max_bytes",
                        1000,
                        "topics",
                        topics));
    }

    /** The second entry has no replicas, which cancels. */
    private static Request reassignTwice() {
        Map<String, Object> cancel = new HashMap<>();
        cancel.put("replicas", null);
        return request(
                ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                0,
                Map.of("timeout_ms", 30_000, "topics", topic(List.of(Map.of("replicas", List.of(1)), cancel))));
    }

    /** Each entry is about partition 0. */
    private static List<Object> topic(List<Object> partitions) {
        return List.of(Map.of("name", TOPIC, "partitions", partitions));
    }
}
