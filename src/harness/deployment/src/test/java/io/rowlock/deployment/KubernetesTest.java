package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import io.kubernetes.client.openapi.models.V1Probe;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServicePort;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.testkit.TestCertificate;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Validates the Kustomize overlays against Kubernetes' models, and starts a node with a pod's environment. */
class KubernetesTest {
    private static final Path OVERLAYS = ProjectLayout.root().resolve("kubernetes/overlays");

    @BeforeAll
    static void needsPrograms() {
        Machine.needs("kubectl", "kubernetes-client");
        Machine.needs("kcat", "kcat");
    }

    private static List<Path> overlays() throws IOException {
        try (Stream<Path> all = Files.list(OVERLAYS)) {
            return Stream.concat(all.sorted(), Stream.of(withExternalAccess())).toList();
        }
    }

    private static Path withExternalAccess() throws IOException {
        return productionWith("external");
    }

    private static Path productionWith(String... components) throws IOException {
        return overlayWith("production", components);
    }

    /** A user's overlay on top of one of the project's. */
    private static Path overlayWith(String base, String... components) throws IOException {
        String name = "overlay-" + base + "-" + String.join("-", components);
        Path own = Files.createDirectories(ProjectLayout.root().resolve("src/harness/deployment/target/" + name));
        Path directory = own.relativize(OVERLAYS.resolveSibling("components"));
        Files.writeString(own.resolve("kustomization.yaml"), """
                apiVersion: kustomize.config.k8s.io/v1beta1
                kind: Kustomization
                namespace: logs
                labels:
                  - pairs:
                      release: kube-prometheus-stack
                resources:
                  - %s
                components: %s
                """.formatted(
                        own.relativize(OVERLAYS.resolve(base)),
                        Stream.of(components).map(directory::resolve).toList()));
        return own;
    }

    @ParameterizedTest
    @MethodSource("overlays")
    void everyDocumentIsValid(Path overlay) throws IOException {
        Manifests manifests = Manifests.of(overlay);
        for (JsonObject document : manifests.documents()) {
            Manifests.check(document);
        }
        V1StatefulSet nodes = manifests.nodes();
        assertThat(nodes.getSpec().getTemplate().getSpec().getEnableServiceLinks())
                .isFalse();
        assertThat(manifests.services())
                .extracting(service -> service.getMetadata().getName())
                .contains("rowlock", nodes.getSpec().getServiceName());
        for (V1Service service : manifests.services()) {
            if (!service.getMetadata().getName().startsWith("rowlock-db")) {
                assertLeadsTo(nodes, service);
            }
        }
    }

    @Test
    void theOpenShiftComponentRemovesTheIds() throws IOException {
        V1PodSecurityContext context = Manifests.of(productionWith("openshift"))
                .nodes()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getSecurityContext();
        assertThat(context.getRunAsNonRoot()).isTrue();
        assertThat(Stream.of(context.getRunAsUser(), context.getRunAsGroup(), context.getFsGroup()))
                .containsOnlyNulls();
    }

    private static void assertLeadsTo(V1StatefulSet nodes, V1Service service) {
        Map<String, String> labels =
                new HashMap<>(nodes.getSpec().getTemplate().getMetadata().getLabels());
        String pod = service.getSpec().getSelector().get("statefulset.kubernetes.io/pod-name");
        if (pod != null) {
            labels.put("statefulset.kubernetes.io/pod-name", pod);
        }
        assertThat(labels).containsAllEntriesOf(service.getSpec().getSelector());
        Map<String, Integer> ports = new HashMap<>();
        for (V1ContainerPort port : Manifests.container(nodes).getPorts()) {
            ports.put(port.getName(), port.getContainerPort());
        }
        for (V1ServicePort port : service.getSpec().getPorts()) {
            assertThat(ports).containsEntry(port.getTargetPort().getStrValue(), port.getPort());
        }
    }

