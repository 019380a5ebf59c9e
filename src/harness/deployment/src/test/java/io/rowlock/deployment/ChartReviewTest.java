package io.rowlock.deployment;

import static io.rowlock.deployment.ChartTest.SECRET;
import static io.rowlock.deployment.ChartTest.helm;
import static io.rowlock.deployment.ChartTest.render;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Ingress;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the values that a security review requires, and that the chart rejects a value that would have no effect. */
class ChartReviewTest {

    private static final String DIGEST = "sha256:" + "4f".repeat(32);
    private static final String POLICY = "networking.k8s.io/v1/NetworkPolicy";

    private static final String REVIEWED = """
            image: {repository: example.com/rowlock, digest: "%s", pullPolicy: Always}
            commonLabels: {team: logs, cost-center: "42"}
            podSecurityContext: {runAsUser: 2000000000, supplementalGroups: [7]}
            containerSecurityContext: {privileged: false}
            security: {enabled: true, serviceAccounts: {enabled: true}}
            http: {expose: true}
            ingress: {enabled: true, host: logs.example.com, tlsSecret: console, controllerNamespace: edge}
            declarations: {enabled: true}
            scaling: {admissionPolicy: true}
            monitoring: {enabled: true, loginSecret: prometheus}
            external: {enabled: true, domain: example.com, podRanges: [10.0.0.0/16]}
            networkPolicy:
              egress:
                enabled: true
                apiServerRanges: [192.0.2.1/32]
                rules: [{to: [{ipBlock: {cidr: 198.51.100.0/24}}], ports: [{port: 443}]}]
            """.formatted(DIGEST);

    @BeforeAll
    static void needsHelm() {
        ChartTest.needsHelm();
    }

    private static List<V1PodTemplateSpec> podsOfTheImage(Manifests manifests) {
        return Stream.concat(
                        Stream.of(manifests.nodes().getSpec().getTemplate()),
                        manifests.all("batch/v1/Job", V1Job.class).stream()
                                .map(job -> job.getSpec().getTemplate()))
                .toList();
    }

    @Test
    void theNodesAndTheJobsHaveTheImageAndTheSecurityContext() throws IOException {
        assertThat(podsOfTheImage(render(REVIEWED)))
                .hasSize(3)
                .map(V1PodTemplateSpec::getSpec)
                .allSatisfy(pod -> {
                    assertThat(pod.getContainers().get(0).getImage()).isEqualTo("example.com/rowlock@" + DIGEST);
                    assertThat(pod.getContainers().get(0).getImagePullPolicy()).isEqualTo("Always");
                    assertThat(pod.getContainers().get(0).getSecurityContext().getPrivileged())
                            .isFalse();
                    assertThat(pod.getContainers().get(0).getSecurityContext().getReadOnlyRootFilesystem())
                            .isTrue();
                    assertThat(pod.getSecurityContext().getRunAsUser()).isEqualTo(2_000_000_000L);
                    assertThat(pod.getSecurityContext().getSupplementalGroups()).containsExactly(7L);
                    assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
                });
    }

    @ParameterizedTest
    @CsvSource({"bundled", "cloudnative-pg"})
    void everyResourceAndPodHasTheCommonLabelsButNoSelector(String mode) throws IOException {
        Manifests manifests = render(REVIEWED + "postgresql: {mode: " + mode + "}");

        assertThat(manifests.documents()).allSatisfy(document -> {
            JsonObject labels = document.getAsJsonObject("metadata").getAsJsonObject("labels");
            assertThat(String.valueOf(labels)).contains("\"cost-center\":\"42\"");
        });
        assertThat(podsOfTheImage(manifests))
                .allSatisfy(pod -> assertThat(pod.getMetadata().getLabels()).containsEntry("team", "logs"));
        assertThat(manifests.all("apps/v1/StatefulSet", V1StatefulSet.class)).allSatisfy(set -> {
            assertThat(set.getSpec().getTemplate().getMetadata().getLabels()).containsEntry("team", "logs");
            assertThat(set.getSpec().getSelector().getMatchLabels()).doesNotContainKey("team");
        });
    }

    @Test
    void theIngressReachesTheNodesOverHttps() throws IOException {
        Manifests manifests = render(REVIEWED);
        V1Ingress ingress =
                manifests.all("networking.k8s.io/v1/Ingress", V1Ingress.class).get(0);

        assertThat(ingress.getSpec().getTls().get(0).getHosts()).containsExactly("logs.example.com");
        assertThat(ingress.getSpec()
                        .getRules()
                        .get(0)
                        .getHttp()
                        .getPaths()
                        .get(0)
                        .getBackend()
                        .getService()
                        .getPort()
                        .getName())
                .isEqualTo("https");
        assertThat(manifests.all(POLICY, V1NetworkPolicy.class).toString())
                .contains("kubernetes.io/metadata.name=edge");
        assertThat(helm(REVIEWED).out())
                .containsIgnoringWhitespaces("ROWLOCK_HTTP_ALLOWED_HOSTS value: logs.example.com");
    }

    @Test
    void theEgressPoliciesAllowOnlyWhatEachPodNeeds() throws IOException {
        Map<String, V1NetworkPolicy> policies = render(REVIEWED).all(POLICY, V1NetworkPolicy.class).stream()
                .filter(policy -> policy.getSpec().getPolicyTypes().contains("Egress"))
                .collect(Collectors.toMap(policy -> policy.getMetadata().getName(), policy -> policy));

        assertThat(policies).containsOnlyKeys("rowlock-egress", "rowlock-jobs-egress", "rowlock-db-egress");
        assertThat(policies.toString()).containsOnlyOnce("192.0.2.1/32").containsOnlyOnce("198.51.100.0/24");
        assertThat(policies)
                .hasEntrySatisfying(
                        "rowlock-egress",
                        policy -> assertThat(policy.getSpec().getEgress()).hasSize(5))
                .hasEntrySatisfying(
                        "rowlock-jobs-egress",
                        policy -> assertThat(policy.getSpec().getEgress()).hasSize(2))
                .hasEntrySatisfying(
                        "rowlock-db-egress",
                        policy -> assertThat(policy.getSpec().getEgress()).isEmpty());
    }

    @Test
    void aDatabaseMayHaveAHyphenInItsName() throws IOException {
        assertThat(PodEnvironment.of(render("settings: {rowlock.outbox.sources.stock-service.url: x}"), 0, "", SECRET))
                .containsEntry("ROWLOCK_OUTBOX_SOURCES_STOCK_SERVICE_URL", "x");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings: {log.retention.hours: -1}                                     | log.retention.hours would be ignored
            settings: {rowlock.outbox.sources.stock_service.url: x}                 | would name another database
            image: {digest: latest}                                                 | digest
            commonLabels: {app.kubernetes.io/name: other}                           | app.kubernetes.io/name
            ingress: {enabled: true, host: a}                                       | http.expose=true
            {ingress: {enabled: true, host: a, tlsSecret: b}, http: {expose: true}} | would lack a login or TLS
            networkPolicy: {enabled: false, egress: {enabled: true}}                | egress would be ignored
            {networkPolicy: {egress: {enabled: true}}, postgresql: {mode: existing}} | would block your PostgreSQL
            """)
    void rejects(String values, String message) {
        CommandResult result = helm(values);

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.err()).contains(message);
    }
}
