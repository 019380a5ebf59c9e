package io.rowlock.deployment;

import static io.rowlock.deployment.ChartTest.render;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Job;
import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's Jobs, which empty nodes before a scale-down and apply the declarations. */
class ChartJobsTest {
    private static final String DECLARATIONS = """
            security: {enabled: true}
            declarations:
              enabled: true
              topics: {orders: {partitions: 6, config: {retention.ms: 604800000}}}
              users:
                alice: {authentication: {type: scram-sha-512}}
                system:serviceaccount:shop:checkout: {}
              databases:
                stock-service:
                  url: jdbc:postgresql://db/stock
                  username: rowlock
                  password: {valueFrom: {secretKeyRef: {name: stock-db, key: rowlock}}}
              files:
                strimzi.yaml: |
                  kind: KafkaTopic
                  ---
                  kind: KafkaUser
                  spec: {authentication: {type: scram-sha-512, password: {valueFrom: {secretKeyRef: {name: shop, key: bob}}}}}
            """;

    @BeforeAll
    static void needsHelm() {
        ChartTest.needsHelm();
    }

    private static List<V1Job> jobs(Manifests manifests) {
        return manifests.all("batch/v1/Job", V1Job.class);
    }

    private static V1Job job(Manifests manifests, String component) {
        return jobs(manifests).stream()
                .filter(job -> job.getMetadata().getName().startsWith("rowlock-" + component))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, String> files(Manifests manifests) {
        return manifests.all("v1/ConfigMap", V1ConfigMap.class).stream()
                .filter(map -> map.getMetadata().getName().startsWith("rowlock-declarations-"))
                .findFirst()
                .orElseThrow()
                .getData();
    }

    @Test
    void helmAndArgoCdRunOneJobBeforeAndOneAfterAnUpgrade() throws IOException {
        Manifests manifests = render(DECLARATIONS + "scaling: {admissionPolicy: true}");

        assertThat(job(manifests, "scale").getMetadata().getAnnotations())
                .containsEntry("helm.sh/hook", "pre-upgrade,pre-rollback")
                .containsEntry("argocd.argoproj.io/hook", "PreSync");
        assertThat(job(manifests, "apply").getMetadata().getAnnotations())
                .containsEntry("helm.sh/hook", "post-install,post-upgrade,post-rollback")
                .containsEntry("argocd.argoproj.io/hook", "PostSync");
        assertThat(jobs(manifests))
                .as("No Service leads to their pods")
                .noneMatch(job ->
                        job.getSpec().getTemplate().getMetadata().getLabels().containsValue("node"));
        assertThat(jobs(render("scaling: {enabled: false}"))).isEmpty();
    }

    @Test
    void theJobGetsTheDeclarationsAndOnlyThePasswordsThatTheyName() throws IOException {
        Manifests manifests = render(DECLARATIONS);

        assertThat(files(manifests))
                .containsOnlyKeys("values-topics.yaml", "values-users.yaml", "values-databases.yaml", "strimzi.yaml");
        assertThat(files(manifests).get("values-databases.yaml")).contains("kind: Database", "name: stock-service");
        assertThat(files(manifests).get("values-topics.yaml"))
                .contains("kind: KafkaTopic", "name: orders", "retention.ms: 604800000");
        assertThat(job(manifests, "apply").getSpec().getTemplate().getSpec().getVolumes().stream()
                        .filter(volume -> volume.getName().equals("secrets"))
                        .flatMap(volume -> volume.getProjected().getSources().stream())
                        .flatMap(source -> source.getSecret().getItems().stream())
                        .map(item -> item.getPath()))
                .containsExactly("alice/password", "shop/bob", "stock-db/rowlock");
        assertThat(files(render("declarations: {enabled: true}")).values())
                .containsExactly("{apiVersion: v1, kind: List, items: []}");
    }

    @Test
    void aSchemaFileIsNotReadAsAResource() throws IOException {
        String values = """
                declarations:
                  enabled: true
                  files:
                    tags.avsc: '{"type": "array", "items": "string"}'
                    none.yaml: '{apiVersion: v1, kind: List, items: []}'
                """;
        assertThat(files(render(values))).containsOnlyKeys("tags.avsc", "none.yaml");
    }

    @Test
    void withoutHooksEachChangeGivesAJobANewName() throws IOException {
        String values = DECLARATIONS + "jobs: {hooks: false}\n";
        V1Job job = job(render(values), "apply");

        assertThat(job.getMetadata().getAnnotations()).isNullOrEmpty();
        assertThat(job(render(values), "apply")).isEqualTo(job);
        for (String changed : List.of(values.replace("partitions: 6", "partitions: 7"), values + "image: {tag: 2}")) {
            assertThat(job(render(changed), "apply").getMetadata().getName())
                    .isNotEqualTo(job.getMetadata().getName());
        }
    }

    /** Runs the Job's script with a command line that always fails, and a DNS lookup that has the given exit code. */
    @ParameterizedTest
    @CsvSource({
        "'', '', 2, 0, new installation",
        "rowlock-0, '', 2, 0, The upgrade continues",
        "rowlock-0, rowlock-3, 2, 3, cluster scale 3 --wait 4m",
        "rowlock-0, '', 0, 3, cluster scale 3 --wait 4m"
    })
    void aFailureStopsOnlyAnUpgradeThatRemovesANode(
            String installed, String firstRemoved, int lookup, int exitCode, String output) throws IOException {
        List<String> command = job(render("nodes: 3"), "scale")
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getCommand();
        String script = "unreachable() { echo \"$*\"; return 3; }; getent() { return " + lookup + "; }\n"
                + command.get(2).replace("/opt/rowlock/bin/start*", "unreachable");

        CommandResult result = CommandResult.of(
                List.of("env", "INSTALLED=" + installed, "FIRST_REMOVED=" + firstRemoved, "bash", "-c", script), "");

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.out()).contains(output);
    }
}
