package io.rowlock.deployment;

import static io.rowlock.deployment.ChartTest.SECRET;
import static io.rowlock.deployment.ChartTest.helm;
import static io.rowlock.deployment.ChartTest.only;
import static io.rowlock.deployment.ChartTest.render;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1NetworkPolicyIngressRule;
import io.kubernetes.client.openapi.models.V1NetworkPolicySpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1Volume;
import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the chart leaves nothing open, and sends no password in clear text, unless the user has chosen that. */
class ChartSecurityTest {
    private static final String SECURED = "security: {enabled: true}\n";
    private static final String EXTERNAL = "external: {enabled: true, domain: example.com, podRanges: [10.0.0.0/16]}\n";
    private static final String PEER_PROTOCOL = "ROWLOCK_LISTENERS_PEER_PROTOCOL";
    private static final int OWNER_AND_GROUP_READ = 0b100_100_000;

    @BeforeAll
    static void needsHelm() {
        ChartTest.needsHelm();
    }

    private static Map<String, String> environment(String values) throws IOException {
        return PodEnvironment.of(render(values), 0, "", SECRET);
    }

    private static void assertRejected(CommandResult result, String... messages) {
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.err()).contains(messages);
    }

    @Test
    void theUserChoosesBetweenSecuredAndOpen() throws IOException {
        assertRejected(CommandResult.of(ChartTest.TEMPLATE, ""), "security.enabled=true", "security.enabled=false");
        assertThat(environment("security: {enabled: false}")).containsEntry("ROWLOCK_SECURITY_OPEN", "true");
        assertThat(environment(SECURED)).doesNotContainKey("ROWLOCK_SECURITY_OPEN");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | nodes: 3                                                        | PLAINTEXT
            true  | settings: {rowlock.listeners.client.protocol: SASL_PLAINTEXT}   | SASL_PLAINTEXT
            true  | settings: {rowlock.listeners.external.protocol: SASL_PLAINTEXT} | SASL_PLAINTEXT
            true  | env: [{name: ROWLOCK_LISTENERS_EXTERNAL_PROTOCOL, value: SSL}]  | SSL
            """)
    void loadBalancersNeedALoginAndTlsUnlessChosen(boolean secured, String more, String protocol) {
        String values = EXTERNAL + "security: {enabled: " + secured + "}\n" + more;

        assertRejected(helm(values), "the protocol " + protocol + ",", "external.allowInsecure=true");
        assertThat(helm(values, "--set=external.allowInsecure=true").out()).contains("type: LoadBalancer");
    }

    @Test
    void aClientCertificateIsALoginForLoadBalancers() {
        String values = SECURED + EXTERNAL + """
                settings:
                  rowlock.listeners.external.protocol: SSL
                  rowlock.listeners.external.client-auth: required
                """;
        assertThat(helm(values).out()).contains("type: LoadBalancer");
    }

    @Test
    void securedNodesEncryptTheirTrafficWithoutASecretUnlessThatIsDisabled() throws IOException {
        assertThat(helm(SECURED).expectSuccess().out()).doesNotContain(PEER_PROTOCOL, "peer-tls");
        assertThat(environment(SECURED + "peerTls: {mode: disabled}"))
                .containsEntry(PEER_PROTOCOL, "PLAINTEXT")
                .doesNotContainKey("ROWLOCK_LISTENERS_PEER_TLS_CONFIGURATION_NAME");
    }

    @Test
    void prometheusLogsInOverVerifiedHttps() throws IOException {
        Manifests manifests = render("""
                security: {enabled: true, tlsSecret: nodes}
                monitoring: {enabled: true, loginSecret: login}
                """);
        JsonElement endpoints = only(manifests, "monitoring.coreos.com/v1/ServiceMonitor")
                .getAsJsonObject("spec")
                .get("endpoints");

        assertThat(endpoints).isEqualTo(JsonParser.parseString("""
                [{port: https, scheme: https, path: "/q/metrics", interval: "15s",
                  tlsConfig: {serverName: rowlock, ca: {secret: {name: nodes, key: "ca.crt"}}},
                  basicAuth: {username: {name: login, key: username}, password: {name: login, key: password}}}]
                """));
        V1NetworkPolicyIngressRule rule = policy(manifests, "rowlock").getIngress().stream()
                .filter(each -> each.getFrom().toString().contains("monitoring"))
                .findFirst()
                .orElseThrow();
        assertThat(ports(rule)).containsExactly("http", "https");
    }

    @Test
    void securedMonitoringNeedsALoginOrPublicNames() {
        String values = SECURED + "monitoring: {enabled: true}\n";
        String publicNames = values + "settings: {rowlock.http.metrics-login: false}";

        assertRejected(helm(values), "monitoring.loginSecret", "rowlock.http.metrics-login=false");
        assertThat(helm(publicNames).out()).contains("scheme: https").doesNotContain("basicAuth");
    }

    @Test
    void prometheusSendsNoPasswordPastTlsThatTheChartDoesNotKnow() {
        String values = """
                monitoring: {enabled: true, loginSecret: login}
                settings: {rowlock.listeners.client.protocol: SASL_SSL}
                """;
        assertRejected(helm(values), "in clear text");
    }

    @Test
    void theBundledPostgresqlAdmitsOnlyNodesAndLabelledApplications() throws IOException {
        Manifests manifests = render("nodes: 3");
        V1NetworkPolicySpec policy = policy(manifests, "rowlock-db");
        V1NetworkPolicyIngressRule rule = policy.getIngress().get(0);
        Map<String, String> nodes = manifests.nodes().getSpec().getSelector().getMatchLabels();
        Map<String, String> label = Map.of("rowlock-db-clients", "allowed");

        assertThat(policy.getPodSelector().getMatchLabels())
                .isEqualTo(database(manifests).getMetadata().getLabels());
        assertThat(policy.getIngress()).hasSize(1);
        assertThat(ports(rule)).containsExactly("postgresql");
        assertThat(rule.getFrom()).hasSize(3);
        assertThat(rule.getFrom().get(0).getPodSelector().getMatchLabels()).isEqualTo(nodes);
        assertThat(rule.getFrom().get(1).getPodSelector().getMatchLabels()).isEqualTo(label);
        assertThat(rule.getFrom().get(2).getNamespaceSelector().getMatchLabels())
                .isEqualTo(label);
    }

    @Test
    void theBundledPostgresqlOfASecuredClusterHasTheTlsThatNodesRequire() throws IOException {
        V1PodSpec pod = database(render(SECURED)).getSpec();

        assertThat(pod.getContainers().get(0).getArgs()).contains("ssl=on", "ssl_key_file=/tls/tls.key");
        assertThat(pod.getVolumes().toString()).contains("rowlock-tls");
        assertThat(environment(SECURED).get("QUARKUS_DATASOURCE_JDBC_URL")).doesNotContain("ssl");
    }

    @Test
    void otherUsersCannotReadMountedKeysAndPasswords() throws IOException {
        Manifests manifests = render("""
                security: {enabled: true, serviceAccounts: {enabled: true}}
                peerTls: {mode: enabled}
                declarations: {enabled: true, users: {alice: {authentication: {type: scram-sha-512}}}}
                """);
        List<V1Volume> volumes = new ArrayList<>();
        for (V1StatefulSet set : manifests.all("apps/v1/StatefulSet", V1StatefulSet.class)) {
            volumes.addAll(set.getSpec().getTemplate().getSpec().getVolumes());
        }
        for (V1Job job : manifests.all("batch/v1/Job", V1Job.class)) {
            // A Job's other Secret has only the public certificate.
            job.getSpec().getTemplate().getSpec().getVolumes().stream()
                    .filter(volume -> volume.getProjected() != null)
                    .forEach(volumes::add);
        }

        assertThat(volumes)
                .filteredOn(volume -> volume.getEmptyDir() == null)
                .hasSize(6)
                .allSatisfy(volume -> assertThat(volume.toString()).contains("defaultMode: " + OWNER_AND_GROUP_READ));
    }

    private static V1PodTemplateSpec database(Manifests manifests) {
        return manifests.all("apps/v1/StatefulSet", V1StatefulSet.class).stream()
                .filter(set -> "rowlock-db".equals(set.getMetadata().getName()))
                .findFirst()
                .orElseThrow()
                .getSpec()
                .getTemplate();
    }

    private static V1NetworkPolicySpec policy(Manifests manifests, String name) {
        return manifests.all("networking.k8s.io/v1/NetworkPolicy", V1NetworkPolicy.class).stream()
                .filter(policy -> name.equals(policy.getMetadata().getName()))
                .findFirst()
                .orElseThrow()
                .getSpec();
    }

    private static List<String> ports(V1NetworkPolicyIngressRule rule) {
        return rule.getPorts().stream()
                .map(port -> port.getPort().getStrValue())
                .toList();
    }
}
