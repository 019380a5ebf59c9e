package io.rowlock.systemtest.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Cluster;
import io.rowlock.systemtest.PemFiles;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.systemtest.release.ReleasedNode;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Captures the traffic between nodes that have no setting for it, but TLS for their clients. */
@Timeout(1800)
class EncryptedPeersTest {

    @TempDir
    Path files;

    @BeforeEach
    void needsRowlock() {
        assumeTrue(Target.current() == Target.ROWLOCK);
    }

    /** Release 1.2.0 is the control: the same capture finds its records and names. */
    @Test
    @SafetyTier
    void aSecuredClusterIsUpgradedUnderLoadAndEndsEncrypted() throws Exception {
        Path released = ReleasedNode.jar(Release.FIFTH);
        try (CapturedCluster cluster = new CapturedCluster("encrypted-upgrade")) {
            cluster.processes().nodes().forEach(node -> node.useJar(released));
            cluster.start();
            cluster.useFeatures();
            assertThat(cluster.leaks())
                    .contains(
                            CapturedCluster.RECORD,
                            CapturedCluster.HTTP_RECORD,
                            CapturedCluster.TOPIC,
                            CapturedCluster.GROUP,
                            CapturedCluster.TRANSACTION,
                            CapturedCluster.USER);

            try (Workload load = cluster.load()) {
                cluster.roll(load, node -> node.useJar(ProjectLayout.nodeJar()));
            }

            cluster.restartCapture();
            cluster.useFeatures();
            assertThat(cluster.leaks()).isEmpty();
        }
    }

    /** Node 2 has the TLS engine of a native executable. */
    @Test
    @LongTier
    void aNewClusterStaysEncryptedThroughARotationAnOutageAndARestore() throws Exception {
        try (CapturedCluster cluster = new CapturedCluster("encrypted-peers")) {
            RowlockCluster processes = cluster.processes();
            processes.node(2).set("rowlock.listeners.peer.tls-engine", "jdk");
            cluster.start();
            cluster.useFeatures();
            PostgresServer postgres = processes.postgres();

            postgres.stop();
            postgres.copyTo(files.resolve("backup"));
            cluster.disconnectNodes();
            for (int partition = 0; partition < Cluster.NODES; partition++) {
                Clients.done(cluster.login().send(CapturedCluster.LOAD_TOPIC, partition, new byte[900_000]));
            }
            postgres.startAgain();

            rotateSecret(cluster);
            cluster.useFeatures();
            List<String> history = history(processes);
            postgres.stop();
            postgres.putBack(files.resolve("backup"));
            postgres.startAgain();
            Wait.await("a node detects the restore")
                    .pollInterval(Cluster.QUERY_INTERVAL)
                    .until(() -> !history(processes).equals(history));
            cluster.disconnectNodes();
            cluster.useFeatures();

            assertThat(cluster.leaks()).isEmpty();
        }
    }

    @Test
    @LongTier
    void aClusterGivesUpItsPeerCertificatesAfterTheUpgradeAndIsNeverUnencrypted() throws Exception {
        Path released = ReleasedNode.jar(Release.FIFTH);
        Map<String, String> tls = new HashMap<>(PemFiles.peerSettings(files));
        tls.remove("rowlock.listeners.peer.client-auth");
        try (CapturedCluster cluster = new CapturedCluster("peer-certificates")) {
            for (RowlockProcess node : cluster.processes().nodes()) {
                node.useJar(released);
                tls.forEach(node::set);
            }
            cluster.start();
            try (Workload load = cluster.load()) {
                RowlockProcess first = cluster.processes().node(1);
                cluster.roll(load, node -> {
                    node.useJar(ProjectLayout.nodeJar());
                    if (node.equals(first)) {
                        tls.keySet().forEach(node::unset);
                        node.launch();
                        assertThat(node.awaitExit(Clients.PATIENCE))
                                .as(node::output)
                                .isEqualTo(2);
                        assertThat(node.standardError()).contains("keep rowlock.listeners.peer.protocol=SSL");
                        tls.forEach(node::set);
                    }
                });
                cluster.roll(load, node -> tls.keySet().forEach(node::unset));
            }
            cluster.useFeatures();

            assertThat(cluster.leaks()).isEmpty();
        }
    }

    private void rotateSecret(CapturedCluster cluster) throws Exception {
        Path settings = Files.writeString(
                files.resolve("admin.properties"),
                cluster.login().java().entrySet().stream().map(Object::toString).collect(Collectors.joining("\n")));
        TestServers.commandLine("rotate-encrypted")
                .run(
                        "cluster",
                        "rotate-secret",
                        "--yes",
                        "--timeout=2m",
                        "--command-config",
                        settings.toString(),
                        "-b",
                        cluster.login().bootstrap())
                .expectSuccess();
    }

    private static List<String> history(RowlockCluster processes) {
        return Cluster.queryText(processes, "SELECT history_id FROM rowlock.cluster");
    }
}
