package io.rowlock.node.config.files;

import static io.rowlock.node.config.files.WorkingDirectory.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names that have no effect, above all Kafka's own. */
class SettingNamesTest {

    private final Path root;
    private final WorkingDirectory node;

    SettingNamesTest(@TempDir Path root) {
        this.root = root;
        this.node = new WorkingDirectory(root);
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.hours, write rowlock.broker.log.retention.hours",
        "retention.ms, write rowlock.broker.log.retention.ms",
        "kafka.num.partitions, write rowlock.broker.num.partitions",
        "broker.num.partitions, write rowlock.broker.num.partitions",
        "node.id, write rowlock.node-id",
        "broker.rack, write rowlock.rack",
        "log.dirs, write rowlock.data-dir",
        "advertised.listeners, rowlock.listeners.<name>.host",
        "ssl.keystore.password, configured under quarkus.tls",
        "KAFKA_NUM_PARTITIONS, write rowlock.broker.num.partitions",
        "ROWLOCK_NODE_ID, write rowlock.node-id",
        "Rowlock.Node-Id, write rowlock.node-id",
        "-Drowlock.node-id, write rowlock.node-id",
        "rowlok.node-id, did you mean rowlock.node-id?",
        "colour, not a Rowlock setting"
    })
    void namesAnIgnoredKeyWithItsSpelling(String key, String advice) {
        assertThat(node.read(key + "=s3cret").unused())
                .singleElement()
                .asString()
                .startsWith(key + " in " + root.resolve(FILE) + " would be ignored: ")
                .contains(advice)
                .doesNotContain("s3cret");
    }

    @Test
    void doesNotPrintALineWithoutAValue() {
        assertThat(node.read("s3cret").unused()).singleElement().asString().doesNotContain("s3cret");
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_LOG_RETENTION_HOURS, write ROWLOCK_BROKER_LOG_RETENTION_HOURS (rowlock.broker.log.retention.hours)",
        "KAFKA_CFG_NUM_PARTITIONS, write ROWLOCK_BROKER_NUM_PARTITIONS",
        "KAFKA_NODE_ID, write ROWLOCK_NODE_ID",
        "KAFKA_ADVERTISED_LISTENERS, ROWLOCK_LISTENERS_",
        "KAFKA_ADVERTISED_HOST_NAME, write ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST",
        "QUARKUS_TLS_KAFKA_KEY_STORE_PEM_0_KEY, replace its number",
        "ROWLOCK_LISTENERS_MY_EDGE_PORT, name the listener with letters and digits only",
        "ROWLOCK_OUTBOX_SOURCES_MY_SHOP_PASSWORD, no database of that name has a URL",
        "KAFKA_CFG_COLOUR, is not a Rowlock setting",
        "ROWLOCK_LOG_RETENTION_HOURS, write ROWLOCK_BROKER_LOG_RETENTION_HOURS",
        "ROWLOCK_NODEID, did you mean ROWLOCK_NODE_ID?"
    })
    void namesAnIgnoredVariableWithItsSpelling(String variable, String advice) {
        node.environment.put(variable, "s3cret");
        assertThat(node.read().unused())
                .singleElement()
                .asString()
                .contains(variable, advice)
                .doesNotContain("s3cret");
    }

    @Test
    void isSilentAboutVariablesOfKubernetesAndOfKafkasScripts() {
        for (String name : List.of(
                "HOME",
                "OPTS",
                "HEAP_OPTS",
                "BOOTSTRAP_SERVERS",
                "SERVICE_HOST",
                "CONTROLLER_SERVICE_PORT",
                "METRICS_PORT_9404_TCP_ADDR")) {
            node.environment.put("KAFKA_" + name, "1");
        }
        node.environment.putAll(
                Map.of("KAFKA_PORT", "tcp://10.0.0.1:9092", "KAFKA_CONTROLLER_PORT", "tcp://10.0.0.1:9093"));
        assertThat(node.read().warnings()).isEmpty();
        assertThat(node.read().unused()).isEmpty();
    }

    @Test
    void isSilentAboutNamesThatASettingRefersTo() {
        node.environment.put("KAFKA_NODE_ID", "5");
        NodeConfigReader.Result result =
                node.read("zone=east", "rowlock.rack=${zone}", "rowlock.node-id=${KAFKA_NODE_ID:1}");
        assertThat(result.settings().nodeId()).isEqualTo(5);
        assertThat(result.warnings()).isEmpty();
        assertThat(result.unused()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"config/server.properties", "config/kraft/server.properties", "server.properties"})
    void namesEachSettingOfKafkasFile(String name) {
        node.write(name, "\ufefflog.retention.hours=-1\nlog.dirs=/kafka\nssl.key.password=s3cret\n");
        // Outside config, the file may belong to another program.
        List<String> remarks =
                name.startsWith("config") ? node.read().unused() : node.read().warnings();
        assertThat(remarks).hasSize(4);
        assertThat(String.join("\n", remarks))
                .contains(
                        root.resolve(name) + " is not read",
                        "write rowlock.broker.log.retention.hours",
                        "write rowlock.data-dir")
                .doesNotContain("s3cret");
    }

    @Test
    void onlyWarnsOfAVariableThatKafkasClientsShare() {
        node.environment.put("KAFKA_SSL_KEY_PASSWORD", "s3cret");
        assertThat(node.read().unused()).isEmpty();
        assertThat(node.read().warnings())
                .singleElement()
                .asString()
                .contains("configured under quarkus.tls")
                .doesNotContain("s3cret");
    }

    @Test
    void aLoginWithoutTheUrlOfItsDatabaseIsUnused() {
        assertThat(node.read("quarkus.datasource.username=rowlock").unused())
                .singleElement()
                .asString()
                .contains("quarkus.datasource.jdbc.url is not set");
    }
}
