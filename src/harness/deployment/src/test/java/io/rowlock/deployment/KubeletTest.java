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
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the chart and the overlays on a real kubelet, with CoreDNS caching, while stock clients produce and consume. No record may be
 * lost, and no operation may fail. The output has the slowest acknowledgement of each step.
 */
@Timeout(3_600)
@LongTier
class KubeletTest {
    /** The values from which the production overlay is rendered, and those of a user. */
    private static final String[] PRODUCTION = {
        "--values=" + ProjectLayout.root().resolve("kubernetes/overlays/production/values.yaml"),
        "--values=" + LocalKubernetes.SCRIPTS.resolve("declarations.yaml")
    };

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
    void theChartLosesNoRecordThroughRestartsAndFailures() throws IOException {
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

    @Test
    void theSecuredProductionChartScalesByOneValue() throws Exception {
        try (Installation rowlock = new Installation(cluster, "production")) {
            ProductionSetup setup = new ProductionSetup(rowlock);
            rowlock.createSecret("alice", Map.of("password", ProductionSetup.PASSWORD));
            rowlock.kubectl("create", "serviceaccount", "shop");
            rowlock.helm(3, PRODUCTION);
            assertDeclarationsAndLogins(rowlock, setup);

            try (LoadProcess load = new LoadProcess(cluster, rowlock, setup.tokenLogin("shop"))) {
                String firstPod = rowlock.field("pod/rowlock-0", ".metadata.uid");
                scale(rowlock, load, "scale from 3 to 5", 5);
                scale(rowlock, load, "scale from 5 to 3", 3);
                load.during("lost volume", () -> replaceVolume(rowlock));
                load.during("rejected scale-down", () -> assertScaleDownIsRejected(rowlock));
                load.during("secret rotation", () -> setup.runAs("admin", "cluster rotate-secret --yes"));
                scale(rowlock, load, "scale from 3 to 4, on a kept volume", 4);
                assertThat(rowlock.field("pod/rowlock-0", ".metadata.uid"))
                        .as("Scaling replaces no other pod")
                        .isEqualTo(firstPod);
                load.finish();
            }
        }
    }

    private static void assertDeclarationsAndLogins(Installation rowlock, ProductionSetup setup) throws IOException {
        assertThat(setup.produceFromPod("shop", setup.audience(), "orders")).startsWith("exit code 0");
        assertThat(setup.produceFromPod("default", setup.audience(), "orders")).startsWith("exit code 4");
        assertThat(setup.produceFromPod("shop", "another-service", "orders")).startsWith("exit code 4");
        assertThat(rowlock.kubectl("logs", "--selector=app.kubernetes.io/component=node", "--tail=-1"))
                .contains("event=denied principal=\"User:system:serviceaccount:production:default\"")
                .contains("the token's audience is not an expected one");
        assertThat(setup.runAs("alice", "consume orders --exit")).isEqualTo("hello");
        assertThat(setup.runAs("admin", "schema list --registry-url=https://rowlock:8443/registry"))
                .contains("orders-key");
    }

    private static void scale(Installation rowlock, LoadProcess load, String name, int nodes) throws IOException {
        ReplicaMoves moves = new ReplicaMoves(rowlock, nodes);
        load.during(name, () -> {
            rowlock.helm(nodes, PRODUCTION);
            moves.awaitIdle();
        });
        System.out.println(name + ": " + moves.describe());
    }

    private static void assertScaleDownIsRejected(Installation rowlock) {
        assertThat(rowlock.tryHelm(2, PRODUCTION).exitCode()).isNotZero();
        assertThat(rowlock.kubectl("logs", "job/rowlock-scale")).contains("Cannot scale to 2 nodes");
        assertThat(rowlock.tryKubectl("scale", "statefulset/rowlock", "--replicas=2")
                        .err())
                .contains("may still have replicas");
        assertThat(rowlock.tryKubectl("patch", "statefulset/rowlock", "--patch={\"spec\": {\"replicas\": 2}}")
                        .err())
                .contains("may still have replicas");
        assertThat(rowlock.field("statefulset/rowlock", ".spec.replicas")).isEqualTo("3");
        rowlock.kubectl("scale", "statefulset/rowlock", "--replicas=0", "--dry-run=server");
    }

    @Test
    void anUpgradeRepairsAnUnreachableClusterButDoesNotShrinkIt() {
        try (Installation rowlock = new Installation(cluster, "repair")) {
            rowlock.tryHelm(2, "--set=resources.requests.cpu=1000").expectSuccess();

            assertThat(rowlock.tryHelm(1).exitCode()).isNotZero();
            assertThat(rowlock.field("statefulset/rowlock", ".spec.replicas")).isEqualTo("2");

            rowlock.helm(2);
            assertThat(rowlock.kubectl("logs", "job/rowlock-scale")).contains("The upgrade continues");
        }
    }

    @Test
    void kubectlAppliesEachChangeOfTheDeclarations() throws IOException {
        try (Installation rowlock = new Installation(cluster, "kubectl")) {
            String values = "--set=jobs.hooks=false,declarations.enabled=true,postgresql.bundled.password=secret";
            String users = "SELECT count(*) > 0 FROM rowlock.v_users";
            rowlock.createSecret("alice", Map.of("password", "secret"));

            rowlock.applyRendered(1, values + ",declarations.users.alice.authentication.type=scram-sha-512");
            rowlock.kubectl("wait", "--for=condition=Complete", "jobs", "--all", "--timeout=8m");
            assertThat(rowlock.sql(users)).isEqualTo("t");

            rowlock.applyRendered(1, values);
            rowlock.kubectl("wait", "--for=condition=Complete", "jobs", "--all", "--timeout=8m");
            assertThat(rowlock.sql(users)).isEqualTo("f");
        }
    }

    /** As docs/changelog.md describes. */
    @Test
    void theReleasedProductionOverlayDropsItsPeerCertificateInTwoSteps() throws Exception {
        String overlay = "kubernetes/overlays/production";
        try (Installation rowlock = new Installation(cluster, "peer-tls")) {
            ProductionSetup setup = new ProductionSetup(rowlock);
            setup.createPeerSecret();
            rowlock.apply(manifestsOf(Release.FIFTH).resolve(overlay), 3);
            Path current = ProjectLayout.root().resolve(overlay);
            try (LoadProcess load = new LoadProcess(cluster, rowlock, setup.adminLogin())) {
                load.during("upgrade with the peer certificate", () -> rowlock.apply(current, 3, "peer-tls-secret"));
                load.during("keys of the nodes", () -> rowlock.apply(current, 3));
                load.finish();
            }
            assertThat(rowlock.field("statefulset/rowlock", ".spec.template")).doesNotContain("rowlock-peer-tls");
            assertThat(rowlock.sql("SELECT bool_and(ssl) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)"
                            + " WHERE client_addr IS NOT NULL AND client_addr <> '127.0.0.1'"))
                    .isEqualTo("t");
        }
    }

    private Path manifestsOf(Release released) {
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
        return release;
    }

    /** The user's overlay has 4 nodes, so one node has no Service of its own. */
    @Test
    void anOverlayAppliesOverThatOfThePreviousRelease() throws IOException {
        Release released = Release.newest();
        String overlay = "kubernetes/overlays/three-nodes";
        try (Installation rowlock = new Installation(cluster, "overlay-" + released)) {
            rowlock.createPostgresSecret("rowlock-db");
            // The released manifests run today's image, which is open only by choice.
            rowlock.apply(manifestsOf(released).resolve(overlay), 4, "plaintext");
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
