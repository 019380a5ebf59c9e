package io.rowlock.broker.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SteppedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** After an unclean election, the checks exempt only the replicas that could not truncate. */
class ReplicaInvariantsTest extends SteppedCluster {
    private static final Duration FAILOVER = Duration.ofSeconds(40);

    private final SimNode elected = cluster.node(1);
    private final SimNode truncated = cluster.node(2);
    private final SimNode diverged = cluster.node(3);

    @Test
    void withoutALeaderOnlyAReplicaThatMissedTheElectionIsExempt() {
        cluster.createTopic(1);
        cluster.nodes.forEach(SimNode::start);
        step(Duration.ofSeconds(3));
        produce();
        electAReplicaThatLags();
        assertThat(cluster.losses.excuses(0, 0, 0, "all-0-0"))
                .as("a record of the winner")
                .isFalse();
        assertThat(cluster.losses.excuses(0, 0, -1, "other"))
                .as("an earlier record")
                .isTrue();
        assertThat(cluster.losses.excuses(0, world.nowMillis() + 1, -1, "other"))
                .as("a later record")
                .isFalse();

        truncated.start();
        step(FAILOVER);
        assertThat(partition().inSyncReplicas()).containsExactlyInAnyOrder(elected.id, truncated.id);
        truncated.kill();
        step(FAILOVER);
        elected.kill();
        step(FAILOVER);
        truncated.start();
        diverged.start();
        step(Duration.ofSeconds(5));
        assertThat(partition().leader()).isEqualTo(PartitionInfo.NO_LEADER);

        cluster.endGivingUp().forEach(replicas::reset);
        step(Duration.ofSeconds(1));
        assertThat(replicas.isCompared(truncated.id, 0)).isTrue();
        assertThat(replicas.isCompared(diverged.id, 0)).isFalse();

        elected.start();
        step(FAILOVER);
        assertThat(replicas.isCompared(diverged.id, 0)).isTrue();
    }

    private void electAReplicaThatLags() {
        step(Duration.ofSeconds(1));
        elected.kill();
        step(FAILOVER);
        truncated.kill();
        diverged.kill();
        step(FAILOVER);
        elected.start();
        step(Duration.ofSeconds(5));
        cluster.electUncleanly(each -> each.index() == 0);
        assertThat(partition().leader()).isEqualTo(elected.id);
    }
}
