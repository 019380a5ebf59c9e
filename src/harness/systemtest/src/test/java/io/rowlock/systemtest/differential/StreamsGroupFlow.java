package io.rowlock.systemtest.differential;

import static io.rowlock.systemtest.differential.GroupScript.TOPIC;
import static io.rowlock.systemtest.differential.GroupScript.with;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Takes a streams group through joins, a shutdown request, invalid requests and topologies whose topics do not fit. */
final class StreamsGroupFlow {
    private static final Ref CHANGELOG = Ref.topic("t1");
    private static final Map<String, Object> SUBTOPOLOGY = Map.of(
            "subtopology_id", "0",
            "source_topics", List.of(TOPIC),
            "state_changelog_topics", List.of(Map.of("name", CHANGELOG)));

    static final Map<String, Object> JOIN = Map.of(
            "rebalance_timeout_ms", 60_000,
            "topology", topology(),
            "process_id", "process",
            "active_tasks", List.of(),
            "standby_tasks", List.of(),
            "warmup_tasks", List.of());

    private StreamsGroupFlow() {}

    static List<Request> sequence(int version) {
        GroupScript script = new GroupScript(ApiKeys.STREAMS_GROUP_HEARTBEAT, ApiKeys.STREAMS_GROUP_DESCRIBE, version);
        script.createTopic(CHANGELOG, 2);
        script.join(
                "a",
                JOIN,
                "user_endpoint",
                Map.of("host", "first", "port", 1),
                "client_tags",
                List.of(Map.of("key", "zone", "value", "1")));
        report(script, "a", 0, 1);
        script.observe();

        invalidRequests(script);

        script.heartbeat("a", "shutdown_application", true);
        script.heartbeat("a", "member_epoch", -1);
        script.observe();
        script.join("b", JOIN);
        script.heartbeat("b", "member_epoch", -1);
        script.delete();
        script.observe();

        script.join("c", JOIN, "topology", topology("source_topics", List.of(Ref.topic("never"))));
        script.observe();
        script.createTopic(Ref.topic("t2"), 3);
        script.join(
                "d",
                JOIN,
                "group_id",
                Ref.group("g1"),
                "topology",
                topology("source_topics", List.of(Ref.topic("t2"))));
        script.join("e", JOIN, "group_id", Ref.group("g2"), "topology", topology("subtopology_id", ""));
        return script.sequence();
    }

    private static void invalidRequests(GroupScript script) {
        script.invalidHeartbeats(JOIN);
        script.heartbeat("a", "topology", topology());
        script.heartbeat("a", "active_tasks", List.of());
        report(script, "a", 0, 1, 2);
        script.join("c", JOIN, "topology", null);
        script.join("c", JOIN, "rebalance_timeout_ms", -1);
        script.join("c", JOIN, "active_tasks", tasks(0));
        script.join("c", JOIN, "topology", topology("subtopology_id", "other"));
        script.join("c", JOIN, "topology", topology("source_topics", List.of("no spaces")));
        script.join("c", JOIN, "topology", topology("source_topics", List.of("__consumer_offsets")));
        script.join("c", JOIN, "topology", topology("source_topic_regex", List.of("t.*")));
        script.join(
                "c",
                JOIN,
                "topology",
                topology("state_changelog_topics", List.of(Map.of("name", CHANGELOG, "partitions", 2))));
        script.commit("a");
        script.commit("a", "generation_id_or_member_epoch", 1);
        script.commit("a", "generation_id_or_member_epoch", 99);
        script.send(ApiKeys.CONSUMER_GROUP_HEARTBEAT, "c", ConsumerGroupFlow.JOIN);
        script.send(ApiKeys.SHARE_GROUP_HEARTBEAT, "c", ShareGroupFlow.JOIN);
        script.delete();
    }

    private static void report(GroupScript script, String actor, Integer... active) {
        script.heartbeat(actor, "active_tasks", tasks(active), "standby_tasks", List.of(), "warmup_tasks", List.of());
    }

    private static List<Object> tasks(Integer... partitions) {
        return List.of(Map.of("subtopology_id", "0", "partitions", List.of(partitions)));
    }

    private static Map<String, Object> topology(Object... changes) {
        return Map.of("subtopologies", List.of(with(SUBTOPOLOGY, changes)));
    }
}
