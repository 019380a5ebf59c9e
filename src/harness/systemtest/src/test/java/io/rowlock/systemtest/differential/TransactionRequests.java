package io.rowlock.systemtest.differential;

import io.rowlock.systemtest.differential.Batches.Batch;
import io.rowlock.systemtest.differential.Batches.Damage;
import io.rowlock.systemtest.differential.Batches.Item;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Builds the requests of one transactional producer, and those that observe it. The fields are valid unless the mood of
 * the {@link Chance} allows others.
 *
 * @param id the transactional id, without the run's prefix
 * @param epoch {@link Ref.Kind#PRODUCER_EPOCH}, or {@link Ref.Kind#PREVIOUS_EPOCH} for a retry or a fenced producer
 */
record TransactionRequests(Chance chance, String id, Ref.Kind epoch) {
    /** The APIs that only this class generates. */
    static final List<ApiKeys> APIS = List.of(
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.END_TXN,
            ApiKeys.WRITE_TXN_MARKERS,
            ApiKeys.DESCRIBE_TRANSACTIONS,
            ApiKeys.LIST_TRANSACTIONS);

    static final int PARTITIONS = 3;

    /** No transaction times out during a run. */
    private static final int TIMEOUT_MS = 900_000;

    private static final List<Integer> ALL_PARTITIONS = List.of(0, 1, 2);

    TransactionRequests(Chance chance, String id) {
        this(chance, id, Ref.Kind.PRODUCER_EPOCH);
    }

    /** The same producer with the epoch that it had before the last bump. */
    TransactionRequests stale() {
        return new TransactionRequests(chance, id, Ref.Kind.PREVIOUS_EPOCH);
    }

    /** A request of one of {@link #APIS}. */
    Request any(ApiKeys api, int version) {
        return switch (api) {
            case ADD_PARTITIONS_TO_TXN -> addPartition(version, chance.below(PARTITIONS), chance.in(2));
            case ADD_OFFSETS_TO_TXN -> addOffsets(version);
            case TXN_OFFSET_COMMIT -> commitOffset(version);
            case END_TXN -> end(version, chance.in(2));
            case WRITE_TXN_MARKERS -> abortMarker(version, chance.of("t0", "never"), PARTITIONS + 7);
            case DESCRIBE_TRANSACTIONS -> describe();
            case LIST_TRANSACTIONS -> list(version);
            default -> throw new IllegalArgumentException(api + " has no body here");
        };
    }

    /** @param continues whether the producer sends its id and epoch, instead of starting as a new process */
    Request init(int version, boolean continues) {
        Map<String, Object> body = producer();
        if (!continues) {
            body.put("producer_id", -1);
            body.put("producer_epoch", chance.oddly(() -> -1, 0));
        }
        body.put("transaction_timeout_ms", chance.oddly(() -> TIMEOUT_MS, 0, -1, TIMEOUT_MS + 1));
        return request(ApiKeys.INIT_PRODUCER_ID, version, "", body);
    }

    Request addPartition(int version, int partition, boolean verifyOnly) {
        Map<String, Object> transaction = producer();
        List<Integer> partitions = chance.oddly(() -> List.of(partition), List.of(partition, 7), List.of(-1));
        transaction.put("topics", List.of(Map.of("name", topic(), "partitions", partitions)));
        transaction.put("verify_only", verifyOnly);
        Map<String, Object> body = new HashMap<>();
        if (version >= 4) {
            body.put("transactions", List.of(transaction));
        } else {
            transaction.forEach((field, value) -> body.put("v3_and_below_" + field, value));
        }
        return request(ApiKeys.ADD_PARTITIONS_TO_TXN, version, "", body);
    }

    /** One record with the partition's next sequence number, or with its last one as a retry. */
    Request produce(int version, int partition, boolean retry) {
        Map<String, Object> body = producer();
        Object batchEpoch = body.getOrDefault("producer_epoch", 0);
        String label = id + "/" + partition + "/" + (batchEpoch instanceof Ref ref ? ref.kind() : epoch);
        Batch batch = new Batch(
                CompressionType.NONE,
                new Ref(Ref.Kind.PRODUCER_ID, id),
                batchEpoch,
                new Ref(retry ? Ref.Kind.LAST_SEQUENCE : Ref.Kind.NEXT_SEQUENCE, label),
                chance.oddly(() -> true, false),
                List.of(new Item(ProduceData.TIME, "k", "v" + chance.below(100))),
                Damage.NONE);
        if (chance.oddly(() -> false, true)) {
            body.remove("transactional_id");
        }
        body.put("acks", chance.oddly(() -> -1, 1));
        body.put("timeout_ms", 30_000);
        Map<String, Object> data = Map.of("index", partition, "records", new Batches(List.of(batch)));
        body.put("topic_data", inTopic("t0", "partition_data", List.of(data)));
        return request(ApiKeys.PRODUCE, version, retry ? "" : label, body);
    }

    Request addOffsets(int version) {
        Map<String, Object> body = producer();
        body.put("group_id", group());
        return request(ApiKeys.ADD_OFFSETS_TO_TXN, version, "", body);
    }

    Request commitOffset(int version) {
        Map<String, Object> body = producer();
        // Kafka checks the id only for a transaction's first offsets, and would accept a wrong one later.
        body.put("transactional_id", Ref.transaction(id));
        String group = chance.of("simple", "simple", "g0");
        boolean member = group.equals("g0") && !chance.in(4);
        body.put("group_id", chance.oddly(() -> Ref.group(group), ""));
        body.put(
                "generation_id_or_member_epoch",
                chance.oddly(() -> member ? new Ref(Ref.Kind.GENERATION, group) : -1, 99));
        body.put("member_id", chance.oddly(() -> member ? new Ref(Ref.Kind.MEMBER_ID, "g0/a") : "", "nobody"));
        Map<String, Object> offset = Map.of(
                "partition_index", chance.oddly(() -> chance.below(PARTITIONS), 7, -1),
                "committed_offset", chance.below(100),
                "committed_leader_epoch", chance.of(-1, 0),
                "committed_metadata", chance.oddly(() -> chance.of("", "m"), "m".repeat(4097)));
        body.put("topics", inTopic(chance.oddly(() -> "t0", "never"), "partitions", List.of(offset)));
        return request(ApiKeys.TXN_OFFSET_COMMIT, version, "", body);
    }

    Request end(int version, boolean commit) {
        Map<String, Object> body = producer();
        body.put("committed", commit);
        return request(ApiKeys.END_TXN, version, "", body);
    }

    Request abortMarker(int version, String topic, int partition) {
        Map<String, Object> marker = producer();
        marker.put("topics", inTopic(topic, "partition_indexes", List.of(partition)));
        return request(ApiKeys.WRITE_TXN_MARKERS, version, "", Map.of("markers", List.of(marker)));
    }

    Request describe() {
        return request(ApiKeys.DESCRIBE_TRANSACTIONS, 0, "", Map.of("transactional_ids", List.of(transactionalId())));
    }

    Request list(int version) {
        Map<String, Object> body = new HashMap<>();
        String state = chance.of("Ongoing", "Empty", "CompleteCommit", "CompleteAbort", "Dead", "ongoing", "");
        body.put("state_filters", chance.in(2) ? List.of() : List.of(state));
        body.put("producer_id_filters", chance.in(3) ? List.of(new Ref(Ref.Kind.PRODUCER_ID, id)) : List.of());
        body.put("duration_filter", chance.of(-1, -1, TIMEOUT_MS));
        body.put("transactional_id_pattern", chance.oddly(() -> chance.ofOrNull("", ".*x0", "x0"), "("));
        return request(ApiKeys.LIST_TRANSACTIONS, version, "", body);
    }

    Request describeProducers() {
        return request(
                ApiKeys.DESCRIBE_PRODUCERS,
                0,
                "",
                Map.of("topics", inTopic("t0", "partition_indexes", ALL_PARTITIONS)));
    }

    Request fetch(int version, boolean readCommitted) {
        int from = chance.of(0, 0, 1, 2, 4);
        List<?> partitions = ALL_PARTITIONS.stream()
                .map(partition -> Map.of(
                        "partition", partition,
                        "fetch_offset", from,
                        "current_leader_epoch", -1,
                        "last_fetched_epoch", -1,
                        "log_start_offset", -1,
                        "partition_max_bytes", 100_000))
                .toList();
        Map<String, Object> body = read(readCommitted, partitions);
        body.put("session_epoch", -1);
        body.put("max_bytes", 1_000_000);
        return request(ApiKeys.FETCH, version, "", body);
    }

    Request listOffsets(int version, boolean readCommitted) {
        long timestamp = chance.of(-1L, -1L, -2L, ProduceData.TIME, ProduceData.TIME + 100);
        List<?> partitions = ALL_PARTITIONS.stream()
                .map(partition ->
                        Map.of("partition_index", partition, "current_leader_epoch", -1, "timestamp", timestamp))
                .toList();
        return request(ApiKeys.LIST_OFFSETS, version, "", read(readCommitted, partitions));
    }

    Request fetchOffsets(int version, boolean requireStable) {
        Map<String, Object> group = new HashMap<>();
        group.put("group_id", group());
        group.put("member_epoch", -1);
        if (version < 2 || !chance.in(3)) {
            group.put("topics", inTopic("t0", "partition_indexes", ALL_PARTITIONS));
        }
        Map<String, Object> body = version >= 8 ? new HashMap<>(Map.of("groups", List.of(group))) : group;
        body.put("require_stable", requireStable);
        return request(ApiKeys.OFFSET_FETCH, version, "", body);
    }

    private static Map<String, Object> read(boolean readCommitted, List<?> partitions) {
        return new HashMap<>(Map.of(
                "replica_id",
                -1,
                "timeout_ms",
                30_000,
                "isolation_level",
                readCommitted ? 1 : 0,
                "topics",
                inTopic("t0", "partitions", partitions)));
    }

    /** Names the topic in each way that an API or a version has. */
    private static List<Object> inTopic(String topic, String field, List<?> partitions) {
        Ref name = Ref.topic(topic);
        return List.of(
                Map.of("name", name, "topic", name, "topic_id", new Ref(Ref.Kind.TOPIC_ID, topic), field, partitions));
    }

    private Map<String, Object> producer() {
        Map<String, Object> fields = new HashMap<>();
        fields.put("transactional_id", transactionalId());
        fields.put("producer_id", new Ref(Ref.Kind.PRODUCER_ID, chance.oddly(() -> id, "nobody")));
        fields.put("producer_epoch", chance.oddly(() -> new Ref(epoch, id), new Ref(Ref.Kind.PREVIOUS_EPOCH, id), 99));
        return fields;
    }

    private Object transactionalId() {
        return chance.oddly(() -> Ref.transaction(id), Ref.transaction("never"), "");
    }

    private Object topic() {
        return Ref.topic(chance.oddly(() -> "t0", "never"));
    }

    private Object group() {
        return Ref.group(chance.of("simple", "simple", "g0"));
    }

    private static Request request(ApiKeys api, int version, String label, Map<String, Object> body) {
        return new Request(api, (short) version, "a", label, false, body);
    }
}
