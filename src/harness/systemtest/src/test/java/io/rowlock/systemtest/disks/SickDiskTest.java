package io.rowlock.systemtest.disks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.ClusterWork;
import io.rowlock.systemtest.process.SickDisk;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Producers and a group continue while the disk of one node is slow or hangs, and the node returns by itself. */
@SafetyTier
class SickDiskTest {
    private static final List<List<Integer>> REPLICAS = List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2));
    private static final String RETURNED = "Node 1 has passed its probation";
    private static final String OUTSIDE_ISRS = "left the ISR, because it is demoted: ";

    @RegisterExtension
    static final Cluster cluster = Cluster.direct("sick-disk").withSickDiskAt(1);

    @Test
    void slowSyncs() {
        long returns = logged(RETURNED);
        whileSick(Duration.ofMillis(800), Duration.ZERO, topic -> {
            awaitLog(OUTSIDE_ISRS + topic, 0);
            assertThat(TestServers.commandLine("doctor")
                            .run("doctor", "-b", cluster.node(2).bootstrap())
                            .out())
                    .contains("Node 1 is demoted, because its disk", "Node 1 is missing, because it is demoted");
        });
        awaitLog(RETURNED, returns);
    }

    @Test
    void hungSyncs() {
        whileSick(SickDisk.HANG, Duration.ZERO, topic -> cluster.awaitDeposed(1));
    }

    @Test
    @LongTier
    void hungWrites() {
        whileSick(SickDisk.HANG, SickDisk.HANG, topic -> {
            cluster.awaitDeposed(1);
            Wait.until(
                    "node 1 rejects clients", () -> cluster.node(1).output().contains("Rejecting client connections"));
        });
    }

    @Test
    @LongTier
    void hungSyncsOnANodeWithAnOnlyReplica() {
        String single = Clients.topic(cluster, "single", List.of(List.of(1)), Map.of());
        whileSick(SickDisk.HANG, Duration.ZERO, topic -> awaitLog(OUTSIDE_ISRS + topic, 0));
        delete(single);
    }

    private static void awaitLog(String text, long before) {
        Wait.await("node 2 logs '" + text + "'")
                .pollInterval(Cluster.QUERY_INTERVAL)
                .until(() -> logged(text) > before);
    }

    private static long logged(String text) {
        return (cluster.node(2).standardOutput() + cluster.node(2).standardError())
                .lines()
                .filter(line -> line.contains(text))
                .count();
    }

    private static void whileSick(Duration sync, Duration write, Consumer<String> awaitDemotion) {
        assumeTrue(SickDisk.isSupported());
        SickDisk disk = cluster.sickDisks().get(0);
        cluster.awaitSpread();
        String topic = Clients.topic(cluster, "sick", REPLICAS, Map.of("min.insync.replicas", "2"));
        try (ClusterWork work = new ClusterWork(cluster, topic, REPLICAS.size(), cluster.groupOf(1), 1, true)) {
            work.mark();
            disk.delay(sync, write);
            try {
                awaitDemotion.accept(topic);
                System.out.println("syncs delayed by " + sync + ", writes by " + write + ": " + work.recovery());
            } finally {
                disk.heal();
            }
            cluster.awaitNoDemotion();
            cluster.awaitInSync(topic);
            work.finish();
        }
        delete(topic);
    }

    private static void delete(String topic) {
        try (Admin admin = Clients.admin(cluster)) {
            Clients.done(admin.deleteTopics(List.of(topic)).all());
        }
    }
}
