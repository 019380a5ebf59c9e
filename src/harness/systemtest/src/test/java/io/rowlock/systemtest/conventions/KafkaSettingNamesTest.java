package io.rowlock.systemtest.conventions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.broker.config.broker.NodeConfigs;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.process.ServerProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that every setting that Apache Kafka's own definitions have is described, accepts its default, and changes at
 * run time as in Kafka. The definitions are those that make Kafka's documentation.
 */
@ExtendWith(SharedBroker.class)
class KafkaSettingNamesTest {

    /** One setting, up to the next one. */
    private static final Pattern SETTING =
            Pattern.compile("id=\"(?:topic|broker)configs_([a-z0-9.]+)\".*?</tbody>", Pattern.DOTALL);

    private static final Pattern UPDATE_MODE = Pattern.compile("<th>Update Mode:</th><td>([a-z-]+)</td>");

    /** Like the other throttles, it is described only while it is set. */
    private static final String LOG_DIR_THROTTLE = "replica.alter.log.dirs.io.max.bytes.per.second";

    KafkaSettingNamesTest() {
        assumeTrue(Target.current() == Target.ROWLOCK);
    }

    /** Kafka's settings by name, each with how it is updated, if that is documented. */
    private static Map<String, String> settings(String definitions) {
        String html = KafkaTool.run(definitions).expectSuccess().out();
        Map<String, String> settings = new LinkedHashMap<>();
        Matcher each = SETTING.matcher(html);
        while (each.find()) {
            Matcher mode = UPDATE_MODE.matcher(each.group());
            settings.put(each.group(1), mode.find() ? mode.group(1) : "");
        }
        return settings;
    }

    private static Map<String, String> values(Admin admin, ConfigResource resource, Predicate<ConfigEntry> filter) {
        return CompatibilityTest.settings(admin, resource.type(), resource.name()).stream()
                .filter(entry -> entry.value() != null && filter.test(entry))
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    /** The error message for each value, or an empty string if it is accepted. */
    private static Map<String, String> refusals(Admin admin, ConfigResource resource, Map<String, String> values) {
        Map<String, KafkaFuture<Void>> answers = new LinkedHashMap<>();
        for (String name : values.keySet()) {
            AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, values.get(name)), OpType.SET);
            answers.put(
                    name,
                    admin.incrementalAlterConfigs(
                                    Map.of(resource, List.of(set)), new AlterConfigsOptions().validateOnly(true))
                            .all());
        }
        Map<String, String> refusals = new HashMap<>();
        answers.forEach((name, answer) -> {
            try {
                answer.get();
                refusals.put(name, "");
            } catch (ExecutionException e) {
                refusals.put(name, String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError(e);
            }
        });
        return refusals;
    }

    @Test
    void everyTopicSettingAcceptsItsDefault(ServerProcess server) {
        Map<String, String> names = settings("org.apache.kafka.storage.internals.log.LogConfig");
        assertThat(names).hasSizeGreaterThan(25);
        ConfigResource topic =
                new ConfigResource(ConfigResource.Type.TOPIC, Clients.topic(server, "all-settings", 1, Map.of()));
        try (Admin admin = Clients.admin(server)) {
            Map<String, String> defaults = values(admin, topic, entry -> true);
            assertThat(defaults).containsKeys(names.keySet().toArray(String[]::new));
            assertThat(refusals(admin, topic, defaults).values()).containsOnly("");
            String copy = Clients.topic(server, "copied-settings", 1, defaults);
            assertThat(values(admin, new ConfigResource(ConfigResource.Type.TOPIC, copy), entry -> true))
                    .isEqualTo(defaults);
            assertThat(refusals(admin, topic, Map.of("nobody.knows.this", "1")).values())
                    .singleElement()
                    .asString()
                    .contains("Unknown topic config name");
        }
    }

    @Test
    void everyBrokerSettingIsDescribedAndChangesAsInKafka(ServerProcess server) {
        Map<String, String> names = settings("kafka.server.KafkaConfig");
        assertThat(names).hasSizeGreaterThan(200);
        ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = Clients.admin(server)) {
            assertThat(CompatibilityTest.settings(admin, node.type(), node.name()))
                    .extracting(ConfigEntry::name)
                    .containsAll(names.keySet().stream()
                            .filter(name -> !name.endsWith(".throttled.rate") && !name.equals(LOG_DIR_THROTTLE))
                            .toList());
            assertThat(refusals(admin, node, values(admin, node, entry -> !entry.isReadOnly()))
                            .values())
                    .containsOnly("");
            assertThat(refusals(admin, node, Map.of("nobody.knows.this", "1")).values())
                    .singleElement()
                    .asString()
                    .contains("Unknown broker setting");
            List<String> otherwise = new ArrayList<>();
            for (ConfigEntry entry : Clients.get(
                            admin.describeConfigs(List.of(node)).values().get(node))
                    .entries()) {
                String mode = names.get(entry.name());
                if (mode != null
                        && !NodeConfigs.contains(entry.name())
                        && entry.isReadOnly() != mode.equals("read-only")) {
                    otherwise.add(entry.name() + " is " + mode + " in Kafka");
                }
            }
            assertThat(otherwise).isEmpty();
        }
    }

    /** kafbat UI reads this setting from the controller, and compares it as a number. */
    @Test
    void theControllerNamesTheKafkaReleaseWhoseProtocolItServes(ServerProcess server) {
        assumeTrue(Target.current() == Target.ROWLOCK, "Kafka 4 reports metadata.version instead");
        try (Admin admin = Clients.admin(server)) {
            ConfigResource controller = new ConfigResource(
                    ConfigResource.Type.BROKER,
                    Clients.get(admin.describeCluster().controller()).idString());
            assertThat(values(admin, controller, ConfigEntry::isReadOnly))
                    .containsEntry(
                            "inter.broker.protocol.version",
                            AppInfoParser.getVersion().replaceFirst("\\.\\d+$", ""));
        }
    }

    @Test
    void aBrokerDescribesItsIdListenersAndLogDirectory(ServerProcess server) {
        try (Admin admin = Clients.admin(server)) {
            Map<String, String> values =
                    values(admin, new ConfigResource(ConfigResource.Type.BROKER, "1"), entry -> true);
            assertThat(values).containsEntry("node.id", "1").containsEntry("broker.id", "1");
            assertThat(values.get("listeners")).startsWith("CLIENT://").contains(":" + server.clientPort());
            assertThat(values.get("advertised.listeners"))
                    .startsWith("CLIENT://")
                    .contains(":" + server.clientPort());
            assertThat(Clients.get(
                            admin.describeLogDirs(List.of(1)).descriptions().get(1)))
                    .containsOnlyKeys(values.get("log.dirs"));
        }
    }
}
