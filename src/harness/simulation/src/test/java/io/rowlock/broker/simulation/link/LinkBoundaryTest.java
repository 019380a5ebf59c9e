package io.rowlock.broker.simulation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.protocol.link.LinkOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The boundary of a promoted partition after unclean elections. Followers fetch one batch at a time. */
class LinkBoundaryTest extends LinkScenario {

    LinkBoundaryTest() {
        super(Map.of("replica.fetch.max.bytes", "1"));
    }

    @Test
    void anUncleanLeaderWithALongerCopyWritesItsOwnBoundary() {
        start();
        SimNode ahead = leaderNode();
        List<SimNode> others =
                cluster.nodes.stream().filter(node -> node != ahead).toList();
        others.forEach(node -> world.network.cut(ahead.machine(), node.machine()));
        first().write(5, PRODUCER, true);
        advance(1);
        assertThat(leader().endOffset()).isEqualTo(5);
        ahead.kill();
        others.forEach(node -> source.setReachable(node, false));
        advance(10);
        // Before the election, the healed network could still deliver a fetch response with the batch.
        others.forEach(node -> world.network.heal(ahead.machine(), node.machine()));
        assertThat(alter(LinkOperation.FAILOVER).waitingFor()).isEmpty();
        assertThat(leader().endOffset()).isEqualTo(1);

        electUncleanly(ahead);

        assertThat(LinkInvariants.read(leader().leaderLog()).promoted()).isTrue();
        assertThat(leader().lastStableOffset()).isEqualTo(7);
    }

    @Test
    void anUncleanLeaderWithAShorterCopyRepeatsItsBoundaryAtTheStoredOffset() {
        SimNode behind = failOverWithoutOneNode();

        electUncleanly(behind);

        assertThat(LinkInvariants.read(leader().leaderLog()).copiedEnd()).isEqualTo(2);
        assertThat(leader().lastStableOffset()).isEqualTo(8);
        assertThat(cluster.nodes)
                .map(node -> cluster.view(node.id, 0).openLog().epochOf(2))
                .containsOnly(leader().leaderEpoch());
    }

    @Test
    void aLeaderWithOnlyTheFirstOfTwoBoundariesWritesTheSecond() {
        SimNode behind = failOverWithoutOneNode();
        cluster.nodes.forEach(SimNode::losePower);
        behind.start();
        advance(10);
        cluster.electUncleanly(info -> info.index() == 0);
        advance(10);
        SimNode follower = followerNode();
        follower.start();
        for (int step = 0; endOffsetOf(follower) != 3; step++) {
            assertThat(step)
                    .as("steps until the follower has the first boundary")
                    .isLessThan(100_000);
            world.scheduler.advance(Duration.ofNanos(100_000));
        }
        world.network.cut(follower.machine(), behind.machine());
        advance(1);
        assertThat(endOffsetOf(follower)).isEqualTo(3);
        behind.losePower();
        world.network.heal(follower.machine(), behind.machine());

        electUncleanly(follower);

        assertThat(leader().lastStableOffset()).isEqualTo(8);
    }

    /** Returns a stopped node whose copy ends at offset 2. The others have the boundary at offset 7. */
    private SimNode failOverWithoutOneNode() {
        start();
        first().write(2, -1, false);
        advance(1);
        SimNode behind = cluster.node(3);
        behind.kill();
        first().write(5, -1, false);
        advance(10);
        assertThat(alter(LinkOperation.FAILOVER).waitingFor()).isEmpty();
        assertThat(leader().endOffset()).isEqualTo(8);
        return behind;
    }

    private long endOffsetOf(SimNode node) {
        PartitionView view = cluster.view(node.id, 0);
        return view == null || view.snapshot() == null ? -1 : view.endOffset();
    }
}
