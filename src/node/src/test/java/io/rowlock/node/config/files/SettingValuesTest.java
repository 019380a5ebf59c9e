package io.rowlock.node.config.files;

import static io.rowlock.node.config.files.WorkingDirectory.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.node.config.NodeSettings;
import io.rowlock.ports.settings.InvalidConfigException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values as people write them, and values that cannot work. */
class SettingValuesTest {

    private final Path root;
    private final WorkingDirectory node;

    SettingValuesTest(@TempDir Path root) {
        this.root = root;
        this.node = new WorkingDirectory(root);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"east\"", "'east'", "\u201ceast\u201d", "east # zone", "east\t#zone", "\"east\" # a \"zone\""})
    void removesQuotesAndRemarks(String value) {
        NodeSettings settings = node.read(
                        "rowlock.rack=" + value, "rowlock.data-dir=" + value, "rowlock.listeners.client.host=" + value)
                .settings();
        assertThat(settings.rack()).isEqualTo("east");
        assertThat(settings.dataDir()).isEqualTo(Path.of("east"));
        assertThat(settings.listeners().get(0).advertised().host()).isEqualTo("east");
    }

    @Test
    void removesQuotesInTheEnvironmentToo() {
        node.environment.putAll(Map.of("ROWLOCK_BROKER_NUM_PARTITIONS", "\"3\"", "QUARKUS_LOG_LEVEL", "'DEBUG'"));
        assertThat(node.read().settings().broker().numPartitions()).isEqualTo(3);
        assertThat(node.quarkusValue("quarkus.log.level")).isEqualTo("DEBUG");
    }

    @Test
    void rejectsAVariableThatJavaCouldNotDecode() {
        node.environment.put("GENERATED", "s3cret\ufffd");
        assertThatThrownBy(() -> node.read("quarkus.datasource.password=${GENERATED}"))
                .hasMessageContainingAll("quarkus.datasource.password", "cannot be decoded", "LC_ALL=C.UTF-8")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aHashWithoutABlankOrInsideQuotesIsPartOfTheValue() {
        assertThat(node.read("rowlock.rack=row#3").settings().rack()).isEqualTo("row#3");
        assertThat(node.read("rowlock.rack=\"row #3\"").settings().rack()).isEqualTo("row #3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"s3cret\"", "s3cret #1", "s3cret "})
    void aPasswordStaysAsWrittenWithAWarning(String password) {
        String url = "jdbc:postgresql://db/rowlock?password=s3cret #2";
        node.write(FILE, "quarkus.datasource.password=" + password + "\nquarkus.datasource.jdbc.url=" + url);
        assertThat(node.quarkusValue("quarkus.datasource.password")).isEqualTo(password);
        assertThat(node.read().settings().databaseUrl()).isEqualTo(url);
        assertThat(node.read().warnings())
                .hasSize(2)
                .allSatisfy(warning ->
                        assertThat(warning).contains("part of the secret").doesNotContain("s3cret"));
    }

    @Test
    void aLogFormatStaysAsWritten() {
        node.write(FILE, "quarkus.log.console.format=%p # %s%n");
        assertThat(node.quarkusValue("quarkus.log.console.format")).isEqualTo("%p # %s%n");
    }

    @Test
    void expandsTheHomeDirectory() {
        Path dataDir = node.read("rowlock.data-dir=~/rowlock-of-a-test", "quarkus.log.file.path=~/rowlock-of-a-test")
                .settings()
                .dataDir();
        assertThat(dataDir.isAbsolute()).isTrue();
        assertThat(dataDir).hasFileName("rowlock-of-a-test").hasToString(node.quarkusValue("quarkus.log.file.path"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/rowlock-of-a-test", "\"data\"", "disk #2", "$HOME/data"})
    void namesTheDataThatIsStoredUnderTheLiteralName(String value) {
        node.write(value + "/meta.properties", "");
        assertThatThrownBy(() -> node.read("rowlock.data-dir=" + value))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("a node's data in " + root.resolve(value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2G", "2GB", "2Gi", "2GiB", "2 gb", "2048Mi", "2147483648B"})
    void readsSizes(String size) {
        NodeSettings settings = node.read(
                        "rowlock.log.disk-reserve=" + size, "rowlock.broker.log.retention.bytes=" + size)
                .settings();
        assertThat(settings.diskReserveBytes()).isEqualTo(2L << 30);
        assertThat(settings.broker().topicDefaults().retentionBytes()).isEqualTo(2L << 30);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ms=2d", "ms=48h", "hours=2d", "minutes=172800s", "hours=48 # two days"})
    void convertsTimesToTheUnitOfTheSetting(String setting) {
        NodeSettings settings =
                node.read("rowlock.broker.log.retention." + setting).settings();
        assertThat(settings.broker().topicDefaults().retentionMs()).isEqualTo(172_800_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka-0.kafka.svc.", "my_node", "10.0.0.7", "fd00::7", "[fd00::7]"})
    void acceptsHosts(String host) {
        NodeConfigReader.Result result =
                node.read("rowlock.listeners.client.host=[::]", "rowlock.listeners.client.advertised-host=" + host);
        assertThat(result.settings().listeners().get(0).advertised().host()).isEqualTo(host.replaceAll("[\\[\\]]", ""));
        assertThat(result.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PLAINTEXT://kafka:9092",
                "kafka:9092",
                "[::1]:9092",
                "a,b",
                "a b",
                "kafka/",
                "*",
                "0",
                "::0",
                "0:0:0:0:0:0:0:0",
                "10.0.0.256",
                "10.0.0",
                "224.0.0.1",
                "255.255.255.255",
                "$(POD_NAME).kafka",
                ".kafka",
                "a..b",
                "<host>"
            })
    void rejectsAnAdvertisedHostThatNoClientCanReach(String host) {
        assertThatThrownBy(() -> node.read("rowlock.listeners.client.advertised-host=" + host))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith("rowlock.listeners.client.advertised-host is '" + host + "': write ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rowlock.listeners.client.host=0.0.0.0:9092             | put the port into rowlock.listeners.client.port
            rowlock.listeners.client.advertised-port=9093          | both advertise 127.0.0.1:9093
            quarkus.http.port=9092                                 | rowlock.listeners.client.port are both 9092
            quarkus.http.port=65536                                | from 0 to 65535
            quarkus.http.host=http://localhost                     | without a scheme
            rowlock.http.allow-remote=yes                          | one of true, false
            rowlock.http.allowed-hosts=a,https://b                 | without a scheme or a port
            rowlock.http.max-body-size=1G                          | from 1K to 32M
            rowlock.http.max-requests=0                            | from 1 to
            rowlock.rack="east                                     | stray quotes
            rowlock.rack=$(ZONE)                                   | $(...)
            rowlock.data-dir=$HOME/data                            | ${HOME}/rowlock
            rowlock.data-dir=~kafka/data                           | the path of a directory
            rowlock.data-dir=""                                    | the path of a directory
            rowlock.node-id=${POD}                                 | refers to ${POD}, which is not set
            rowlock.broker.log.retention.ms=${KEEP}                | refers to ${KEEP}, which is not set
            quarkus.datasource.jdbc.url=${DB_URL}                  | refers to ${DB_URL}, which is not set
            quarkus.datasource.password=${s3cret}                  | reference to something that is not set
            rowlock.rack=${rowlock.rack}                           | rowlock.rack
            rowlock.broker.log.retention.ms=\u20131                | <U+2013>1
            rowlock.broker.log.retention.ms=1M                     | write a whole number
            rowlock.broker.log.retention.hours=90m                 | a whole number of hours
            rowlock.broker.log.segment.bytes=2GB                   | is '2GB'
            rowlock.broker.max.connections=0                       | no client can connect
            rowlock.broker.message.max.bytes=67                    | no record fits
            rowlock.broker.socket.request.max.bytes=127            | no request fits
            rowlock.broker.offset.metadata.max.bytes=-1            | no offset can be committed
            rowlock.broker.group.max.session.timeout.ms=5999       | at most 5999
            rowlock.broker.num.partitions=10001                    | at most 10000
            rowlock.broker.default.replication.factor=32768        | at most 32767
            rowlock.log.retention.hours=1                          | write rowlock.broker.log.retention.hours
            """)
    void rejectsAValueInOneSentence(String line, String explanation) {
        assertThatThrownBy(() -> node.read(line))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(
                        line.substring(0, line.indexOf('=')).replaceFirst("^rowlock.(broker.|listeners.*)", ""),
                        explanation)
                .hasMessageNotContainingAny("\n", "s3cret", "SRCFG");
    }

    @Test
    void rejectsCompactionLagsThatContradictEachOther() {
        assertThatThrownBy(() -> node.read(
                        "rowlock.broker.log.cleaner.min.compaction.lag.ms=2h",
                        "rowlock.broker.log.cleaner.max.compaction.lag.ms=1h"))
                .hasMessageContaining("at most 3600000");
    }

    @ParameterizedTest
    @CsvSource({"kafka.example, true", "10.0.0.7, true", "localhost, false", "::1, false"})
    void aLoopbackListenerNeedsAProxyForAnotherAddress(String advertised, boolean needed) {
        NodeSettings settings = node.read("rowlock.listeners.client.advertised-host=" + advertised)
                .settings();
        assertThat(settings.listeners().get(0).needsProxy()).isEqualTo(needed);
    }

    @Test
    void rejectsALogFileThatCannotBeCreated() {
        node.read("quarkus.log.file.enabled=true", "quarkus.log.file.path=logs/node.log");
        assertThatThrownBy(() -> node.read("quarkus.log.file.enabled=true", "quarkus.log.file.path=logs/node.log/x"))
                .hasMessageStartingWith("quarkus.log.file.path is 'logs/node.log/x'");
    }

    @Test
    void rejectsAReserveOfTheWholeDisk() {
        NodeSettings settings = node.read().settings();
        settings.checkDiskSize((1L << 30) + 1);
        assertThatThrownBy(() -> settings.checkDiskSize(1L << 30)).hasMessageContaining("rowlock.log.disk-reserve");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rowlock.broker.default.replication.factor=3            | embedded PostgreSQL is the only node
            rowlock.broker.message.max.bytes=200M                  | socket.request.max.bytes limits requests
            """)
    void warnsAboutAValueThatWorksOnlyInPart(String line, String warning) {
        assertThat(node.read(line).warnings()).singleElement().asString().contains(warning);
    }
}
