package io.rowlock.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.release.ReleasedNode;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a cluster which is too old to roll rejects an upgraded node, and upgrades with a full stop. */
@LongTier
class FullStopUpgradeTest {

    private static final List<List<Integer>> REPLICAS = List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2));
    private static final String FUNCTIONS =
            "SELECT proname::text FROM pg_proc WHERE pronamespace = 'rowlock'::regnamespace ORDER BY 1";

    @RegisterExtension
    final Cluster cluster = Cluster.direct("full-stop-upgrade");

    @AfterEach
    void stopCluster() {
        cluster.stop();
    }

    @ParameterizedTest
    @EnumSource(
            value = Release.class,
            names = {"FIRST", "FOURTH"})
    @Timeout(3600)
    void anUpgradedNodeStartsOnlyOnceTheOlderOnesHaveStopped(Release release) {
        cluster.start(() -> ReleasedNode.jar(release));
        String topic = Clients.topic(cluster, "upgraded", REPLICAS, Map.of());
        var partitions = Clients.partitions(topic, REPLICAS.size());
        Clients.fill(cluster, partitions, 10);
        List<String> functions = cluster.queryText(FUNCTIONS);

        RowlockProcess first = cluster.node(1);
        assertThat(first.stop()).isEqualTo(143);
        first.useJar(ProjectLayout.nodeJar());
        CommandResult rejected = first.run();
        assertThat(rejected.exitCode()).isEqualTo(4);
        assertThat(rejected.out() + rejected.err()).contains("The nodes [2, 3] run a release before 1.2.0");
        assertThat(cluster.queryText(FUNCTIONS)).as("nothing is migrated").isEqualTo(functions);

        for (int id = 2; id <= 3; id++) {
            assertThat(cluster.node(id).stop()).isEqualTo(143);
            cluster.node(id).useJar(ProjectLayout.nodeJar());
        }
        for (int id = 1; id <= 3; id++) {
            cluster.node(id).start();
        }
        cluster.awaitInSync(topic);
        assertThat(Clients.readAll(cluster, partitions, Map.of())).hasSize(10 * REPLICAS.size());
    }
}
