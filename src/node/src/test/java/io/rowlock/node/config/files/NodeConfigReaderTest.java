package io.rowlock.node.config.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.log.journal.JournalConfig;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeKey;
import io.rowlock.node.config.NodeKeys;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.sql.SourceSettings;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigReaderTest {

    private static final String ADMIN_USERNAME = "rowlock.security.admin.username";
    private static final String ADMIN_PASSWORD = "rowlock.security.admin.password";

    private final Map<String, String> file = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    private NodeConfigReader.Result read() {
        return NodeConfigReader.read(NodeConfigReader.withDefaults(new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(
                        new PropertiesConfigSource(file, "file:/etc/rowlock.properties", 100),
                        new EnvConfigSource(environment, 300))));
    }

    private NodeSettings read(String key, String value) {
        file.put(key, value);
        return read().settings();
    }

    private ListenerSettings client() {
        return read().settings().listeners().get(0);
    }

    @Test
    void ignoresTheVariablesOfTheCommandLine() {
        environment.put("ROWLOCK_CLI_BOOTSTRAP_SERVER", "127.0.0.1:19092");
        assertThat(read().warnings()).isEmpty();
        assertThat(read().unused()).isEmpty();
    }

    @Test
    void theAdministratorJoinsTheSuperUsers() {
        environment.put("ROWLOCK_SECURITY_ADMIN_USERNAME", "admin");
        environment.put("ROWLOCK_SECURITY_ADMIN_PASSWORD", "se,cret");
        NodeSettings settings = read("rowlock.broker.super.users", "User:ops");
        assertThat(settings.administrator()).isEqualTo(new InitialUser("admin", "se,cret"));
        assertThat(settings.toString()).doesNotContain("se,cret");
        assertThat(settings.broker().superUsers()).containsExactlyInAnyOrder("User:ops", "User:admin");
    }

    @Test
    void theAdministratorNeedsAPasswordAndASingleName() {
        assertThatThrownBy(() -> read(ADMIN_USERNAME, "admin")).hasMessageContaining("password is not set");
        file.put(ADMIN_PASSWORD, "secret");
        assertThatThrownBy(() -> read(ADMIN_USERNAME, "a;User:b")).hasMessageContaining("without a semicolon");
        assertThatThrownBy(() -> read(ADMIN_USERNAME, "ANONYMOUS")).hasMessageContaining("other than ANONYMOUS");
    }

    @Test
    void variablesDefineAnOutboxSource() {
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_URL", "jdbc:postgresql://db/shop");
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_USERNAME", "owner");
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_PASSWORD", "se,cret");
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_PRINCIPAL", "User:shop");
        assertThat(read().settings().outboxSources())
                .containsExactly(new SourceSettings(
                        "shop", "jdbc:postgresql://db/shop", "owner", "se,cret", Principal.user("shop")));
        assertThat(read().warnings()).isEmpty();
        assertThat(read().unused()).isEmpty();
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_PRINCIPAL", "shop");
        assertThatThrownBy(this::read).hasMessageContaining("a principal such as User:shop");
    }

    @Test
    void variablesGiveASourceTheLoginOfATableOwner() {
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_URL", "jdbc:postgresql://db/shop");
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_TABLE_OWNER", "app");
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_TABLE_OWNER_PASSWORD", "secret");
        assertThat(read().settings().outboxSources())
                .map(SourceSettings::tableOwner)
                .containsExactly(new SourceSettings("shop", "jdbc:postgresql://db/shop", "app", "secret", null));
        assertThat(read().warnings()).isEmpty();
        assertThat(read().unused()).isEmpty();
        environment.put("ROWLOCK_OUTBOX_SOURCES_SHOP_URL", "jdbc:postgresql://db/shop?user=owner");
        assertThatThrownBy(this::read).hasMessageContaining("has credentials");
    }

    @Test
    void aVariableCompletesAnOutboxSourceWithAHyphen() {
        environment.put("ROWLOCK_OUTBOX_SOURCES_MY_SHOP_PASSWORD", "secret");
        assertThat(read("rowlock.outbox.sources.my-shop.url", "jdbc:postgresql://db/shop")
                        .outboxSources())
                .containsExactly(new SourceSettings("my-shop", "jdbc:postgresql://db/shop", null, "secret", null));
        assertThat(read().warnings()).isEmpty();
        assertThat(read().unused()).isEmpty();
    }

    @Test
    void variablesAloneNameAnOutboxSourceWithAHyphen() {
        environment.put("ROWLOCK_OUTBOX_SOURCES_STOCK_SERVICE_URL", "jdbc:postgresql://db/stock");
        environment.put("ROWLOCK_OUTBOX_SOURCES_STOCK_SERVICE_PASSWORD", "secret");
        assertThat(read().settings().outboxSources())
                .containsExactly(
                        new SourceSettings("stock-service", "jdbc:postgresql://db/stock", null, "secret", null));
        assertThat(read().unused()).isEmpty();
    }

    @Test
    void aListenerWithOAuthNeedsTheKeys() {
        file.put("rowlock.listeners.client.protocol", "SASL_PLAINTEXT");
        assertThatThrownBy(() -> read("rowlock.listeners.client.sasl-mechanisms", "OAUTHBEARER"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith("rowlock.broker.sasl.oauthbearer.jwks.endpoint.url is not set");
    }

    @Test
    void theDefaultsServeClientsOfThisMachine() {
        NodeSettings settings = read().settings();
        assertThat(settings.nodeId()).isEqualTo(1);
        assertThat(settings.dataDir()).isEqualTo(Path.of("data"));
        assertThat(settings.rack()).isNull();
        assertThat(settings.leaseTtl()).isEqualTo(Duration.ofSeconds(6));
        assertThat(settings.databaseStartTimeout()).isEqualTo(Duration.ofSeconds(10));
        assertThat(settings.durability()).isEqualTo(Durability.FSYNC);
        assertThat(settings.diskReserveBytes()).isEqualTo(1L << 30);
        assertThat(settings.databaseUrl()).isNull();
        assertThat(settings.broker().numPartitions()).isEqualTo(1);
        assertThat(settings.listeners())
                .containsExactly(
                        new ListenerSettings("client", "127.0.0.1", 9092, new Endpoint("127.0.0.1", 9092, "PLAINTEXT")),
                        new ListenerSettings("peer", "127.0.0.1", 9093, new Endpoint("127.0.0.1", 9093, "PLAINTEXT")));
        assertThat(read().warnings()).isEmpty();
        assertThat(read().unused()).isEmpty();
    }

    @Test
    void theDefaultsAreThoseOfTheDocumentation() {
        SmallRyeConfig config = NodeConfigReader.withDefaults(new SmallRyeConfigBuilder());
        for (NodeKey<?> key : NodeKeys.ALL) {
            if (key.name().startsWith("rowlock.")) {
                String name = key.name().replace("<name>", "client");
                assertThat(KnownKeys.isKnown(name)).as(name).isTrue();
                if (!key.defaultValue().isEmpty()) {
                    assertThat(config.getConfigValue(name).getValue()).as(name).isEqualTo(key.defaultValue());
                }
            }
        }
    }

    @Test
    void aVariableBelongsToTheListenerWhoseNameHasAHyphen() {
        file.put("rowlock.listeners.my-lan.port", "7001");
        environment.put("ROWLOCK_LISTENERS_MY_LAN_ADVERTISED_PORT", "7002");
        assertThat(read().settings().listeners())
                .extracting(ListenerSettings::name)
                .containsExactly("client", "my-lan", "peer");
        assertThat(read().settings().listeners().get(1).advertised().port()).isEqualTo(7002);
        environment.put("ROWLOCK_LISTENERS_MY_LAN_ADVERTISED_PORT", "${UNSET}");
        assertThatThrownBy(this::read)
                .hasMessageStartingWith("rowlock.listeners.my-lan.advertised-port refers to ${UNSET}");
    }

    @Test
    void anEmptyVariableIsNoRackAndNoNodeId() {
        environment.put("ROWLOCK_RACK", "");
        assertThat(read().settings().rack()).isNull();
        environment.put("ROWLOCK_NODE_ID", "");
        assertThatThrownBy(this::read)
                .isInstanceOf(InvalidConfigException.class)
                .hasMessage("rowlock.node-id is empty: write a value, or leave the setting out.");
    }

    @Test
    void everySettingIsRead() {
        file.putAll(Map.of(
                "rowlock.node-id", "7",
                "rowlock.data-dir", "/var/lib/rowlock",
                "rowlock.rack", "east",
                "rowlock.lease.ttl", "2500ms",
                "rowlock.log.durability", "replicated",
                "rowlock.log.open-files", "16",
                "rowlock.broker.num.partitions", "12",
                "rowlock.database.start-timeout", "5m",
                "quarkus.datasource.jdbc.url", "jdbc:postgresql://db/rowlock"));
        NodeSettings settings = read().settings();
        assertThat(settings.nodeId()).isEqualTo(7);
        assertThat(settings.dataDir()).isEqualTo(Path.of("/var/lib/rowlock"));
        assertThat(settings.rack()).isEqualTo("east");
        assertThat(settings.leaseTtl()).isEqualTo(Duration.ofMillis(2500));
        assertThat(settings.durability()).isEqualTo(Durability.REPLICATED);
        assertThat(settings.openFiles()).isEqualTo(16);
        assertThat(settings.broker().numPartitions()).isEqualTo(12);
        assertThat(settings.databaseUrl()).isEqualTo("jdbc:postgresql://db/rowlock");
        assertThat(settings.databaseStartTimeout()).isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void everySettingIsReadFromTheEnvironmentToo() {
        environment.putAll(Map.of(
                "ROWLOCK_NODE_ID", "7",
                "ROWLOCK_LISTENERS_CLIENT_PORT", "19092",
                "ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST", "kafka.example",
                "ROWLOCK_BROKER_NUM_PARTITIONS", "12"));
        NodeSettings settings = read().settings();
        assertThat(settings.nodeId()).isEqualTo(7);
        assertThat(settings.broker().numPartitions()).isEqualTo(12);
        assertThat(client().advertised()).isEqualTo(new Endpoint("kafka.example", 19092, "PLAINTEXT"));
        assertThat(read().warnings()).isEmpty();
        assertThat(read().unused()).isEmpty();
    }

    @Test
    void theVariablesOfAKubernetesServiceAreNoSettings() {
        environment.put("ROWLOCK_PORT", "tcp://10.0.0.1:9092");
        environment.put("ROWLOCK_SERVICE_HOST", "10.0.0.1");
        environment.put("OTHER_ROWLOCK_PORT", "1");
        assertThat(read().unused()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "rowlock.nodeid, rowlock.node-id",
        "rowlock.lease.tll, rowlock.lease.ttl",
        "rowlock.listener.client.port, rowlock.listeners.client.port",
        "rowlock.listeners.external.prot, rowlock.listeners.external.port",
        "rowlock.broker.num.partition, num.partitions",
        "%prod.rowlock.datadir, rowlock.data-dir",
    })
    void anUnknownKeyIsRejectedWithTheNearestKnownOne(String wrong, String right) {
        assertThatThrownBy(() -> read(wrong, "1"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("did you mean " + right + "?")
                .hasMessageContaining("found in /etc/rowlock.properties");
    }

    @Test
    void anUnusedKafkaSettingIsRejectedWithTheReason() {
        assertThatThrownBy(() -> read("rowlock.broker.zookeeper.connect", "localhost:2181"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("is not used by Rowlock");
    }

    @Test
    void otherPeoplesKeysAreLeftAlone() {
        assertThat(read("rowlocks.own", "1").nodeId()).isEqualTo(1);
        assertThat(read("quarkus.http.port", "1").nodeId()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "abc", "1.5", "2147483648", "one"})
    void aWrongNodeIdSaysWhatToWrite(String value) {
        assertThatThrownBy(() -> read("rowlock.node-id", value))
                .hasMessage("rowlock.node-id is '" + value + "': write a whole number from 0 to 2147483647.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "2147483647"})
    void theBoundsOfANodeIdAreTaken(String value) {
        assertThat(read("rowlock.node-id", value).nodeId()).isEqualTo(Integer.parseInt(value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1999ms", "301s", "6", "PT6S", "-6s", "1M", "9999999999s"})
    void aWrongTtlSaysWhatToWrite(String value) {
        assertThatThrownBy(() -> read("rowlock.lease.ttl", value))
                .hasMessageContaining("write a time such as 6s or 1500ms, from 2s to 300s");
    }

    @Test
    void aWrongWaitForTheDatabaseSaysWhatToWrite() {
        assertThatThrownBy(() -> read("rowlock.database.start-timeout", "2h"))
                .hasMessageContaining("rowlock.database.start-timeout is '2h'")
                .hasMessageContaining("from 1s to 3600s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2s", "2000ms", "300s", "5m"})
    void theBoundsOfATtlAreTaken(String value) {
        assertThat(read("rowlock.lease.ttl", value).leaseTtl()).isIn(Duration.ofSeconds(2), Duration.ofMinutes(5));
    }

    @Test
    void aWrongDurabilitySaysWhatToWrite() {
        assertThatThrownBy(() -> read("rowlock.log.durability", "sometimes"))
                .hasMessage("rowlock.log.durability is 'sometimes': write one of fsync, replicated, async.");
    }

    @Test
    void openFilesFollowTheLimitOfTheProcess() {
        assertThat(NodeSettings.openFilesWithin(0)).isEqualTo(16);
        assertThat(NodeSettings.openFilesWithin(1_024)).isEqualTo(512);
        assertThat(NodeSettings.openFilesWithin(20_001)).isEqualTo(10_000);
        assertThat(NodeSettings.openFilesWithin(Long.MAX_VALUE)).isEqualTo(10_000);
        assertThatThrownBy(() -> read("rowlock.log.open-files", "15"))
                .hasMessageContaining("write a whole number from 16 to");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "65536", "http"})
    void aWrongPortSaysWhatToWrite(String value) {
        assertThatThrownBy(() -> read("rowlock.listeners.client.port", value))
                .hasMessageContaining("rowlock.listeners.client.port is '" + value + "'")
                .hasMessageContaining("from 1 to 65535");
    }

    @Test
    void aListenerOfOnesOwnNeedsAPort() {
        assertThatThrownBy(() -> read("rowlock.listeners.external.host", "0.0.0.0"))
                .hasMessageContaining("rowlock.listeners.external.port");
        assertThat(read("rowlock.listeners.external.port", "9094").listeners())
                .extracting(ListenerSettings::name)
                .isEqualTo(List.of("client", "external", "peer"));
    }

    @Test
    void everyAddressIsAdvertisedByTheMachinesName() {
        file.put("rowlock.listeners.client.host", "0.0.0.0");
        assertThat(client().host()).isEqualTo("0.0.0.0");
        assertThat(client().advertised().host()).isNotEqualTo("0.0.0.0").isNotBlank();
        file.put("rowlock.listeners.client.advertised-host", "0.0.0.0");
        assertThatThrownBy(this::client).hasMessageContaining("advertised-host");
        file.put("rowlock.listeners.client.advertised-host", "kafka.example");
        file.put("rowlock.listeners.client.advertised-port", "30092");
        assertThat(client().advertised()).isEqualTo(new Endpoint("kafka.example", 30092, "PLAINTEXT"));
    }

    @Test
    void twoListenersCannotShareAPort() {
        assertThatThrownBy(() -> read("rowlock.listeners.peer.port", "9092"))
                .hasMessage("Listeners client and peer both have port 9092: write different ports.");
    }

    @Test
    void aProtocolThatIsNotServedIsRejected() {
        assertThatThrownBy(() -> read("rowlock.listeners.client.protocol", "TLS"))
                .hasMessageContaining("write PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL");
    }

    @Test
    void tlsForClientsEncryptsThePeerListenerUnlessItsProtocolIsSet() {
        assertThat(peerProtocol(read("rowlock.listeners.client.protocol", "SASL_PLAINTEXT")))
                .isEqualTo("PLAINTEXT");
        file.put("rowlock.listeners.secure.port", "9095");
        assertThat(peerProtocol(read("rowlock.listeners.secure.protocol", "SASL_SSL")))
                .isEqualTo(Endpoint.SELF_SIGNED_SSL);
        for (String explicit : List.of("PLAINTEXT", "SSL")) {
            assertThat(peerProtocol(read("rowlock.listeners.peer.protocol", explicit)))
                    .isEqualTo(explicit);
        }
        file.remove("rowlock.listeners.peer.protocol");
        environment.put("ROWLOCK_LISTENERS_PEER_PROTOCOL", "PLAINTEXT");
        assertThat(peerProtocol(read().settings())).isEqualTo("PLAINTEXT");
    }

    private static String peerProtocol(NodeSettings settings) {
        return settings.listeners(true).get(0).advertised().protocol();
    }

    @Test
    void tlsForClientsRequiresTlsToRemoteDatabases() {
        file.put("quarkus.datasource.jdbc.url", "jdbc:postgresql://db/rowlock");
        file.put("rowlock.outbox.sources.a.url", "jdbc:postgresql://db/a");
        file.put("rowlock.outbox.sources.b.url", "jdbc:postgresql://db/b?sslmode=disable");
        assertThat(read().databaseLogin().get()).doesNotContainKey("sslmode");
        assertThat(read().settings().outboxSources().get(0).url()).endsWith("/a");

        file.put("rowlock.listeners.client.protocol", "SASL_SSL");
        assertThat(read().databaseLogin().get()).containsEntry("sslmode", "require");
        assertThat(read().settings().outboxSources())
                .map(source -> source.url())
                .containsExactly("jdbc:postgresql://db/a?sslmode=require", "jdbc:postgresql://db/b?sslmode=disable");
    }

    @Test
    void thePeerListenerTakesNoSasl() {
        assertThatThrownBy(() -> read("rowlock.listeners.peer.protocol", "SASL_SSL"))
                .hasMessageContaining("write PLAINTEXT or SSL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls-configuration-name", "client-auth", "sasl-mechanisms"})
    void aSecuritySettingThatAPlaintextListenerWouldIgnoreIsRejected(String key) {
        assertThatThrownBy(() -> read("rowlock.listeners.client." + key, "required"))
                .hasMessageContaining(key + " has no effect, because rowlock.listeners.client.protocol is PLAINTEXT");
    }

    @Test
    void anInvalidPrincipalMappingRuleIsRejected() {
        assertThatThrownBy(() -> read("rowlock.broker.ssl.principal.mapping.rules", "RULE:(/x/"))
                .hasMessageContaining("'(' is not a regular expression");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslMode", "SSLMODE", "ssl_mode", "sslmod"})
    void aMisspelledTlsParameterIsRejected(String name) {
        for (String key : List.of("quarkus.datasource.jdbc.url", "rowlock.outbox.sources.shop.url")) {
            assertThatThrownBy(() -> read(key, "jdbc:postgresql://db/shop?sslrootcert=ca.crt&" + name + "=verify-full"))
                    .isInstanceOf(InvalidConfigException.class)
                    .hasMessageStartingWith(key + " has the parameter " + name)
                    .hasMessageEndingWith("write sslmode.");
            file.remove(key);
        }
    }

    @Test
    void anotherDatabaseIsRejected() {
        assertThatThrownBy(() -> read("quarkus.datasource.jdbc.url", "jdbc:mysql://db/rowlock"))
                .hasMessageContaining("jdbc:postgresql://");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql://me:s3cret@db/rowlock", "jdbc:postgresql://me:s3cret@db/rowlock"})
    void aPasswordBeforeTheHostIsRejectedAndNotPrinted(String url) {
        assertThatThrownBy(() -> read("quarkus.datasource.jdbc.url", url))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("//...@db/rowlock'")
                .hasMessageContaining("quarkus.datasource.password")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aWrongBrokerSettingSaysWhatToWrite() {
        assertThatThrownBy(() -> read("rowlock.broker.num.partitions", "0"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("rowlock.broker.num.partitions");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "4096, 4096", "2k, 2048", "3M, 3145728", "1G, 1073741824", "8388607T, 9223370937343148032"})
    void theDisksReserveHasAUnit(String text, long bytes) {
        assertThat(read("rowlock.log.disk-reserve", text).diskReserveBytes()).isEqualTo(bytes);
    }

    @Test
    void theJournalIsOnByDefaultAndCanBeTurnedOff() {
        assertThat(read("rowlock.node-id", "1").journal()).isEqualTo(new JournalConfig(4L << 30, 256 << 10));
        assertThat(read("rowlock.log.journal-dir", "/mnt/journal/ ").journalDir())
                .hasToString("/mnt/journal");
        assertThat(read("rowlock.log.journal-size", "0").journal().bytes()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "rowlock.log.journal-size, 1023K, at least 1M",
        "rowlock.log.journal-threshold, 1025K, at most 1M",
        "rowlock.log.journal-dir, journal, the absolute path",
        "rowlock.log.journal-dir, ~/journal, the absolute path"
    })
    void aJournalLimitOutOfRangeIsRejected(String key, String value, String advice) {
        assertThatThrownBy(() -> read(key, value))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(key, advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "1.5", "10%", "1 Gi B", "8388608T", "9223372036854775808"})
    void anInvalidSizeIsRejected(String text) {
        assertThatThrownBy(() -> read("rowlock.log.disk-reserve", text))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessage(
                        "rowlock.log.disk-reserve is '" + text + "': write a number of bytes such as 1G, 512M or 0.");
    }
}