    /** Kubernetes rejects a change to these fields, so they must stay as they were released. */
    @ParameterizedTest
    @MethodSource("overlays")
    void immutableFieldsAreThoseOfTheRelease(Path overlay) {
        V1StatefulSetSpec spec = Manifests.of(overlay).nodes().getSpec();
        assertThat(spec.getServiceName()).isEqualTo("rowlock-nodes");
        assertThat(spec.getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(spec.getSelector().getMatchLabels())
                .isEqualTo(Map.of("app.kubernetes.io/name", "rowlock", "app.kubernetes.io/component", "node"));
        assertThat(spec.getVolumeClaimTemplates())
                .containsExactly(JSON.getGson().fromJson("""
                        {"metadata": {"name": "data"},
                         "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}}
                        """, V1PersistentVolumeClaim.class));
    }

    /** As docs/manage/monitoring.md describes. */
    @Test
    void anOverlaysLabelReachesAllResourcesForPrometheus() throws IOException {
        List<JsonObject> forPrometheus = Manifests.of(withExternalAccess()).documents().stream()
                .filter(document -> Manifests.kind(document).startsWith("monitoring.coreos.com/"))
                .toList();
        assertThat(forPrometheus)
                .hasSize(2)
                .allSatisfy(document -> assertThat(document.getAsJsonObject("metadata")
                                .getAsJsonObject("labels")
                                .get("release")
                                .getAsString())
                        .isEqualTo("kube-prometheus-stack"));
    }

    @Test
    void invalidDocumentsAreRejected() throws IOException {
        for (JsonObject document :
                Manifests.of(OVERLAYS.resolve("production-cloudnative-pg")).documents()) {
            JsonObject unknown = document.deepCopy();
            (unknown.has("spec") ? unknown.getAsJsonObject("spec") : unknown).addProperty("replicsa", "3");
            assertThatThrownBy(() -> Manifests.check(unknown))
                    .as(Manifests.kind(document))
                    .hasMessageContaining("replicsa");
        }
        JsonObject nodes = Manifests.of(OVERLAYS.resolve("single")).documents().stream()
                .filter(document -> Manifests.kind(document).endsWith("StatefulSet"))
                .findFirst()
                .orElseThrow();
        JsonObject wrong = nodes.deepCopy();
        wrong.getAsJsonObject("spec").addProperty("replicas", "three");
        assertThatThrownBy(() -> Manifests.check(wrong)).hasMessageContaining("three");
        JsonObject missing = nodes.deepCopy();
        missing.getAsJsonObject("spec").remove("selector");
        assertThatThrownBy(() -> Manifests.check(missing)).hasMessageContaining("selector");
    }

    @Test
    void thePlaintextComponentNeedsNoCertificateOrLogin() throws IOException {
        assertThat(Manifests.of(productionWith("plaintext")).nodes().toString())
                .doesNotContain("rowlock-admin", "rowlock-tls", "/tls", "SASL", "_TLS_", "peer-tls", "kubernetes-api");
    }

    @Test
    void productionLeavesTheEncryptionOfPeerTrafficToTheNodes() throws IOException {
        Manifests production = Manifests.of(OVERLAYS.resolve("production"));

        assertThat(production.nodes().toString()).doesNotContain("PEER_PROTOCOL", "peer-tls");
        assertThat(production.documents())
                .as("A Job would not know the replicas of a user's overlay")
                .noneMatch(document -> Manifests.kind(document).endsWith("Job"));
    }

    @ParameterizedTest
    @CsvSource({"peer-tls-secret, enabled", "peer-tls-prepared, prepared", "peer-tls-disabled, disabled"})
    void eachPeerTlsComponentMatchesAModeOfTheChart(String component, String mode) throws IOException {
        ChartTest.needsHelm();
        String values = Files.readString(OVERLAYS.resolve("production/values.yaml")) + "peerTls: {mode: " + mode + "}";
        Manifests chart = ChartTest.render(values);
        Manifests overlay = Manifests.of(productionWith(component));

        assertThat(variables(overlay)).isEqualTo(variables(chart));
        assertThat(Manifests.container(overlay.nodes()).getVolumeMounts())
                .hasSameElementsAs(Manifests.container(chart.nodes()).getVolumeMounts());
        assertThat(overlay.nodes().getSpec().getTemplate().getSpec().getVolumes())
                .hasSameElementsAs(
                        chart.nodes().getSpec().getTemplate().getSpec().getVolumes());
    }

    private static Map<String, String> variables(Manifests manifests) {
        return PodEnvironment.of(manifests, 0, "", ChartTest.SECRET);
    }

    @Test
    void prometheusLogsInOverHttpsUnlessSecurityIsOff() throws IOException {
        String kind = "monitoring.coreos.com/v1/ServiceMonitor";
        JsonObject secured = ChartTest.only(Manifests.of(OVERLAYS.resolve("production")), kind);
        JsonObject open = ChartTest.only(Manifests.of(productionWith("plaintext")), kind);

        assertThat(secured.toString()).contains("\"scheme\":\"https\"", "ca.crt", "rowlock-prometheus");
        assertThat(open.toString()).doesNotContain("https", "basicAuth");
    }

    @Test
    void anOverlayForTrialsOpensNoLoadBalancerByAccident() throws IOException {
        Map<String, String> environment = variables(Manifests.of(overlayWith("single", "external")));
        // The image sets this address. The node exits before it binds it.
        environment.put("ROWLOCK_LISTENERS_CLIENT_HOST", "0.0.0.0");
        try (ContainerNode pod = new ContainerNode(Machine.freshDirectory("kubernetes-open"), environment)) {
            pod.launch();
            assertThat(pod.awaitExit(Duration.ofMinutes(2))).as(pod::output).isEqualTo(2);
            assertThat(pod.output()).contains("rowlock.security.open");
        }
        assertThat(variables(Manifests.of(overlayWith("single", "plaintext", "external"))))
                .containsEntry("ROWLOCK_SECURITY_OPEN", "${PLAINTEXT_COMPONENT:false}")
                .containsEntry("PLAINTEXT_COMPONENT", "true");
    }

    @Test
    void aNodeAcceptsItsEnvironmentAndPassesItsProbes() throws Exception {
        runPod(Manifests.of(productionWith("external", "password-file")), "SASL_SSL");
    }

    @LongTier
    @Test
    void thePlaintextComponentOpensBothListeners() throws Exception {
        runPod(Manifests.of(productionWith("external", "plaintext")), "PLAINTEXT");
    }

    private static void runPod(Manifests manifests, String protocol) throws Exception {
        V1StatefulSet nodes = manifests.nodes();
        Path home = Machine.freshDirectory("kubernetes-pod");
        TestCertificate authority = TestCertificate.authority("CN=authority");
        writeCertificates(authority, home);
        try (PostgresServer postgres = PostgresServer.start(home.resolve("postgres"));
                ContainerNode pod = new ContainerNode(home.resolve("node"), environment(manifests, postgres, home))) {
            pod.launch();
            V1Container container = Manifests.container(nodes);
            for (V1Probe probe :
                    List.of(container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe())) {
                String path = probe.getHttpGet().getPath();
                Wait.await(path + " passes")
                        .atMost(Machine.PATIENCE)
                        .pollInterval(Machine.PAUSE)
                        .until(() -> !pod.isAlive() || Machine.isUp(pod.httpPort(), path));
                assertThat(pod.isAlive()).as(pod::output).isTrue();
            }
            // The node is ready before it logs that.
            Wait.await("it is node 0")
                    .atMost(Machine.PATIENCE)
                    .pollInterval(Machine.PAUSE)
                    .until(() -> pod.standardOutput().contains("Rowlock node 0"));
            pod.assertKnowsItsSettings();

            assertThat(metadata(pod.bootstrap(), protocol, postgres.access(), home))
                    .contains("broker 0 at " + externalNames(manifests).get("rowlock-0") + ":9094");
            assertThat(metadata(pod.internalBootstrap(), protocol, postgres.access(), home))
                    .contains("broker 0 at rowlock-0.logs.svc:");
            assertThat(rack(postgres.access())).isEqualTo("zone-a");
            if (protocol.equals("SASL_SSL")) {
                assertThat(scrape(pod.httpsPort(), authority, postgres.access()))
                        .contains("rowlock_metrics_names_hidden 0");
            }
        }
    }

    private static void writeCertificates(TestCertificate authority, Path home) throws Exception {
        TestCertificate node = authority.issue("CN=node");
        Files.writeString(home.resolve("ca.crt"), authority.certificatePem());
        Files.writeString(home.resolve("tls.crt"), node.certificatePem());
        Files.writeString(home.resolve("tls.key"), node.keyPem());
    }

    /** Reads the metrics as the ServiceMonitor does: over verified HTTPS, and with a password. */
    private static String scrape(int port, TestCertificate authority, PostgresAccess admin) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, authority.trustManagers().getTrustManagers(), null);
        byte[] login = (admin.user() + ":" + admin.password()).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/q/metrics"))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .timeout(Machine.PATIENCE)
                .build();
        HttpClient client = HttpClient.newBuilder().sslContext(tls).build();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    /** Returns the pod's variables, with {@code home} in place of the volumes that have the secrets. */
    private static Map<String, String> environment(Manifests manifests, PostgresServer postgres, Path home)
            throws IOException {
        Map<String, String> environment = PodEnvironment.of(manifests, 0, "zone-a", secrets(postgres));
        Files.writeString(home.resolve("password"), postgres.access().password());
        if (environment.containsKey("ROWLOCK_DATABASE_PASSWORD_FILE")) {
            environment.replace("QUARKUS_DATASOURCE_PASSWORD", "outdated");
        }
        Manifests.container(manifests.nodes()).getVolumeMounts().stream()
                .filter(mount -> mount.getName().matches(".*tls|postgresql-login"))
                .forEach(mount ->
                        environment.replaceAll((name, value) -> value.replace(mount.getMountPath() + "/", home + "/")));
        return environment;
    }

