package io.rowlock.systemtest.conventions;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.topic.TopicConfigs;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.Proves;
import io.rowlock.systemtest.RawConnection;
import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.Target;
import io.rowlock.systemtest.clients.KafkaToolListTest;
import io.rowlock.systemtest.differential.AcceptedDifference;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that {@code docs/reference/compatibility.md} and its related pages match a running node and the tests. To update
 * them after a change, use {@code -Dtest=CompatibilityTest -Drowlock.docs.write=true}.
 */
@ExtendWith(SharedBroker.class)
public class CompatibilityTest {
    private static final Path DOCS = ProjectLayout.root().resolve("docs");

    private final Map<ApiKeys, ApiVersion> served = new TreeMap<>();
    private final Set<Short> ownApiKeys = new TreeSet<>();

    @Test
    void thePagesSayWhatTheNodeAndTheTestsSay(ServerProcess server) {
        assumeTrue(Target.current() == Target.ROWLOCK, "the page is about Rowlock");
        askForApis(server);
        Map<String, String> parts = new TreeMap<>();
        parts.put("clients", clients());
        parts.put("tools", tools());
        parts.put("apis", apis());
        parts.put("apis-not-served", apisNotServed());
        parts.put("differences", differences());
        check("reference/compatibility.md", parts);
        check("contributing/testing.md", Map.of("client-tests", clientTests()));
    }

