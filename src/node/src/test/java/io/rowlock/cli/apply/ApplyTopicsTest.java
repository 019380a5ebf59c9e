package io.rowlock.cli.apply;

import static io.rowlock.cli.apply.Yaml.NOTHING;
import static io.rowlock.cli.apply.Yaml.own;
import static io.rowlock.cli.apply.Yaml.topic;
import static io.rowlock.cli.apply.Yaml.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.SafetyTier;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SafetyTier
class ApplyTopicsTest extends OnAFreshNode {

    private static final String ORDERS = topic("orders", "partitions: 2, replicas: 1, config: {retention.ms: 30d}");

    @Test
    void aCheckReportsDriftAndASecondRunWritesNothing() {
        String yaml = ORDERS
                + topic(
                        "spellings",
                        "config: {retention.ms: 6.048e+08, retention.bytes: -5, cleanup.policy: 'delete, compact',"
                                + " min.cleanable.dirty.ratio: 1, preallocate: No, segment.bytes: 16_777_216}");
        assertThat(unchangedBy(5, yaml, "--check").out())
                .containsPattern("create +topic +orders +partitions=2 replicas=1 retention.ms=2592000000");
        assertThat(as("admin").input(yaml).start("apply -f -").expect(2).err()).contains("--yes");

        apply(yaml);
        assertThat(unchangedBy(0, yaml).err()).contains("The cluster matches the files.");
        assertThat(unchangedBy(0, yaml, "--check", "--json").out()).isEqualTo("[]\n");

        run("topic alter orders -c max.message.bytes=500 -c leader.replication.throttled.replicas=*");
        assertThat(unchangedBy(5, yaml, "--check").out()).contains("max.message.bytes: 500 -> default (1048588)");
        apply(yaml);
        assertThat(run("topic describe orders"))
                .doesNotContain("max.message.bytes")
                .contains("throttled.replicas");
    }

    @Test
    void changesThatCanLoseRecordsNeedTheFlag() {
        apply(ORDERS);
        for (String spec : List.of(
                "config: {retention.ms: 29d}",
                "config: {}",
                "config: {retention.ms: 30d, retention.bytes: 1GiB}",
                "config: {retention.ms: 30d, cleanup.policy: compact}",
                "config: {retention.ms: 30d, unclean.leader.election.enable: true}",
                "partitions: 3, config: {retention.ms: 30d}")) {
            assertThat(unchangedBy(1, topic("orders", spec) + topic("harmless", ""))
                            .err())
                    .contains("<stdin>:4: The topic orders", "--allow-data-loss", "Nothing was changed.");
        }
        apply(topic("orders", "config: {retention.ms: -1, cleanup.policy: delete}"));
        apply(topic("orders", "partitions: 3, config: {retention.ms: 1h}"), "--allow-data-loss");
        assertThat(run("topic describe orders"))
                .containsPattern("PARTITION-COUNT +3")
                .contains("3600000");

        apply(topic("orders", "config: {retention.ms: 1h, retention.bytes: 1GiB}"), "--allow-data-loss");
        assertThat(apply(topic("orders", "config: {retention.ms: 1h}")).out())
                .contains("retention.bytes: 1073741824 -> default (-1)");
    }

    @Test
    void anImpossibleOrInvalidTopicStopsAllChanges() {
        apply(ORDERS);
        String others = topic("new", "") + user("alice", Yaml.allowing("new", "Read"));
        Map<String, String> problems = Map.of(
                topic("orders", "partitions: 1"), "Partitions cannot be removed",
                topic("orders", "replicas: 2"), "replicas: 1 -> 2",
                topic("orders", "config: {retention.mss: 5}"), "orders of <stdin>:5: Unknown topic config name",
                topic("other", "config: {segment.bytes: 5}"), "other of <stdin>:5",
                topic("other", "replicas: 2"), "INVALID_REPLICATION_FACTOR");
        problems.forEach((yaml, message) -> assertThat(
                        unchangedBy(1, yaml + others, "--allow-data-loss").err())
                .contains(message));
    }

    @Test
    void onlyATombstoneWithTheCurrentIdDeletesATopic() {
        apply(ORDERS);
        String id = run("export --only topics").replaceFirst("(?s).*topicId: (\\S+).*", "$1");
        String tombstone = own("TopicTombstone", "orders", "topicId: " + id);

        assertThat(unchangedBy(1, tombstone, "--owner", "other").err()).contains("belongs to the owner default");
        assertThat(apply(NOTHING, "--allow-data-loss").out()).containsPattern("release +topic +orders");
        assertThat(run("topic list")).contains("orders");

        assertThat(apply(tombstone).out()).containsPattern("delete +topic +orders");
        assertThat(run("topic list")).isEmpty();
        unchangedBy(0, tombstone);

        run("topic create orders");
        assertThat(unchangedBy(0, tombstone).err()).contains("The topic orders stays");
    }

    @Test
    void manyTopicsAreSentInBatches() {
        String yaml = IntStream.range(0, 205).mapToObj(i -> topic("t" + i, "")).collect(Collectors.joining());
        apply(yaml);
        assertThat(run("topic list").lines()).hasSize(206);
        unchangedBy(0, yaml);
    }

    @Test
    void noFlagOverridesTheProtection() {
        String yaml = topic("orders", "config: {deletion.protection: true}");
        apply(yaml);
        assertThat(unchangedBy(0, yaml).err()).contains("The cluster matches the files.");
        String id = run("export --only topics").replaceFirst("(?s).*topicId: (\\S+).*", "$1");
        for (String deleting : List.of(
                own("TopicTombstone", "orders", "topicId: " + id), topic("orders", "config: {retention.ms: 1s}"))) {
            assertThat(unchangedBy(1, deleting + topic("harmless", ""), "--allow-data-loss")
                            .err())
                    .contains("is protected");
        }
        assertThat(unchangedBy(1, topic("orders", "")).err()).contains("--allow-data-loss");

        apply(topic("orders", ""), "--allow-data-loss");
        as("admin").input("a").run("produce orders");
        assertThat(unchangedBy(5, topic("orders", "config: {retention.ms: 0}"), "--check")
                        .err())
                .contains("deletes about 1 record.");
    }
}
