package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.CommandResult;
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
import java.util.stream.Stream;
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

    /** Runs the commands of docs/deploy/add-a-service.md. */
    @Test
    void aSecuredClusterGainsTwoServicesWithoutARestart() throws Exception {
        Machine.needs("curl", "curl");
        try (Installation rowlock = new Installation(cluster, "rowlock");
                Installation prod = new Installation(cluster, "prod")) {
            ProductionSetup setup = new ProductionSetup(rowlock);
            AddServicePage page = new AddServicePage(cluster, rowlock, prod);
            List<String> nodes = nodeContainers(rowlock);
            assertThat(nodes).hasSize(3).allMatch(node -> node.endsWith(" restarts=0"));

            page.prepareNamespace();
            assertThat(page.steps()).hasSizeBetween(1, 4);
            page.add("warehouse");
            prod.awaitLog("deployment/warehouse", "Topic orders does not exist");
            page.add("shop");

            assertAnOrderIsShipped(prod);
            assertThat(rowlock.kubectl("logs", "--selector=app.kubernetes.io/component=node", "--tail=-1"))
                    .as("The builds' ACLs suffice, except to create a topic that a service only reads")
                    .doesNotContainPattern(
                            "event=denied principal=\"User:system:serviceaccount:prod:(shop|warehouse)(?!.*operation=CREATE)");
            assertAccountsWithoutRightsAreDenied(page, setup);
            assertThat(nodeContainers(rowlock)).isEqualTo(nodes);
            assertThat(rowlock.field("statefulset/rowlock", ".metadata.generation"))
                    .as("No rolling restart is pending")
                    .isEqualTo("1");
        }
    }

    private static List<String> nodeContainers(Installation rowlock) {
        String line = "{.metadata.uid} {.status.containerStatuses[0].containerID}"
                + " restarts={.status.containerStatuses[0].restartCount}";
        return rowlock.kubectl(
                        "get",
                        "pods",
                        "--selector=app.kubernetes.io/component=node",
                        "--output=jsonpath={range .items[*]}" + line + "{'\\n'}{end}")
                .lines()
                .toList();
    }

    private void assertAnOrderIsShipped(Installation prod) {
        prod.kubectl("expose", "deployment/shop", "--port=8081");
        String shop = "http://" + prod.field("service/shop", ".spec.clusterIP") + ":8081";
        awaitResponse(shop + "/shelf", "\"available\": 40");

        String order = cluster.run(curl("--data", "customer=Ada&item=bread&count=2", shop + "/orders"))
                .replaceFirst(".*\"id\":\"([^\"]+)\".*", "$1");
        awaitResponse(shop + "/orders", "\"state\":\"reserved\"");
        cluster.run(curl("--request", "POST", shop + "/orders/" + order + "/payment"));

        awaitResponse(shop + "/orders", "\"state\":\"shipped\"");
        awaitResponse(shop + "/shelf", "\"available\": 38");
        awaitResponse(shop + "/shelf", "\"sold\": 2");
    }

    private void awaitResponse(String url, String text) {
        Installation.await(
                url + " has " + text, () -> cluster.attempt(curl(url)).out().contains(text));
    }

    private static List<String> curl(String... arguments) {
        return Stream.concat(Stream.of("curl", "--fail", "--noproxy", "*", "--max-time", "60"), Stream.of(arguments))
                .toList();
    }

    private static void assertAccountsWithoutRightsAreDenied(AddServicePage page, ProductionSetup setup) {
        page.startPod("stranger");
        String file = " --namespace prod --yes < src/example/shop/target/rowlock.yaml";
        String attach = "database attach other jdbc:postgresql://db.prod.svc:5432/shop --username shop";

        assertDenied(page.rowlock("stranger", "consume orders --exit"));
        assertDenied(page.rowlock("stranger", "produce orders <<< forged"));
        assertDenied(page.rowlock("stranger", "apply -f - --owner order-system/shop" + file));
        assertDenied(page.rowlock("stranger", attach));
        // A team's member is no administrator.
        assertDenied(page.rowlock("pipeline", attach));
        assertDenied(page.rowlock("pipeline", "database detach shop --force --yes"));
        assertThat(setup.runAs("admin", "database list"))
                .contains("shop", "warehouse")
                .doesNotContain("other");
    }

    private static void assertDenied(CommandResult result) {
        assertThat(result.exitCode()).as(result::toString).isEqualTo(4);
        assertThat(result.err()).contains("AUTHORIZATION_FAILED");
        assertThat(result.out()).as("Standard output has no warning of the JVM").isEmpty();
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
