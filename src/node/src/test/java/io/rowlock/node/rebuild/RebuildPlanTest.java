package io.rowlock.node.rebuild;

import static io.rowlock.node.rebuild.Samples.CLUSTER;
import static io.rowlock.node.rebuild.Samples.DEFAULTS;
import static io.rowlock.node.rebuild.Samples.ORDERS;
import static io.rowlock.node.rebuild.Samples.OTHER;
import static io.rowlock.node.rebuild.Samples.mark;
import static io.rowlock.node.rebuild.Samples.node;
import static io.rowlock.node.rebuild.Samples.orders;
import static io.rowlock.node.rebuild.Samples.snapshot;
import static io.rowlock.node.rebuild.Samples.topic;
import static io.rowlock.node.rebuild.Samples.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.log.check.LogFormats;
import io.rowlock.node.rebuild.Inventory.Replica;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebuildPlanTest {

    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact", "segment.ms", "60000");
    private static final Map<String, String> RETAINING = LinkedTopic.withSeal(
            Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"), true);
    private static final TopicInfo STORED = topic(ORDERS, "orders", COMPACT, List.of(List.of(2, 1), List.of(3)));
    private static final MetadataImage SNAPSHOT = snapshot(10, STORED);

    private static RebuildPlan plan(RebuildOptions options, Inventory... inventories) {
        return RebuildPlan.of(new Directories(List.of(inventories), options), options.skippedTopics());
    }

    private static String dryRun(RebuildOptions options, Inventory... inventories) {
        StringWriter text = new StringWriter();
        new Rebuild(List.of(inventories), options, new PrintWriter(text, true)).preview();
        return text.toString();
    }

    @Test
    void aLinkIsRestoredAndReportedWithoutItsCredentials() {
        Map<String, String> configs = LinkedTopic.copying("dr", OTHER, OTHER).addTo(COMPACT);
        MetadataEntries entries = MetadataEntries.of(Map.of(
                "link", Map.of(List.of("dr"), List.of("paused", "primary", "sasl.jaas.config", "the-password"))));
        MetadataImage snapshot = MetadataSnapshot.decode(MetadataSnapshot.encode(MetadataSnapshot.image(
                CLUSTER,
                10,
                List.of(topic(ORDERS, "orders", configs, List.of(List.of(1)))),
                Samples.OVERRIDES,
                entries)));
        for (boolean current : List.of(true, false)) {
            Inventory node = node(1, mark(11), snapshot, current, orders(0));
            MetadataImage image = plan(DEFAULTS, node).image(CLUSTER);
            assertThat(LinkDefinition.in(image)).isEqualTo(LinkDefinition.in(snapshot));
            assertThat(image.topics())
                    .map(topic -> LinkedTopic.of(topic.configs()))
                    .containsExactly(LinkedTopic.of(configs));
            assertThat(dryRun(DEFAULTS, node))
                    .contains("segment.ms=60000, link dr (copying)", "dr: paused, source cluster primary")
                    .doesNotContain("rowlock.link", "the-password");
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        true,  late
        false, late orders
        """)
    void aTopicWhoseSettingsAreUnknownIsSealed(boolean current, String sealed) {
        Inventory node = node(1, mark(11), SNAPSHOT, current, orders(0), new Replica("late", OTHER, 0, 0));

        assertThat(plan(DEFAULTS, node).topics().stream()
                        .filter(topic -> LinkedTopic.isSealed(topic.configs()))
                        .map(TopicInfo::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(sealed);
        assertThat(dryRun(DEFAULTS, node)).contains("rowlock link unseal late");
    }

    @Test
    void theNewestSnapshotWins() {
        MetadataImage older = snapshot(4, topic(ORDERS, "orders", Map.of("retention.ms", "1"), List.of(List.of(1))));
        RebuildPlan plan = plan(
                DEFAULTS,
                node(1, 5, older, orders(0)),
                node(2, 12, SNAPSHOT, orders(0)),
                node(3, 11, SNAPSHOT, orders(1)));
        assertThat(plan.topics()).containsExactly(STORED);
        assertThat(plan.image(CLUSTER).brokerOverrides()).isEqualTo(Samples.OVERRIDES);
    }

    @Test
    void directoriesOfTheFirstReleaseGiveTopicsThatRetainEverything() {
        Inventory[] nodes = {
            node(1, 9, null, orders(0), orders(2), new Replica("orders", ORDERS, 3, 77)),
            node(2, 9, null, orders(0), orders(2), orders(3)),
            node(3, 9, null)
        };
        TopicInfo topic = plan(DEFAULTS, nodes).topics().get(0);
        assertThat(topic.id()).isEqualTo(ORDERS);
        assertThat(topic.configs()).isEqualTo(RETAINING);
        assertThat(topic.partitions())
                .extracting(PartitionInfo::replicas)
                .containsExactly(List.of(1, 2), List.of(2, 1), List.of(1, 2), List.of(2, 1));
        assertThat(topic.partitions()).extracting(PartitionInfo::leaderEpoch).containsExactly(0, 0, 0, 77);
        assertThat(dryRun(DEFAULTS, nodes))
                .contains("committed offsets", "dynamic broker settings", "orders: its settings")
                .contains("orders-1: all records, because no node has its directory. It restarts at offset 0.")
                .doesNotContain("orders-0", "orders-2");
    }

    @Test
    void aSnapshotIsNotTrustedAfterARollback() {
        Inventory[] nodes = {
            node(1, 11, SNAPSHOT, orders(0)),
            node(2, mark(30), SNAPSHOT, false, orders(0), orders(2)),
            node(3, 11, SNAPSHOT, orders(1))
        };
        TopicInfo topic = plan(DEFAULTS, nodes).topics().get(0);
        assertThat(topic.configs()).containsAllEntriesOf(RETAINING).containsEntry("segment.ms", "60000");
        assertThat(topic.partitions())
                .extracting(PartitionInfo::replicas)
                .containsExactly(List.of(2, 1), List.of(3), List.of(2));
        assertThat(dryRun(DEFAULTS, nodes)).contains("Last known: cleanup.policy=compact segment.ms=60000.");
    }

    @Test
    void aTopicNewerThanEverySnapshotRetainsEverything() {
        RebuildPlan plan = plan(without(2, 3), node(1, 11, SNAPSHOT, orders(0), new Replica("late", OTHER, 0, 0)));
        assertThat(plan.topics()).extracting(TopicInfo::configs).containsExactly(RETAINING, COMPACT);
    }

    @Test
    void topicsThatWereDeletedWhileANodeWasDownStayDeleted() {
        Inventory current = node(2, 12, SNAPSHOT, orders(0));
        Inventory stillDown = node(1, 8, null, new Replica("gone", OTHER, 0, 0));
        Inventory backAgain = node(1, 12, SNAPSHOT, new Replica("orders", OTHER, 7, 0));
        for (Inventory stale : List.of(stillDown, backAgain)) {
            assertThat(plan(without(3), stale, current).topics()).containsExactly(STORED);
            assertThat(dryRun(without(3), stale, current))
                    .contains("stay on disk", "(id " + LogFormats.text(OTHER) + ", on nodes 1)");
        }
    }

    @Test
    void theOperatorDecidesBetweenTopicsThatShareANameOrAnId() {
        Inventory first = node(1, 9, null, new Replica("a.b", ORDERS, 0, 0));
        for (Replica rival : List.of(
                new Replica("a.b", OTHER, 0, 0), new Replica("a_b", OTHER, 0, 0), new Replica("copy", ORDERS, 0, 0))) {
            Inventory second = node(2, 9, null, rival);
            assertThatExceptionOfType(RebuildException.class)
                    .isThrownBy(() -> dryRun(without(3), first, second))
                    .withMessageContainingAll("on nodes 1", "on nodes 2", "--skip-topic");
            String skipped = rival.topicId().equals(OTHER) ? LogFormats.text(OTHER) : rival.topic();
            RebuildPlan decided = plan(new RebuildOptions(false, Set.of(), Set.of(3), Set.of(skipped)), first, second);
            assertThat(decided.conflicts()).isEmpty();
            assertThat(decided.topics()).extracting(TopicInfo::id).containsExactly(ORDERS);
        }
    }

    @Test
    void aPartitionIsReportedAsLostOnlyWhenNoAwaitedNodeCanHaveIt() {
        Inventory only = node(1, 11, SNAPSHOT, orders(0));
        assertThat(dryRun(DEFAULTS, only))
                .contains("needs the directories of these nodes: 2, 3.")
                .doesNotContain("orders-1");
        assertThat(dryRun(without(2, 3), only))
                .contains("only these nodes had: 2, 3.", "orders-1: all records", "one of these nodes starts: 3.")
                .doesNotContain("needs the directories");
    }

    @Test
    void aPartitionWithoutADirectoryWaitsForTheLostNode() {
        TopicInfo topic = plan(without(3), node(1, 9, null, orders(1)), node(2, 9, null))
                .topics()
                .get(0);
        assertThat(topic.partitions()).extracting(PartitionInfo::replicas).containsExactly(List.of(3), List.of(1));
    }

    @Test
    void directoriesMustFitTogether() {
        Inventory foreign = node(2, new TimelinePosition("another", OTHER, 3, OTHER), null, false);
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(() -> plan(DEFAULTS, node(1, 9, null), foreign))
                .withMessageContainingAll(CLUSTER, "another");
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(() -> plan(DEFAULTS, node(1, 9, null), node(1, 8, null)))
                .withMessageContaining("Two directories have node id 1");
    }

    @Test
    void theOperatorNamesTheNodesIfNoDirectoryDoes() {
        Inventory bare = new Inventory(1, "bare", null, null, Set.of(), null, false, List.of(orders(0)), List.of());
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(() -> dryRun(DEFAULTS, bare))
                .withMessageContaining("--nodes");
        assertThat(dryRun(new RebuildOptions(true, Set.of(1, 4), Set.of(), Set.of()), bare))
                .contains("Cluster id: unknown", "orders: id", "needs the directories of these nodes: 4.");
    }

    @Test
    void severalNodesNeedAConfiguredDatabase() {
        Rebuild rebuild = new Rebuild(List.of(node(1, 9, null)), DEFAULTS, new PrintWriter(new StringWriter()));
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(rebuild::requireSingleNode)
                .withMessageContainingAll("1, 2, 3", "quarkus.datasource.jdbc.url");
    }
}
