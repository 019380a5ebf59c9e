package io.rowlock.broker.simulation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkRequest.LinkSetting;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.DescribeLinksRequest;
import io.rowlock.protocol.message.DescribeLinksResponse;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.testkit.QuietLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;

/** A simulated cluster without faults, with a link to a simulated source. */
abstract class LinkScenario {

    static final long PRODUCER = 1;

    final SimWorld world;
    final SimCluster cluster;
    final SimSource source;

    private final QuietLog quiet = new QuietLog("io.rowlock");
    private final SimClient operator;

    LinkScenario(Map<String, String> brokerSettings) {
        world = new SimWorld(1, Durability.FSYNC, brokerSettings);
        cluster = new SimCluster(world, 3);
        operator = new SimClient(world, "operator", 3, cluster.topic);
        source = new SimSource(cluster, 0);
    }

    @AfterEach
    void logAgain() {
        quiet.close();
    }

    void start() {
        source.link(2);
        cluster.nodes.forEach(SimNode::start);
        advance(5);
    }

    MetadataImage image() {
        return MetadataImage.EMPTY.apply(
                world.store.changesSince(0).toCompletableFuture().join());
    }

    void update(Consumer<EntryEditor> change) {
        world.store
                .updateEntries(entries -> {
                    change.accept(entries);
                    return true;
                })
                .toCompletableFuture()
                .join();
    }

    long groupOffset() {
        return world.groupStore.contents().offsets().get(0).offset();
    }

    void advance(int seconds) {
        world.scheduler.advance(Duration.ofSeconds(seconds));
        world.requireNoFailure();
    }

    SimSourceLog first() {
        return source.logs().get(0);
    }

    PartitionView leader() {
        return cluster.view(cluster.topicInfo().partitions().get(0).leader(), 0);
    }

    SimNode leaderNode() {
        return cluster.node(cluster.topicInfo().partitions().get(0).leader());
    }

    SimNode followerNode() {
        return cluster.node(leaderNode().id % cluster.nodes.size() + 1);
    }

    /** The other nodes are down until this one leads the first partition. */
    void electUncleanly(SimNode winner) {
        cluster.nodes.forEach(SimNode::losePower);
        winner.start();
        advance(10);
        cluster.electUncleanly(info -> info.index() == 0);
        advance(1);
        assertThat(leaderNode()).isSameAs(winner);
        cluster.nodes.forEach(SimNode::start);
        advance(15);
    }

    void assertIsCopy() {
        LinkInvariants.Copy copy = LinkInvariants.read(leader().leaderLog());
        assertThat(copy.copiedEnd()).isEqualTo(first().end());
        assertThat(LinkInvariants.isCopyOf(copy, first().histories().get(0))).isTrue();
    }

    AlterLinkResponse alter(LinkOperation operation, LinkSetting... settings) {
        AlterLinkResponse response = (AlterLinkResponse) call(
                ApiKey.ALTER_LINK,
                new AlterLinkRequest()
                        .setOperation(operation.code())
                        .setName(SimSource.LINK)
                        .setSettings(List.of(settings)));
        assertThat(response.errorCode()).as(response.errorMessage()).isZero();
        return response;
    }

    DescribedLink status() {
        return ((DescribeLinksResponse) call(ApiKey.DESCRIBE_LINKS, new DescribeLinksRequest().setName(SimSource.LINK)))
                .links()
                .get(0);
    }

    List<String> problems() {
        return status().problems().stream()
                .map(problem -> problem.subject() + ": " + problem.message())
                .toList();
    }

    /** Of each topic's first partition. */
    Map<String, Long> copiedEnds() {
        return status().topics().stream()
                .collect(Collectors.toMap(
                        topic -> topic.name(),
                        topic -> topic.partitions().get(0).copiedEnd()));
    }

    ApiMessage call(ApiKey api, ApiMessage request) {
        return call(2, api, request);
    }

    ApiMessage call(int node, ApiKey api, ApiMessage request) {
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        operator.ask(node, api, 0, request, response::complete);
        while (!response.isDone()) {
            world.scheduler.advance(Duration.ofMillis(20));
        }
        return Objects.requireNonNull(response.join(), "the request timed out");
    }
}
