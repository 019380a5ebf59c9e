package io.rowlock.broker.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.api.TestCluster;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.testkit.wait.Wait;
import org.junit.jupiter.api.Test;

class PlacementTest {
    @Test
    void aDemotedNodeGetsOnlyTheReplicasThatNeedIt() {
        TestCluster cluster = new TestCluster();
        cluster.join(2, "client");
        cluster.join(3, "client");
        Wait.result(cluster.store.demote(1, cluster.brokerEpoch(1), Demotion.Cause.SLOW_DISK));
        Placement placement = new Placement(MetadataImage.EMPTY.apply(Wait.result(cluster.store.changesSince(0))));
        assertThat(placement.spread(6, 2, cluster.random)).noneMatch(replicas -> replicas.contains(1));
        assertThat(placement.spread(6, 3, cluster.random)).allMatch(replicas -> replicas.contains(1));
    }
}