    /** {@link ConfigurationTest} writes this table from the definitions of the settings. */
    @Test
    void theTopicSettingsOnThePageAreThoseOfTheNode(ServerProcess server) throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK, "the page is about Rowlock");
        try (Admin admin = Clients.admin(server)) {
            // A node lists the settings of schema validation only where a topic sets them.
            // The default of min.insync.replicas needs three replicas, and this topic has one.
            Map<String, String> schemaDefaults = TopicConfigs.all().stream()
                    .filter(setting ->
                            TopicConfigs.isRowlocks(setting.name()) || setting.equals(TopicConfigs.MIN_INSYNC_REPLICAS))
                    .collect(Collectors.toMap(Setting::name, setting -> String.valueOf(setting.defaultValue())));
            String topic = Clients.topic(server, "compatibility", 1, schemaDefaults);
            String table = topicSettings(settings(admin, ConfigResource.Type.TOPIC, topic));
            assertThat(Files.readString(DOCS.resolve("reference/configuration.md")))
                    .contains("<!-- generated: topic-settings -->\n" + table + "<!-- end -->");
        }
    }

    private static void check(String path, Map<String, String> parts) {
        GeneratedParts page = new GeneratedParts(DOCS.resolve(path));
        String expected = page.with(parts);
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("regenerate %s with -Dtest=CompatibilityTest -Drowlock.docs.write=true", path)
                    .isEqualTo(expected);
        }
    }

    @Test
    void everyApiOfKafkasBrokersIsServedOrHasAReasonNotToBe(ServerProcess server) {
        assumeTrue(Target.current() == Target.ROWLOCK, "the page is about Rowlock");
        askForApis(server);
        List<ApiKeys> refused =
                NotServedApis.BY_REASON.values().stream().flatMap(List::stream).toList();
        assertThat(refused).doesNotHaveDuplicates().doesNotContainAnyElementsOf(served.keySet());
        assertThat(Stream.concat(served.keySet().stream(), refused.stream()))
                .containsExactlyInAnyOrderElementsOf(ApiKeys.brokerApis());
    }

    @Test
    void thePageListsTheApisThatKafkaDoesNotHave(ServerProcess server) throws IOException {
        assumeTrue(Target.current() == Target.ROWLOCK, "the page is about Rowlock");
        askForApis(server);
        String page = Files.readString(DOCS.resolve("reference/compatibility.md"));

        assertThat(ownApiKeys).isNotEmpty().allSatisfy(key -> assertThat(page).contains("\n| " + key + " | "));
    }

    @Test
    void theVersionsNamedAreThoseThatRun() throws IOException {
        Map<String, String> locks =
                Map.of("kafkajs", lock("kafkajs"), "@platformatic/kafka", lock("platformatic-kafka"));
        for (Proves proof : proofs().toList()) {
            String name = proof.client().split(" ", 2)[0];
            if (name.equals("kafka-clients")) {
                assertThat(proof.version()).isEqualTo(AppInfoParser.getVersion());
            }
            String lock = locks.get(name);
            if (lock != null) {
                assertThat(lock)
                        .containsPattern(
                                "node_modules/" + name + "\": \\{\\s+\"version\": \"" + proof.version() + "\"");
            }
        }
    }

    private static String lock(String client) throws IOException {
        return Files.readString(ProjectLayout.root()
                .resolve("src/harness/systemtest/src/test/javascript/" + client + "/package-lock.json"));
    }

    /** A node advertises the telemetry APIs only while there is a subscription. */
    private void askForApis(ServerProcess server) {
        try (Admin admin = Clients.admin(server)) {
            setSubscription(admin, AlterConfigOp.OpType.SET);
            try {
                readApiVersions(server);
            } finally {
                setSubscription(admin, AlterConfigOp.OpType.DELETE);
            }
        }
    }

    private static void setSubscription(Admin admin, AlterConfigOp.OpType operation) {
        Clients.done(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "compatibility"),
                        List.of(new AlterConfigOp(new ConfigEntry("interval.ms", "60000"), operation))))
                .all());
    }

    private void readApiVersions(ServerProcess server) {
        try (RawConnection connection = new RawConnection(server)) {
            connection.sendFrame(RawConnection.request(ApiKeys.API_VERSIONS.id, 0, 1, data -> {}));
            ByteBuffer answer = Objects.requireNonNull(connection.receive());
            answer.getInt();
            ApiVersionsResponseData data = new ApiVersionsResponseData(new ByteBufferAccessor(answer), (short) 0);
            for (ApiVersion api : data.apiKeys()) {
                if (ApiKeys.hasId(api.apiKey())) {
                    served.put(ApiKeys.forId(api.apiKey()), api);
                } else {
                    ownApiKeys.add(api.apiKey());
                }
            }
        }
    }

    private String apis() {
        MarkdownTable table = new MarkdownTable("key", "API", "versions");
        served.forEach((api, versions) -> {
            String ours = range(versions.minVersion(), versions.maxVersion());
            String kafkas = range(api.oldestVersion(), api.latestVersion(false));
            String difference = ours.equals(kafkas) ? "" : " (Kafka: " + kafkas + ")";
            table.row(Short.toString(api.id), api.name, ours + difference);
        });
        return "Unless noted, these are all stable versions of Kafka " + AppInfoParser.getVersion() + ".\n\n" + table;
    }

    private static String range(short first, short last) {
        return first == last ? Short.toString(first) : first + " to " + last;
    }

    private static String apisNotServed() {
        MarkdownTable table = new MarkdownTable("APIs", "reason");
        NotServedApis.BY_REASON.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getValue().get(0).id))
                .forEach(entry -> table.row(
                        entry.getValue().stream().map(api -> api.name).collect(joining(", ")), entry.getKey()));
        return table.toString();
    }

    public static List<ConfigEntry> settings(Admin admin, ConfigResource.Type type, String name) {
        ConfigResource resource = new ConfigResource(type, name);
        DescribeConfigsOptions withDocumentation =
                new DescribeConfigsOptions().includeDocumentation(true).includeSynonyms(true);
        Config config = Clients.get(admin.describeConfigs(List.of(resource), withDocumentation)
                        .all())
                .get(resource);
        return Objects.requireNonNull(config).entries().stream()
                .sorted(Comparator.comparing(ConfigEntry::name))
                .toList();
    }

    private static String topicSettings(List<ConfigEntry> settings) {
        MarkdownTable table = new MarkdownTable("topic setting", "default", "what it does");
        settings.forEach(
                setting -> table.row("`" + setting.name() + "`", code(setting.value()), documentation(setting)));
        return table.toString();
    }

    static String code(String value) {
        return value.isEmpty() ? "" : "`" + value + "`";
    }

    static String documentation(ConfigEntry setting) {
        return Objects.requireNonNull(setting.documentation(), setting.name());
    }

    private static String clients() {
        Map<String, Set<String>> versions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        proofs().forEach(proof -> versions.computeIfAbsent(proof.client(), client -> new TreeSet<>())
                .add(proof.version()));
        MarkdownTable run = new MarkdownTable("client, tool or engine", "versions");
        versions.forEach((client, tested) -> run.row(client, String.join("; ", tested)));
        MarkdownTable notRun = new MarkdownTable("tool", "versions", "checked by", "note");
        rows(KafkaToolListTest.resource("/tools-not-run.csv")).forEach(row -> notRun.row(row.toArray(String[]::new)));
        return run + "\nThe following have never been run with Rowlock:\n\n" + notRun;
    }

    private static String clientTests() {
        MarkdownTable table = new MarkdownTable("client or tool", "version", "what was run", "test");
        testClasses()
                .flatMap(test -> Arrays.stream(test.getAnnotationsByType(Proves.class))
                        .map(proof -> new String[] {
                            proof.client(), proof.version(), proof.what(), "`" + test.getSimpleName() + "`"
                        }))
                .sorted(Comparator.<String[], String>comparing(row -> row[0].toLowerCase(Locale.ROOT))
                        .thenComparing(row -> row[3]))
                .forEach(table::row);
        return table.toString();
    }

    /** The scripts whose tools {@link KafkaToolListTest} runs. A script is unsupported only if all its calls fail. */
    private static String tools() {
        Map<String, Set<String>> verdicts = new TreeMap<>();
        rows(KafkaToolListTest.table())
                .skip(1)
                .forEach(row -> verdicts.computeIfAbsent(
                                row.get(0).substring(row.get(0).lastIndexOf('.') + 1), tool -> new TreeSet<>())
                        .add(row.get(2)));
        List<List<String>> scripts =
                rows(KafkaToolListTest.resource("/kafka-scripts.csv")).toList();
        assertThat(scripts).map(row -> row.get(0)).containsExactlyInAnyOrderElementsOf(verdicts.keySet());

        MarkdownTable table = new MarkdownTable("script", "works", "note");
        scripts.stream()
                .filter(row -> !row.get(1).isEmpty())
                .sorted(Comparator.comparing(row -> row.get(1)))
                .forEach(row -> table.row(
                        code(row.get(1)), works(Objects.requireNonNull(verdicts.get(row.get(0)))), row.get(2)));
        return table.toString();
    }

    private static String works(Set<String> verdicts) {
        if (verdicts.equals(Set.of("refused"))) {
            return "no";
        }
        return verdicts.equals(Set.of("local")) ? "uses no node" : "yes";
    }

    private static Stream<List<String>> rows(String table) {
        return table.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line ->
                        Arrays.stream(line.split("\\|", -1)).map(String::strip).toList());
    }

    /** The differences that {@code DifferentialTest} accepts. */
    private static String differences() {
        MarkdownTable table = new MarkdownTable("difference", "why");
        for (AcceptedDifference each : AcceptedDifference.values()) {
            table.row(each.title(), each.reason());
        }
        return table.toString();
    }

    private static Stream<Proves> proofs() {
        return testClasses().flatMap(test -> Arrays.stream(test.getAnnotationsByType(Proves.class)));
    }

    /** The classes beside this one. */
    private static Stream<Class<?>> testClasses() {
        try {
            Path classes = Path.of(CompatibilityTest.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            try (Stream<Path> files = Files.walk(classes)) {
                List<Path> all = files.filter(file -> file.toString().endsWith("Test.class"))
                        .toList();
                return all.stream().map(file -> load(classes.relativize(file)));
            }
        } catch (IOException | URISyntaxException e) {
            throw new AssertionError("cannot find the test classes", e);
        }
    }

    private static Class<?> load(Path file) {
        String name = file.toString().replace(file.getFileSystem().getSeparator(), ".");
        try {
            return Class.forName(
                    name.substring(0, name.length() - ".class".length()),
                    false,
                    CompatibilityTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError("cannot load " + name, e);
        }
    }
}
