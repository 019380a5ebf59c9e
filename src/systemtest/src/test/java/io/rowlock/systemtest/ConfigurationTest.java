package io.rowlock.systemtest;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.node.config.NodeKey;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * {@code docs/configuration.md} lists every setting, with the words of the node itself. After a change that it should follow:
 * {@code -Dtest=ConfigurationTest -Drowlock.docs.write=true}.
 */
@ExtendWith(SharedBroker.class)
class ConfigurationTest {
    private static final String MEANS_NOTHING = " means nothing here: ";
    private static final Pattern OURS = Pattern.compile("rowlock\\.[a-z.<>-]*[a-z]");

    @Test
    void thePageSaysWhatTheNodeSays(ServerProcess server) {
        assumeTrue(Target.current() == Target.ROWLOCK, "the page is about Rowlock");
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("node-settings", nodeSettings());
        try (Admin admin = Clients.admin(server)) {
            parts.put(
                    "broker-settings",
                    brokerSettings(CompatibilityTest.settings(admin, ConfigResource.Type.BROKER, "1")));
            parts.put("kafka-names", kafkaNames(admin));
        }
        GeneratedParts page = new GeneratedParts(ProjectLayout.root().resolve("docs/configuration.md"));
        String expected = page.with(parts);
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("docs/configuration.md: write it anew with -Dtest=ConfigurationTest -Drowlock.docs.write=true")
                    .isEqualTo(expected);
        }
    }

    private static String nodeSettings() {
        MarkdownTable table = new MarkdownTable("setting", "default", "what it does");
        NodeKey.ALL.forEach(
                key -> table.row("`" + key.name() + "`", CompatibilityTest.code(key.defaultValue()), key.meaning()));
        return table.toString();
    }

    private static String brokerSettings(List<ConfigEntry> settings) {
        MarkdownTable table = new MarkdownTable("broker setting", "default", "at run time", "what it does");
        settings.forEach(setting -> table.row(
                "`" + setting.name() + "`",
                defaultValue(setting),
                setting.isReadOnly() ? "no" : "yes",
                CompatibilityTest.documentation(setting)));
        return table.toString();
    }

    /** The shared broker sets some itself. */
    private static String defaultValue(ConfigEntry setting) {
        return setting.synonyms().stream()
                .filter(value -> value.source() == ConfigEntry.ConfigSource.DEFAULT_CONFIG)
                .map(value -> CompatibilityTest.code(value.value()))
                .findFirst()
                .orElse("");
    }

    /** By what the node says to who writes them. */
    private static String kafkaNames(Admin admin) {
        Set<String> all =
                KafkaSettingNamesTest.settings("kafka.server.KafkaConfig").keySet();
        Map<String, Set<String>> byAnswer = new TreeMap<>();
        KafkaSettingNamesTest.refusals(admin, new ConfigResource(ConfigResource.Type.BROKER, "1"), all)
                .forEach((name, refusal) -> {
                    int reason = refusal.indexOf(MEANS_NOTHING);
                    if (reason >= 0) {
                        String answer = refusal.substring(reason + MEANS_NOTHING.length());
                        byAnswer.computeIfAbsent(answer, key -> new TreeSet<>()).add(name);
                    }
                });
        MarkdownTable table = new MarkdownTable("Kafka's", "ours, or why there is none");
        // What to write instead comes first.
        for (boolean instead : List.of(true, false)) {
            byAnswer.forEach((answer, names) -> {
                if (answer.contains("write rowlock.") == instead) {
                    table.row(
                            names.stream()
                                    .map(name -> "`" + family(name, names, all) + "`")
                                    .distinct()
                                    .collect(joining(", ")),
                            OURS.matcher(answer).replaceAll("`$0`"));
                }
            });
        }
        return table.toString();
    }

    /** The shortest beginning that only names of the same answer have, if several do. */
    private static String family(String name, Set<String> sameAnswer, Set<String> all) {
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            String prefix = name.substring(0, dot + 1);
            List<String> members =
                    all.stream().filter(other -> other.startsWith(prefix)).toList();
            if (members.size() > 1 && sameAnswer.containsAll(members)) {
                return prefix + "*";
            }
        }
        return name;
    }
}
