package io.rowlock.systemtest.conventions;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rowlock.broker.config.broker.BrokerConfigs;
import io.rowlock.broker.config.broker.NodeConfigs;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.group.GroupConfigs;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.node.config.NodeKeys;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code docs/reference/configuration.md} lists every setting with the node's own description. To update the
 * page after a change, use {@code -Dtest=ConfigurationTest -Drowlock.docs.write=true}.
 */
class ConfigurationTest {
    private static final String NOT_USED = " is not used by Rowlock: ";
    private static final Pattern OURS = Pattern.compile("rowlock\\.[a-z.<>-]*[a-z]");
    private static final Pattern DEFAULT_OF = Pattern.compile("^(The default of the \\w+ setting) (\\S+)\\. .*");

    @Test
    void thePageSaysWhatTheNodeSays() {
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("node-settings", nodeSettings());
        parts.put("broker-settings", brokerSettings());
        parts.put("topic-settings", topicSettings());
        parts.put("group-settings", groupSettings());
        parts.put("kafka-names", kafkaNames());
        parts.put("inactive-settings", inactiveSettings(true));
        parts.put("default-only-settings", inactiveSettings(false));
        GeneratedParts page = new GeneratedParts(ProjectLayout.root().resolve("docs/reference/configuration.md"));
        String expected = page.with(parts);
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("regenerate the page with -Dtest=ConfigurationTest -Drowlock.docs.write=true")
                    .isEqualTo(expected);
        }
    }

    private static String nodeSettings() {
        MarkdownTable table = new MarkdownTable("setting", "default", "what it does");
        NodeKeys.ALL.forEach(key ->
                table.row("`" + key.name() + "`", CompatibilityTest.code(key.defaultValue()), key.description()));
        return table.toString();
    }

    private static String brokerSettings() {
        MarkdownTable table = new MarkdownTable("broker setting", "default", "at run time", "what it does");
        BrokerConfigs.all().stream()
                .filter(Setting::effective)
                .forEach(setting -> table.row(
                        "`" + setting.name() + "`",
                        CompatibilityTest.code(Objects.requireNonNullElse(setting.defaultValue(), "")),
                        BrokerConfigs.isDynamic(setting.name()) ? "yes" : "no",
                        withoutRepetition(setting.fullDocumentation())));
        return table.toString();
    }

    /** The tables of topic and group settings already have the meaning of a default. */
    private static String withoutRepetition(String documentation) {
        return DEFAULT_OF.matcher(documentation).replaceFirst("$1 `$2`.");
    }

    private static String topicSettings() {
        return settings("topic setting", TopicConfigs.all().stream().sorted(Comparator.comparing(Setting::name)));
    }

    private static String groupSettings() {
        return settings("group setting", GroupConfigs.all().stream());
    }

    private static String settings(String kind, Stream<Setting> settings) {
        MarkdownTable table = new MarkdownTable(kind, "default", "what it does");
        settings.forEach(setting -> table.row(
                "`" + setting.name() + "`",
                CompatibilityTest.code(Objects.requireNonNullElse(setting.defaultValue(), "")),
                setting.fullDocumentation()));
        return table.toString();
    }

    private static String kafkaNames() {
        Map<String, Set<String>> byAdvice = new TreeMap<>();
        for (Setting setting : NodeConfigs.all()) {
            String rejection = String.valueOf(catchThrowable(() -> BrokerConfigs.accept(setting.name(), ""))
                    .getMessage());
            String advice = rejection.substring(rejection.indexOf(NOT_USED) + NOT_USED.length());
            byAdvice.computeIfAbsent(advice, key -> new TreeSet<>()).add(setting.name());
        }
        MarkdownTable table = new MarkdownTable("Kafka's", "Rowlock's");
        byAdvice.forEach((advice, names) -> table.row(families(names), withCode(advice)));
        return table.toString();
    }

    private static String inactiveSettings(boolean anyValue) {
        Map<String, Set<String>> byReason = new TreeMap<>();
        BrokerConfigs.all().stream()
                .filter(setting -> !setting.effective())
                .filter(setting -> setting.supportedValues().isEmpty() == anyValue)
                .forEach(setting -> byReason.computeIfAbsent(setting.limitation(), key -> new TreeSet<>())
                        .add(setting.name()));
        MarkdownTable table = new MarkdownTable("settings", "why they have no effect");
        byReason.forEach((reason, names) -> table.row(families(names), withCode(reason)));
        return table.toString();
    }

    private static String withCode(String text) {
        return OURS.matcher(text).replaceAll("`$0`");
    }

    private static String families(Set<String> names) {
        Set<String> all = Stream.concat(BrokerConfigs.all().stream(), NodeConfigs.all().stream())
                .map(Setting::name)
                .collect(toSet());
        return names.stream()
                .map(name -> "`" + family(name, names, all) + "`")
                .distinct()
                .collect(joining(", "));
    }

    /** The shortest prefix that only names in {@code sameAnswer} have, if several of them do. */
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
