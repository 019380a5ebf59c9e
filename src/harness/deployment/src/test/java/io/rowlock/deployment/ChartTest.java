package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the Helm chart, and checks that the overlays were rendered from its current version. */
class ChartTest {
    private static final Path KUBERNETES = ProjectLayout.root().resolve("kubernetes");
    private static final String CHART = KUBERNETES.resolve("chart").toString();
    static final List<String> TEMPLATE = List.of("helm", "template", "rowlock", CHART, "--kube-version=1.30.0");
    static final Path OPEN = LocalKubernetes.SCRIPTS.resolve("open.yaml");
    static final Map<String, String> SECRET =
            Map.of("host", "db", "port", "5432", "dbname", "logs", "username", "user", "password", "secret");

    @BeforeAll
    static void needsHelm() {
        Machine.needsInstalledBy("helm", "micromamba create -p DIRECTORY -c conda-forge kubernetes-helm");
    }

    /** Renders the chart, with security off unless the values turn it on. */
    static CommandResult helm(String values, String... options) {
        List<String> command = new ArrayList<>(TEMPLATE);
        command.addAll(List.of("--values=" + OPEN, "--values=-"));
        command.addAll(List.of(options));
        return CommandResult.of(command, values);
    }

    static Manifests render(String values, String... options) throws IOException {
        Manifests manifests =
                Manifests.parse(helm(values, options).expectSuccess().out());
        for (JsonObject document : manifests.documents()) {
            Manifests.check(document);
        }
        return manifests;
    }