    /** All secrets of the test have the same values, so the administrator has PostgreSQL's credentials. */
    private static String metadata(String bootstrap, String protocol, PostgresAccess admin, Path home) {
        List<String> command = List.of(
                "kcat",
                "-L",
                "-m60",
                "-b" + bootstrap,
                "-Xsecurity.protocol=" + protocol,
                "-Xssl.ca.location=" + home.resolve("ca.crt"),
                "-Xsasl.mechanism=SCRAM-SHA-512",
                "-Xsasl.username=" + admin.user(),
                "-Xsasl.password=" + admin.password());
        return CommandResult.of(command, "").expectSuccess().out();
    }

    private static String rack(PostgresAccess postgres) throws SQLException {
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT rack FROM rowlock.v_leases")) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    /** The external DNS name of each pod. */
    private static Map<String, String> externalNames(Manifests manifests) {
        Map<String, String> names = new HashMap<>();
        for (V1Service service : manifests.services()) {
            String pod = service.getSpec().getSelector().get("statefulset.kubernetes.io/pod-name");
            if ("LoadBalancer".equals(service.getSpec().getType())) {
                names.put(pod, service.getMetadata().getAnnotations().get("external-dns.alpha.kubernetes.io/hostname"));
            }
        }
        return names;
    }

    private static Map<String, String> secrets(PostgresServer postgres) {
        return Map.of(
                "host", "127.0.0.1",
                "port", Integer.toString(postgres.port()),
                "dbname", "postgres",
                "username", postgres.access().user(),
                "password", postgres.access().password());
    }
}
