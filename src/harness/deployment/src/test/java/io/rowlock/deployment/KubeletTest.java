package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the chart and the overlays on a real kubelet, with CoreDNS caching, while stock clients produce and consume. No record may be
 * lost, and no operation may fail. The output has the slowest acknowledgement of each step.
 */
@Timeout(3_600)
@LongTier
class KubeletTest {
    private static @Nullable LocalKubernetes started;

    private final LocalKubernetes cluster = Objects.requireNonNull(started);

    @BeforeAll
    static void startKubernetes() throws Exception {
        LocalKubernetes.assumeAvailable();
        started = LocalKubernetes.start();
    }

    @AfterAll
    static void stopKubernetes() throws Exception {
        if (started != null) {
            started.close();
        }
    }

    @Test
    void theChartLosesNoRecordThroughRestartsFailuresAndScaling() throws IOException {
        try (Installation rowlock = new Installation(cluster, "chart")) {
            rowlock.helm(3);
            try (LoadProcess load = new LoadProcess(cluster, rowlock)) {
                load.during("rolling restart", () -> restartAndExpectExitCodeZero(rowlock, 3));
                load.during("rolling restart while a node is down", () -> restartWhileANodeIsDown(rowlock));
                load.during("kill -9", () -> rowlock.replace("rowlock-0", () -> rowlock.kill("rowlock-0")));
                load.during("lost volume", () -> replaceVolume(rowlock));
                load.during(
                        "PostgreSQL restart",
                        () -> rowlock.replace("rowlock-db-0", () -> rowlock.kubectl("delete", "pod/rowlock-db-0")));

                String firstPod = rowlock.field("pod/rowlock-0", ".metadata.uid");
                load.during("scale from 3 to 4", () -> scaleOut(rowlock));
                load.during("scale from 4 to 3", () -> scaleIn(rowlock));
                assertThat(rowlock.field("pod/rowlock-0", ".metadata.uid"))
                        .as("Scaling replaces no other pod")
                        .isEqualTo(firstPod);
                load.finish();
            }
        }
    }

    private static void restartAndExpectExitCodeZero(Installation rowlock, int nodes) {
        try (RunningCommand watch = rowlock.watchExitCodes()) {
            Wait.until("the watch lists the pods", () -> watch.outLines().size() >= nodes);
            rowlock.kubectl("rollout", "restart", "statefulset/rowlock");
            rowlock.awaitRollout();
            assertThat(watch.outLines().stream()
                            .filter(line -> !line.endsWith(":"))
                            .distinct())
                    .hasSize(nodes)
                    .allMatch(line -> line.endsWith(":0"));
        }
    }

    /** The update begins with node 2 although node 0 cannot be scheduled. Node 2 must keep serving until node 0 is back. */
    private static void restartWhileANodeIsDown(Installation rowlock) {
        rowlock.kubectl("cordon", "machine");
        try {
            rowlock.kubectl("delete", "pod/rowlock-0");
            rowlock.kubectl("rollout", "restart", "statefulset/rowlock");
            rowlock.awaitLog("rowlock-2", "Controlled shutdown waits");
        } finally {
            rowlock.kubectl("uncordon", "machine");
        }
        rowlock.awaitRollout();
    }

    private static void replaceVolume(Installation rowlock) {
        String claim = "pvc/data-rowlock-1";
        String volume = rowlock.field(claim, ".spec.volumeName");
        rowlock.replace("rowlock-1", () -> rowlock.kubectl("delete", claim, "pod/rowlock-1"));
        rowlock.awaitFullIsr();
        assertThat(rowlock.field(claim, ".spec.volumeName")).isNotEmpty().isNotEqualTo(volume);
    }

    private static void scaleOut(Installation rowlock) throws IOException {
        rowlock.helm(4);
        rowlock.reassign(rowlock.proposePlan(LoadProcess.TOPIC, "0,1,2,3"));
        assertThat(replicasOfNode3(rowlock)).isPositive();
    }

    private static void scaleIn(Installation rowlock) throws IOException {
        rowlock.reassign(rowlock.sql("SELECT rowlock.drain_plan(3)"));
        assertThat(replicasOfNode3(rowlock)).isZero();
        rowlock.helm(3);
        rowlock.kubectl("delete", "pvc/data-rowlock-3");
    }

    private static int replicasOfNode3(Installation rowlock) {
        return Integer.parseInt(rowlock.sql("SELECT replicas FROM rowlock.v_leaders WHERE node_id = 3"));
    }

    /** The user's overlay has 4 nodes, so one node has no Service of its own. */
    @ParameterizedTest
    @EnumSource(Release.class)
    void anOverlayAppliesOverThatOfTheRelease(Release released) throws IOException {
        Path release = Machine.freshDirectory("released-manifests-" + released);
        cluster.run(List.of(
                "bash",
                "-euo",
                "pipefail",
                "-c",
                "git -C \"$1\" archive \"$2\" kubernetes | tar -x -C \"$3\"",
                "extract",
                ProjectLayout.root().toString(),
                released.commit(),
                release.toString()));
        String overlay = "kubernetes/overlays/three-nodes";
        try (Installation rowlock = new Installation(cluster, "overlay-" + released)) {
            rowlock.kubectl(
                    "create",
                    "secret",
                    "generic",
                    "rowlock-db-app",
                    "--from-literal=host=rowlock-db",
                    "--from-literal=port=5432",
                    "--from-literal=dbname=rowlock",
                    "--from-literal=username=rowlock",
                    "--from-literal=password=secret");
            rowlock.apply(release.resolve(overlay), 4);
            String volumes = rowlock.field("pvc", ".items[*].spec.volumeName");
            try (LoadProcess load = new LoadProcess(cluster, rowlock)) {
                load.during(
                        "overlay over that of the release",
                        () -> rowlock.apply(ProjectLayout.root().resolve(overlay), 4));
                load.finish();
            }
            assertThat(rowlock.field("pvc", ".items[*].spec.volumeName")).isEqualTo(volumes);
        }
    }

    @Test
    void aSingleNodeRetainsItsRecordsThroughARestart() throws IOException {
        try (Installation rowlock = new Installation(cluster, "single")) {
            rowlock.apply(ProjectLayout.root().resolve("kubernetes/overlays/single"), 1);
            try (LoadProcess load = new LoadProcess(cluster, rowlock)) {
                load.during("restart of a single node", () -> restartAndExpectExitCodeZero(rowlock, 1));
                load.finish();
            }
        }
    }
}
