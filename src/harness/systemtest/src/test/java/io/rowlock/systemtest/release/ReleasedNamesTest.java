package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that today's node has every setting, SQL view, SQL function, route, command and option that the previous release's manual shows.
 * {@code MetricsTest} checks the released metrics, because their labels appear only with traffic.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedNamesTest {
    private static final Release RELEASE = Release.newest();
    private static final String BROKER = "rowlock.broker.";

    /** {@link RowlockProcess} sets these itself. */
    private static final Set<String> SET_BY_HARNESS = Set.of("rowlock.data-dir", "quarkus.http.port");

    /** These can be set only at run time, and are listed only while they are set. */
    private static final Map<String, String> RUN_TIME_SETTINGS =
            Map.of("reassignment.throttled.rate", "1000000", "cordoned.node.ids", "2", "retiring.node.ids", "3");

    private static final Map<String, String> BROKER_SETTINGS_WITHOUT_DEFAULT = Map.of(
            BROKER + "balancer.enable", "false",
            BROKER + "log.flush.interval.ms", "9223372036854775807",
            BROKER + "log.retention.minutes", "10080",
            BROKER + "log.retention.ms", "604800000",
            BROKER + "log.roll.jitter.ms", "0",
            BROKER + "log.roll.ms", "604800000",
            BROKER + "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");

    /** The changelog has each of these. Others follow the broker settings that this test gives. */
    private static final Map<String, String> CHANGED_GROUP_DEFAULTS = Map.of(
            "errors.deadletterqueue.copy.record.enable", "true",
            "share.auto.offset.reset", "earliest",
            "share.isolation.level", "read_committed");

    private final PostgresServer postgres = PostgresServer.start(TestServers.freshHome("released-names-database"));
    private final OutboxDatabase application = OutboxDatabase.create(postgres.access(), "extra");
    private final RowlockProcess node = TestServers.node("released-names", everySetting());

    /** By name, with the released default. It is empty where there is none. */
    private static Map<String, String> released(String file) {
        Map<String, String> settings = new HashMap<>();
        for (String line : RELEASE.lines(file)) {
            String[] parts = line.split("=", 2);
            settings.put(parts[0].replace("<name>", "extra"), parts[1]);
        }
        return settings;
    }

    private Map<String, String> everySetting() {
        Map<String, String> settings = released("node-settings.txt");
        settings.keySet().removeAll(SET_BY_HARNESS);
        settings.putAll(BROKER_SETTINGS_WITHOUT_DEFAULT);
        String port = Integer.toString(FreePorts.take());
        settings.putAll(postgres.access().nodeSettings());
        settings.putAll(Map.of(
                "rowlock.rack", "a",
                "rowlock.log.open-files", "1000",
                "rowlock.listeners.extra.port", port,
                "rowlock.listeners.extra.advertised-host", "localhost",
                "rowlock.listeners.extra.advertised-port", port,
                "quarkus.http.host", "127.0.0.1"));
        settings.putAll(Map.of(
                "rowlock.outbox.sources.extra.url", application.owner().url(),
                "rowlock.outbox.sources.extra.username", application.owner().user(),
                "rowlock.outbox.sources.extra.password", application.owner().password(),
                "rowlock.outbox.sources.extra.principal", "User:extra"));
        return settings;
    }

    /** An unknown name or a rejected value stops the start. */
    @BeforeAll
    void startWithEverySetting() throws Exception {
        node.start();
        try (Admin admin = admin()) {
            ConfigResource allNodes = new ConfigResource(ConfigResource.Type.BROKER, "");
            for (Map.Entry<String, String> setting : RUN_TIME_SETTINGS.entrySet()) {
                SampleData.set(admin, allNodes, setting.getKey(), setting.getValue());
            }
        }
    }

    @AfterAll
    void stop() {
        node.close();
        postgres.close();
    }

    @Test
    void brokerSettingsAreInEffect() throws Exception {
        try (Admin admin = admin()) {
            Config config = describe(admin, new ConfigResource(ConfigResource.Type.BROKER, "1"));
            Map<String, String> expected = released("node-settings.txt");
            expected.keySet().removeIf(name -> !name.startsWith(BROKER));
            expected.putAll(BROKER_SETTINGS_WITHOUT_DEFAULT);
            RUN_TIME_SETTINGS.forEach((name, value) -> expected.put(BROKER + name, value));
            assertThat(expected)
                    .allSatisfy((name, value) -> assertSetting(config, name.substring(BROKER.length()), value));
        }
    }

    @Test
    void topicSettingsAreAcceptedAndKeepTheirDefaults() throws Exception {
        Map<String, String> settings = released("topic-settings.txt");
        try (Admin admin = admin()) {
            admin.createTopics(List.of(
                            new NewTopic("all-set", 1, (short) 1).configs(settings),
                            new NewTopic("defaults", 1, (short) 1)))
                    .all()
                    .get();
            Config allSet = describe(admin, new ConfigResource(ConfigResource.Type.TOPIC, "all-set"));
            settings.forEach((name, value) -> assertSetting(allSet, name, value));
            // Kafka lacks these settings, so a topic lists them only while they are set.
            settings.keySet()
                    .removeIf(name -> name.startsWith("confluent.")
                            || name.endsWith(".schema.validation")
                            || name.startsWith("retention.consumers")
                            || name.equals("deletion.protection")
                            || name.equals("remote.log.outage.policy"));
            Config defaults = describe(admin, new ConfigResource(ConfigResource.Type.TOPIC, "defaults"));
            settings.forEach((name, value) -> assertSetting(defaults, name, value));
        }
    }

    @Test
    void groupSettingsKeepTheirDefaults() throws Exception {
        try (Admin admin = admin()) {
            ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "defaults");
            Map<String, String> settings = released("group-settings.txt");
            settings.replaceAll(CHANGED_GROUP_DEFAULTS::getOrDefault);
            Config defaults = describe(admin, group);
            for (Map.Entry<String, String> setting : settings.entrySet()) {
                // As in Kafka, an internal setting is listed only while it is set.
                if (defaults.get(setting.getKey()) == null) {
                    SampleData.set(admin, group, setting.getKey(), setting.getValue());
                }
            }
            Config config = describe(admin, group);
            settings.forEach((name, value) -> assertSetting(config, name, value));
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
    }

    private static Config describe(Admin admin, ConfigResource resource) throws Exception {
        return Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
    }

    private static void assertSetting(Config config, String name, String value) {
        assertThat(config.get(name)).as(name).isNotNull();
        assertThat(Objects.toString(config.get(name).value(), "")).as(name).isEqualTo(value);
    }

    /** The position of a column counts too, because scripts read {@code SELECT *}. */
    @Test
    void viewsKeepTheirColumnsAndFunctionsTheirSignatures() throws Exception {
        assertThat(SqlNames.of(postgres.access())).containsAll(RELEASE.lines("sql-names.txt"));
    }

    @Test
    void anApplicationsDatabaseGetsTheReleasedViewsAndFunctions() throws Exception {
        assertThat(SqlNames.of(application.owner())).containsAll(RELEASE.lines("application-sql-names.txt"));
    }

    @Test
    void commandsKeepTheirOptions() {
        assertThat(CommandNames.of(node)).containsAll(RELEASE.lines("command-names.txt"));
    }

    /** The requests need an empty registry. */
    @Test
    void registryRoutesKeepTheirStatusesAndFields() {
        assertThat(RegistryResponses.of(node, RELEASE.lines("registry-requests.txt")))
                .containsAll(RELEASE.lines("registry-responses.txt"));
    }

    /** Each command starts a JVM. */
    @Test
    @LongTier
    @Timeout(1800)
    void commandsKeepTheirExitCodesAndJsonFields(@TempDir Path files) throws Exception {
        PostgresAccess database = OutboxDatabase.createEmpty(postgres.access(), "commands");
        try (RowlockProcess empty = TestServers.node("released-commands", database.nodeSettings())) {
            assertThat(CommandOutputs.of(empty, database, RELEASE.lines("commands.txt"), files))
                    .containsAll(RELEASE.lines("command-outputs.txt"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/q/health", "/q/health/started", "/q/health/live", "/q/health/ready", "/q/metrics"})
    void httpRoutesRespond(String path) throws Exception {
        URL url = new URL("http://127.0.0.1:" + node.httpPort() + path);
        Wait.await(path + " responds with 200")
                .until(() -> ((HttpURLConnection) url.openConnection()).getResponseCode(), status -> status == 200);
    }
}