    @Test
    void theRenderedFilesAreCurrent(@TempDir Path rendered) throws IOException {
        CommandResult.of(List.of(KUBERNETES.resolve("render").toString(), rendered.toString()), "")
                .expectSuccess();
        try (Stream<Path> files = Files.walk(rendered)) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(KUBERNETES.resolve(rendered.relativize(file)))
                            .as("Run kubernetes/render")
                            .hasSameTextualContentAs(file));
        }
    }

    @Test
    void theJournalCanHaveItsOwnVolume() throws IOException {
        String values = "journalStorage: {size: 2Gi, className: fast}";
        assertThat(render(values).documents()).isNotEmpty();
        assertThat(helm(values).expectSuccess().out())
                .containsIgnoringWhitespaces("- name: ROWLOCK_LOG_JOURNAL_DIR value: /journal")
                .containsIgnoringWhitespaces("- name: journal mountPath: /journal")
                .containsIgnoringWhitespaces("name: journal spec: accessModes: - ReadWriteOnce storageClassName: fast");
    }

    @Test
    void theNodesCanHaveAServiceAccount() throws IOException {
        Manifests manifests = render("""
                postgresql: {mode: embedded}
                nodes: 1
                serviceAccountName: backups
                """);

        assertThat(manifests.nodes().getSpec().getTemplate().getSpec().getServiceAccountName())
                .isEqualTo("backups");
    }

    @Test
    void theBucketsKeysComeFromASecret() throws IOException {
        Manifests manifests = render("""
                postgresql: {mode: embedded}
                nodes: 1
                objectStorage:
                  url: s3://logs/production
                  endpoint: https://s3.example.com
                  region: eu-west-1
                  secret: bucket-keys
                  backupInterval: 1m
                  backupRetention: 7d
                """);

        assertThat(PodEnvironment.of(manifests, 0, "", Map.of("access-key", "id", "secret-key", "hidden")))
                .containsEntry("ROWLOCK_OBJECT_STORAGE_URL", "s3://logs/production")
                .containsEntry("ROWLOCK_OBJECT_STORAGE_ENDPOINT", "https://s3.example.com")
                .containsEntry("ROWLOCK_OBJECT_STORAGE_REGION", "eu-west-1")
                .containsEntry("ROWLOCK_OBJECT_STORAGE_ACCESS_KEY", "id")
                .containsEntry("ROWLOCK_OBJECT_STORAGE_SECRET_KEY", "hidden")
                .containsEntry("ROWLOCK_OBJECT_STORAGE_BACKUP_INTERVAL", "1m")
                .containsEntry("ROWLOCK_OBJECT_STORAGE_BACKUP_RETENTION", "7d");
        assertThat(Manifests.container(manifests.nodes()).getEnv())
                .filteredOn(variable -> variable.getName().endsWith("_KEY"))
                .extracting(
                        variable -> variable.getValueFrom().getSecretKeyRef().getName())
                .containsExactly("bucket-keys", "bucket-keys");
    }

    @Test
    void eachNodeHasServicesThatDoNotWaitForReadiness() throws IOException {
        Manifests manifests = render("""
                nodes: 5
                security: {enabled: true}
                external: {enabled: true, domain: example.com, podRanges: [10.244.0.0/16]}
                """);
        for (int id = 0; id < 5; id++) {
            String pod = "rowlock-" + id;
            assertThat(manifests.services())
                    .filteredOn(service -> service.getSpec().getSelector().containsValue(pod))
                    .allMatch(service -> service.getSpec().getPublishNotReadyAddresses())
                    .extracting(service -> service.getMetadata().getName())
                    .containsExactlyInAnyOrder(pod, pod + "-external");
        }
    }

    @Test
    void scalingLeavesThePodTemplateUnchanged() throws IOException {
        assertThat(render("nodes: 4").nodes().getSpec().getTemplate())
                .isEqualTo(render("nodes: 3").nodes().getSpec().getTemplate());
    }

    @Test
    void theExternalPortIsClosedToPods() throws IOException {
        Manifests manifests = render("""
                security: {enabled: true}
                external: {enabled: true, domain: example.com, podRanges: [10.244.0.0/16, 'fd00::/56']}
                """);
        assertThat(manifests.all("networking.k8s.io/v1/NetworkPolicy", V1NetworkPolicy.class).stream()
                        .flatMap(policy -> policy.getSpec().getIngress().stream())
                        .filter(rule ->
                                rule.getPorts().get(0).getPort().getStrValue().equals("external"))
                        .flatMap(rule -> rule.getFrom().stream())
                        .map(peer -> peer.getIpBlock().getCidr() + " except "
                                + peer.getIpBlock().getExcept()))
                .containsExactlyInAnyOrder("0.0.0.0/0 except [10.244.0.0/16]", "::/0 except [fd00::/56]");
    }

    @Test
    void valuesReachThePod() throws IOException {
        Manifests manifests = render("""
                image: {repository: example.com/rowlock, tag: 20260101, pullSecrets: [registry]}
                settings:
                  rowlock.broker.log.retention.ms: 604800000
                  rowlock.broker.auto.create.topics.enable: false
                  rowlock.broker.min.insync.replicas: 3
                env: [{name: JDK_JAVA_OPTIONS, value: -Xmx300m}]
                volumes: [{name: ca, secret: {secretName: ca}}]
                volumeMounts: [{name: ca, mountPath: /etc/ca}]
                nodeSelector: {disk: fast}
                tolerations: [{key: logs, operator: Exists}]
                priorityClassName: high
                podLabels: {team: data}
                podAnnotations: {owner: data}
                storage: {className: ssd}
                postgresql: {mode: cloudnative-pg, parameters: sslmode=require&tcpKeepAlive=true}
                monitoring: {enabled: true, labels: {release: prometheus}}
                """);
        assertThat(PodEnvironment.of(manifests, 0, "", SECRET))
                .containsEntry("ROWLOCK_BROKER_LOG_RETENTION_MS", "604800000")
                .containsEntry("ROWLOCK_BROKER_AUTO_CREATE_TOPICS_ENABLE", "false")
                .containsEntry("ROWLOCK_BROKER_MIN_INSYNC_REPLICAS", "3")
                .doesNotContainKey("ROWLOCK_BROKER_DEFAULT_REPLICATION_FACTOR")
                .containsEntry("JDK_JAVA_OPTIONS", "-Xmx300m")
                .containsEntry(
                        "QUARKUS_DATASOURCE_JDBC_URL",
                        "jdbc:postgresql://db:5432/logs?sslmode=require&tcpKeepAlive=true");
        V1PodSpec pod = manifests.nodes().getSpec().getTemplate().getSpec();
        assertThat(pod.getContainers().get(0).getImage()).isEqualTo("example.com/rowlock:20260101");
        assertThat(pod.getNodeSelector()).containsEntry("disk", "fast");
        assertThat(pod.getTolerations()).hasSize(1);
        assertThat(pod.getPriorityClassName()).isEqualTo("high");
        assertThat(manifests.documents())
                .extracting(Manifests::kind)
                .contains("postgresql.cnpg.io/v1/Cluster", "monitoring.coreos.com/v1/PrometheusRule")
                .doesNotContain("v1/Secret");
    }

    static JsonObject only(Manifests manifests, String kind) {
        List<JsonObject> found = manifests.documents().stream()
                .filter(document -> Manifests.kind(document).equals(kind))
                .toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    private static JsonObject cloudNativePg(String spec) throws IOException {
        return only(
                        render("postgresql: {mode: cloudnative-pg, cloudNativePg: " + spec + "}"),
                        "postgresql.cnpg.io/v1/Cluster")
                .getAsJsonObject("spec");
    }

    @ParameterizedTest
    @ValueSource(strings = {"recovery", "pg_basebackup"})
    void anotherBootstrapMethodReplacesInitdb(String method) throws IOException {
        assertThat(cloudNativePg("{bootstrap: {" + method + ": {source: old, owner: logs}}}")
                        .get("bootstrap"))
                .isEqualTo(JsonParser.parseString("{" + method + ": {source: old, database: rowlock, owner: logs}}"));
    }

    @ParameterizedTest
    @CsvSource({"instances: 1, false", "instances: 2, true", "maxSyncReplicas: 1, false"})
    void cloudNativePgHasASynchronousStandbyWhereItAcceptsOne(String field, boolean synchronous) throws IOException {
        JsonObject spec = cloudNativePg("{" + field + "}");
        assertThat(spec.getAsJsonObject("postgresql").has("synchronous")).isEqualTo(synchronous);
        assertThat(spec.get("smartShutdownTimeout").getAsInt()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"number: 1, true", "failoverQuorum: false, false", "standbyNamesPre: [external], false"})
    void cloudNativePgHasAFailoverQuorumWhereItAcceptsOne(String field, boolean quorum) throws IOException {
        JsonObject spec = cloudNativePg("{postgresql: {synchronous: {" + field + "}}}");
        assertThat(spec.getAsJsonObject("postgresql")
                        .getAsJsonObject("synchronous")
                        .has("failoverQuorum"))
                .isEqualTo(quorum);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "postgresql: {mode: existing}; true",
                "postgresql: {mountPassword: false}; false",
                "postgresql: {parameters: password=own}; false",
                "settings: {quarkus.datasource.password: own}; false",
                "env: [{name: QUARKUS_DATASOURCE_PASSWORD, value: own}]; false"
            })
    void theMountedPasswordDoesNotOverrideOneInTheValues(String values, boolean mounted) throws IOException {
        assertThat(render(values).nodes().toString().contains("postgresql-login"))
                .isEqualTo(mounted);
    }

    @ParameterizedTest
    @CsvSource({
        "auto, apps/v1, true",
        "auto, security.openshift.io/v1, false",
        "false, apps/v1, false",
        "true, security.openshift.io/v1, true"
    })
    void openShiftAssignsTheIds(String fixedIds, String api, boolean fixed) throws IOException {
        assertThat(render("fixedIds: " + fixedIds, "--api-versions=" + api)
                        .all("apps/v1/StatefulSet", V1StatefulSet.class))
                .hasSize(2)
                .map(set -> set.getSpec().getTemplate().getSpec().getSecurityContext())
                .allSatisfy(context -> {
                    assertThat(context.getRunAsNonRoot()).isTrue();
                    assertThat(Stream.of(context.getRunAsUser(), context.getRunAsGroup(), context.getFsGroup()))
                            .allMatch(id -> (id != null) == fixed);
                });
    }

    @Test
    void aLaterRenderingCannotChangeThePassword() throws IOException {
        String values = "postgresql: {bundled: {password: chosen}}";
        JsonObject secret = only(render(values), "v1/Secret");
        assertThat(secret).isEqualTo(only(render(values), "v1/Secret"));
        assertThat(secret.getAsJsonObject("data").get("password").getAsString())
                .asBase64Decoded()
                .asString()
                .isEqualTo("chosen");
        assertThat(only(render("nodes: 3"), "v1/Secret").get("immutable").getAsBoolean())
                .isTrue();
    }

    @Test
    void httpIsExposedOnRequestAndOverTlsIfSecured() throws IOException {
        assertThat(bootstrapPorts(render("nodes: 3"))).containsExactly(9092);
        assertThat(PodEnvironment.of(render("http: {enabled: false}"), 0, "", SECRET))
                .containsEntry("ROWLOCK_HTTP_ENABLED", "false")
                .doesNotContainKey("ROWLOCK_HTTP_ALLOW_REMOTE");

        Manifests open = render("http: {expose: true, hosts: [logs.example.com]}");
        assertThat(bootstrapPorts(open)).containsExactly(9092, 8080);
        assertThat(PodEnvironment.of(open, 0, "", SECRET))
                .containsEntry("ROWLOCK_HTTP_ALLOW_REMOTE", "true")
                .hasEntrySatisfying(
                        "ROWLOCK_HTTP_ALLOWED_HOSTS",
                        hosts -> assertThat(hosts).startsWith("rowlock,").endsWith(",logs.example.com"));

        Manifests secured = render("{http: {expose: true}, security: {enabled: true}}");
        assertThat(bootstrapPorts(secured)).containsExactly(9092, 8443);
        assertThat(PodEnvironment.of(secured, 0, "", SECRET)).doesNotContainKey("ROWLOCK_HTTP_ALLOW_REMOTE");
    }

    private static List<Integer> bootstrapPorts(Manifests manifests) throws IOException {
        return manifests.services().stream()
                .filter(service -> service.getMetadata().getName().equals("rowlock"))
                .flatMap(service -> service.getSpec().getPorts().stream())
                .map(port -> port.getPort())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"prepared, PLAINTEXT", "enabled, SSL"})
    void peerTlsMountsItsSecret(String mode, String protocol) throws IOException {
        Manifests manifests = render("peerTls: {mode: " + mode + ", secret: nodes}");
        assertThat(PodEnvironment.of(manifests, 0, "", SECRET))
                .containsEntry("ROWLOCK_LISTENERS_PEER_PROTOCOL", protocol)
                .containsEntry("ROWLOCK_LISTENERS_PEER_TLS_CONFIGURATION_NAME", "peer")
                .containsEntry("QUARKUS_TLS_PEER_TRUST_STORE_PEM_CERTS", "/peer-tls/ca.crt");
        V1PodSpec pod = manifests.nodes().getSpec().getTemplate().getSpec();
        assertThat(pod.getContainers().get(0).getVolumeMounts())
                .anyMatch(mount -> mount.getName().equals("peer-tls")
                        && mount.getMountPath().equals("/peer-tls"));
        assertThat(pod.getVolumes())
                .anyMatch(volume -> volume.getName().equals("peer-tls")
                        && volume.getSecret().getSecretName().equals("nodes"));
    }

    @Test
    void serviceAccountsUseTheApiServersKeysAndTheNamespacesAudience() throws IOException {
        String prefix = "ROWLOCK_BROKER_SASL_OAUTHBEARER_";
        String values = "security: {enabled: true, serviceAccounts: {enabled: true%s}}\n";
        assertThat(PodEnvironment.of(render(values.formatted("")), 0, "", SECRET))
                .containsEntry(prefix + "JWKS_ENDPOINT_TOKEN_FILE", "/kubernetes-api/token")
                .containsEntry(prefix + "EXPECTED_AUDIENCE", "rowlock.logs.svc");
        assertThat(PodEnvironment.of(render(values.formatted(", audience: a, issuer: b")), 0, "", SECRET))
                .containsEntry(prefix + "EXPECTED_AUDIENCE", "a")
                .containsEntry(prefix + "EXPECTED_ISSUER", "b")
                .doesNotContainKey(prefix + "ALLOW_UNVERIFIED_ISSUER");
        String provider = "settings: {rowlock.broker.sasl.oauthbearer.jwks.endpoint.url: 'https://example.com'}";
        assertThat(helm(values.formatted("") + provider).err()).contains("the tokens of one issuer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas: 4                                    | replicas
            peerTls: {mode: true}                          | peerTls
            objectStorage: {url: logs}                     | objectStorage
            objectStorage: {region: eu-west-1}             | Set objectStorage.url
            nodes: 0                                       | nodes
            scaling: {timeout: 4m; reboot}                 | timeout
            declarations: {topics: {orders: {}}}           | Set declarations.enabled=true
            declarations: {enabled: true, schemas: {a: {}}} | http.expose=true
            declarations: {files: {values-users.yaml: a}}  | values-users.yaml
            security: {serviceAccounts: {enabled: true}}   | needs security.enabled=true
            postgresql: {mode: embedded}                   | Set nodes=1
            external: {enabled: true, allowInsecure: true, podRanges: [a]}      | Set external.domain
            external: {enabled: true, allowInsecure: true, domain: example.com} | Set external.podRanges
            """)
    void invalidValuesAreRejected(String values, String message) {
        CommandResult result = helm(values);
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.err()).contains(message);
    }
}
