package io.rowlock.systemtest.differential;

import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Waits until the changes of one request are visible to the next. Apache Kafka's broker learns of changes shortly after
 * its controller has made them.
 */
final class Settling {
    private static final List<String> TOPICS = List.of("t0", "t1", "t2", "t3", "t4", "t5", "t9", "t.5", "t_5");
    /** Values that settle immediately. The comparison finds any difference in them. */
    private static final Set<String> SPOKEN_OF_ELSEWHERE = Set.of(
            "results[].configs[].is_sensitive",
            "results[].configs[].read_only",
            "results[].configs[].config_type",
            "results[].configs[].config_source",
            "results[].configs[].documentation",
            "results[].configs[]");

    private static final int PARTITIONS_MAX = 6;
    private static final Duration SETTLING_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration UNSEEN = Duration.ofMillis(100);
    private static final String ACTOR = "watch";

    private final Peer kafka;
    private final Peer rowlock;

    Settling(Peer kafka, Peer rowlock) {
        this.kafka = kafka;
        this.rowlock = rowlock;
    }

    /** Polls until the value is as expected. Returns the last value if it never is. */
    static <T> T settled(Callable<T> poll, Predicate<T> expected) {
        return poll(SETTLING_TIMEOUT, poll, expected);
    }

    private static <T> T poll(Duration timeout, Callable<T> poll, Predicate<T> expected) {
        long deadline = System.nanoTime() + timeout.toNanos();
        return Wait.await("a broker responds")
                .until(poll, value -> expected.test(value) || System.nanoTime() - deadline > 0);
    }

    /** Waits until both brokers describe all topics alike. If they never do, a comparison shows it. */
    void await(Request change) {
        if (change.api() == ApiKeys.CREATE_ACLS || change.api() == ApiKeys.DELETE_ACLS) {
            settled(() -> agree(AclGenerator.describeAll()), agreed -> agreed);
            // Kafka's controller has its own authorizer, with no signal of when it applies a change.
            LockSupport.parkNanos(UNSEEN.toNanos());
            return;
        }
        settled(() -> agree(metadata()) && agree(offsets()) && agree(configs()), agreed -> agreed);
        if (change.api() == ApiKeys.ALTER_CONFIGS || change.api() == ApiKeys.INCREMENTAL_ALTER_CONFIGS) {
            // Kafka reports settings shortly before its logs apply them, with no signal of when they do.
            LockSupport.parkNanos(UNSEEN.toNanos());
        }
    }

    /** Waits until neither broker has a decided transaction of this id whose markers are missing. */
    void awaitMarkers(Request ending) {
        List<Object> ids = List.of(Objects.requireNonNull(ending.body().get("transactional_id")));
        Request describe = new Request(
                ApiKeys.DESCRIBE_TRANSACTIONS, (short) 0, ACTOR, "", false, Map.of("transactional_ids", ids));
        for (Peer peer : List.of(kafka, rowlock)) {
            Wait.until(
                    "the markers are written",
                    () -> !peer.exchange(describe).toString().contains("transaction_state=Prepare"));
        }
    }

    private boolean agree(Request request) {
        Map<String, Object> left = kafka.exchange(request);
        Map<String, Object> right = rowlock.exchange(request);
        return Comparison.of(request, kafka.bindings(), left, rowlock.bindings(), right).stream()
                .allMatch(each -> SPOKEN_OF_ELSEWHERE.contains(each.path())
                        || AcceptedDifference.explaining(each).isPresent());
    }

    private static Request metadata() {
        List<Object> topics = new ArrayList<>();
        TOPICS.forEach(name -> topics.add(Map.of("name", Ref.topic(name))));
        return new Request(ApiKeys.METADATA, (short) 12, ACTOR, "", false, Map.of("topics", topics));
    }

    private static Request offsets() {
        List<Object> partitions = new ArrayList<>();
        for (int i = 0; i < PARTITIONS_MAX; i++) {
            partitions.add(Map.of("partition_index", i, "timestamp", -1, "current_leader_epoch", -1));
        }
        List<Object> topics = new ArrayList<>();
        TOPICS.forEach(name -> topics.add(Map.of("name", Ref.topic(name), "partitions", partitions)));
        return new Request(
                ApiKeys.LIST_OFFSETS, (short) 7, ACTOR, "", false, Map.of("replica_id", -1, "topics", topics));
    }

    private static Request configs() {
        List<Object> resources = new ArrayList<>();
        for (String name : TOPICS) {
            Map<String, Object> resource = new HashMap<>();
            resource.put("resource_type", 2);
            resource.put("resource_name", Ref.topic(name));
            resource.put("configuration_keys", null);
            resources.add(resource);
        }
        return new Request(ApiKeys.DESCRIBE_CONFIGS, (short) 4, ACTOR, "", false, Map.of("resources", resources));
    }

    /** Whether both brokers have started on a request and neither has responded yet. */
    boolean isKeptWaiting(Request request) {
        BooleanSupplier answered = () -> kafka.hasAnswered(request) || rowlock.hasAnswered(request);
        poll(
                RESPONSE_TIMEOUT,
                () -> answered.getAsBoolean()
                        || (request.api() == ApiKeys.JOIN_GROUP
                                && isRebalancing(kafka, request)
                                && isRebalancing(rowlock, request)),
                done -> done);
        return !answered.getAsBoolean();
    }

    private static boolean isRebalancing(Peer peer, Request join) {
        Object group = Objects.requireNonNull(join.body().get("group_id"));
        Request describe =
                new Request(ApiKeys.DESCRIBE_GROUPS, (short) 5, ACTOR, "", false, Map.of("groups", List.of(group)));
        return peer.exchange(describe).toString().contains("group_state=PreparingRebalance");
    }

    /** Removes all ACLs and topics from both brokers. */
    void clear() {
        Stream.of(kafka, rowlock).forEach(peer -> peer.exchange(AclGenerator.deleteAll()));
        Stream.of(kafka, rowlock)
                .forEach(peer -> Wait.until("all topics are deleted", () -> delete(peer, topics(peer))));
    }

    private static boolean delete(Peer peer, List<Object> names) {
        if (!names.isEmpty()) {
            Map<String, Object> body = Map.of("topic_names", names, "timeout_ms", 30_000);
            peer.exchange(new Request(ApiKeys.DELETE_TOPICS, (short) 5, ACTOR, "", false, body));
        }
        return names.isEmpty();
    }

    private static List<Object> topics(Peer peer) {
        Map<String, Object> all = new HashMap<>();
        all.put("topics", null);
        Map<String, Object> answer = peer.exchange(new Request(ApiKeys.METADATA, (short) 9, ACTOR, "", false, all));
        List<Object> names = new ArrayList<>();
        for (Object each : (List<?>) Objects.requireNonNull(answer.get("topics"))) {
            Map<?, ?> topic = (Map<?, ?>) each;
            if (Boolean.FALSE.equals(topic.get("is_internal"))) {
                names.add(Objects.requireNonNull(topic.get("name")));
            }
        }
        return names;
    }
}
