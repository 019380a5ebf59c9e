package io.rowlock.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Uses the console of a cluster of 3 nodes, while nodes are killed and restarted. */
@LongTier
class NodeFailureTest extends InChromium {

    @Test
    void showsAKilledNodeAndRecovers() {
        try (RowlockCluster cluster = RowlockCluster.direct(
                TestServers.freshHome("console-cluster"),
                3,
                TestServers.nodeOptions(),
                id -> Map.of(
                        "rowlock.broker.balancer.dead.node.ms",
                        "1000",
                        "rowlock.broker.balancer.check.interval.ms",
                        "500"))) {
            cluster.start();
            try (KafkaData kafka = new KafkaData(cluster)) {
                kafka.createTopic("orders", 3, 3);
                user.open(cluster.node(1), "/");
                user.sees(".stats", "Nodes up 3 of 3");
                user.sees(".attention", "Nothing needs attention.");
                chartsTheTraffic(cluster.node(1), kafka);

                showsThatAnotherNodeIsDown(cluster);
                resumesATailAfterItsOwnNodeRestarts(cluster, kafka);
                explainsTheBalancer(cluster, kafka);
            }
        }
    }

    private void explainsTheBalancer(RowlockCluster cluster, KafkaData kafka) {
        user.press("Balancer");
        user.sees(".attention", "The balancer is on.");
        cluster.node(2)
                .run("cluster", "balancer", "off", "-b", cluster.bootstrap())
                .expectSuccess();
        user.sees(".attention", "The balancer is off.");
        kafka.createTopic("pairs", 3, 2);
        cluster.node(2)
                .run("cluster", "balancer", "on", "-b", cluster.bootstrap())
                .expectSuccess();
        cluster.node(3).kill();
        user.seesRow("Node 3 has been down for 1 s.");
        user.seesRow("every other node has a replica of the partition");
        user.browser().screenshot("balancer");
    }

    private void chartsTheTraffic(RowlockProcess node, KafkaData kafka) {
        Wait.await("the chart has a rate").untilAsserted(() -> {
            kafka.fill("orders", 0, 1);
            assertThat(user.browser().texts("[aria-label=Records] .legend"))
                    .anyMatch(legend -> legend.matches("Produced .*[1-9].*/s"));
        });
        user.open(node, "/topics/orders/traffic");
        Wait.await("the topic's chart has the earlier traffic")
                .untilAsserted(() ->
                        assertThat(user.browser().script("""
                                return document.querySelector('.chart')?.ariaLabel ?? ''
                                """)).asString().matches("Records .* peak of .*[1-9].*/s"));
        user.browser().screenshot("topic-traffic");
        user.open(node, "/");
    }

    private void showsThatAnotherNodeIsDown(RowlockCluster cluster) {
        cluster.node(3).kill();

        user.seesRow("Node 3 Down");
        user.sees(".stats", "Nodes up 2 of 3 Topics 1 Partitions 3 Under-replicated 3 Without a leader 0");
        user.browser().screenshot("node-down");
        user.press("Show partitions");
        user.awaitRows(3);
        assertThat(user.rows()).allMatch(row -> row.contains("3 offline"));

        user.open(cluster.node(2), "/topics/orders/records");
        for (int partition = 0; partition < 3; partition++) {
            user.press("Produce record");
            user.fill("Partition", Integer.toString(partition));
            user.fill("Value", "without node 3, partition " + partition);
            user.press("Produce");
            user.seesRow("without node 3, partition " + partition);
        }

        user.open(cluster.node(1), "/");
        cluster.node(3).start();
        user.sees(".attention", "Nothing needs attention.");
    }

    private void resumesATailAfterItsOwnNodeRestarts(RowlockCluster cluster, KafkaData kafka) {
        user.open(cluster.node(1), "/topics/orders/records?live=true");
        user.sees(".status", "Live");
        cluster.node(1).kill();
        user.sees(".status", "Connecting");
        kafka.send(List.of(KafkaData.record("orders", 1, "key", "while node 1 was down")));
        cluster.node(1).start();
        user.seesRow("while node 1 was down");

        user.press("Overview");
        user.sees(".stats", "Nodes up 3 of 3");
        cluster.node(1).kill();
        user.sees("[role=alert]", "The node does not respond.");
        user.browser().screenshot("no-response");
        cluster.node(1).start();
        user.sees(".attention", "Nothing needs attention.");
    }
}
