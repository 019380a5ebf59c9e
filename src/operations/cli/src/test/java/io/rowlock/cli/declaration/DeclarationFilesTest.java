package io.rowlock.cli.declaration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.admin.AclBinding;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Quotas;
import io.rowlock.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@SuppressWarnings("NullAway.Init")
class DeclarationFilesTest {

    private static final String TOPIC = """
            apiVersion: kafka.strimzi.io/v1beta2
            kind: KafkaTopic
            metadata:
              name: orders
            spec:
              partitions: 12
              config:
                retention.ms: 604800000
                preallocate: false
            """;
    private static final String USER = """
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaUser
            metadata:
              name: shop
            spec:
              authentication:
                type: scram-sha-512
              authorization:
                type: simple
                acls:
                  - resource: {type: topic, name: "*"}
                    operations: [Read, Write]
              quotas:
                producerByteRate: 1048576
            """;
    private static final String CLEAN = TOPIC + "---\n" + USER;

    @TempDir
    Path directory;

    private final StringWriter notes = new StringWriter();

    private Declarations read(Path source) {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                new PrintWriter(notes),
                Map.of(),
                () -> null);
        return DeclarationFiles.read(terminal, List.of(source.toString()));
    }

    private Declarations read(byte[] content) throws IOException {
        return read(Files.write(directory.resolve("a.yaml"), content));
    }

    private Declarations read(String content) throws IOException {
        return read(content.getBytes(UTF_8));
    }

    private static String withoutLocations(Declarations declarations) {
        return declarations.toString().replaceAll("location=[^,]*", "");
    }

    static Stream<byte[]> savedForms() {
        Stream<String> texts = Stream.of(
                CLEAN.replace("\n", "\r\n"),
                CLEAN.replace("\n", "\r"),
                CLEAN.replace("\n", "  \n").strip(),
                "\ufeff" + TOPIC + "\ufeff---\n" + USER,
                "%YAML 1.2\n---\n# only a comment\n---\n" + CLEAN + "...\n---\n",
                "# " + "\ud83d\ude00".repeat(1_000) + "\n# x" + "\ud83d\ude00".repeat(1_000) + "\n" + CLEAN,
                CLEAN.replace(" 12", " \"12\"")
                        .replace("604800000", "'6.048e+08'")
                        .replace("1048576", "1.048576e+06"),
                CLEAN.replace("604800000", "7d").replace("false", "off").replace("Read", "READ"),
                CLEAN.replace("  partitions: 12", "  <<: {partitions: 12, config: {}}\n  replicas: null"),
                CLEAN.replace("name: shop", "name: shop\n  labels: &any {type: topic}")
                        .replace("type: topic,", "<<: *any,"),
                CLEAN.replace("operations: [Read, Write]", "operations: [Read]\n        operation: Write"),
                "apiVersion: v1\nkind: List\nmetadata:\n  resourceVersion: \"\"\nitems:\n" + asItem(TOPIC)
                        + asItem(USER));
        return Stream.concat(
                texts.map(text -> text.getBytes(UTF_8)),
                Stream.of(CLEAN.getBytes(UTF_16), ("\ufeff" + CLEAN.replace("\n", "\r\n")).getBytes(UTF_16LE)));
    }

    /** As kubectl prints a resource. */
    private static String asItem(String resource) {
        String stored =
                resource.replace("metadata:\n", """
                metadata:
                  annotations:
                    kubectl.kubernetes.io/last-applied-configuration: |
                      {"kind":"KafkaTopic"}
                  creationTimestamp: "2026-01-31T08:00:00Z"
                  finalizers: [strimzi.io/topic-operator]
                  generation: 2
                  managedFields:
                  - fieldsV1:
                      f:spec:
                        .: {}
                  namespace: kafka
                  resourceVersion: "17"
                  uid: 0e0c9d4e-1111-4222-8333-444455556666
                """) + "status:\n  conditions:\n  - {status: \"True\", type: Ready}\n";
        return "- " + stored.indent(2).substring(2);
    }

    @ParameterizedTest
    @MethodSource("savedForms")
    void aFileReadsLikeTheCleanOneHoweverItWasSaved(byte[] content) throws IOException {
        assertThat(withoutLocations(read(content)))
                .isEqualTo(withoutLocations(read(CLEAN)))
                .contains("partitions=12", "value=604800000", "operation=WRITE", "producer_byte_rate=1048576.0");
    }

    @Test
    void aTabThatTheParserRejectsIsNamed() {
        assertThatThrownBy(() -> read(CLEAN.replace("  partitions", "\t# why\n  partitions")))
                .hasMessageContainingAll("a.yaml:6:", "Replace the tabs with spaces");
    }

    @Test
    void jsonWithTabsReadsLikeYaml() throws IOException {
        String json = "{\n\t\"apiVersion\": \"kafka.strimzi.io/v1\",\n\t\"kind\": \"KafkaTopic\",\n"
                + "\t\"metadata\": {\n\t\t\"name\":\"orders\"\n\t}\n}";
        assertThat(read(json).topics()).extracting(Declarations.Topic::name).containsExactly("orders");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            partitions: 12   | partitons: 12       | 6: The field spec.partitons is unknown. Did you mean partitions?
            operations:      | operatons:          | 22: The field spec.authorization.acls[0].operatons is unknown
            name: orders     | nmae: orders        | 4: The field metadata.nmae is unknown
            kind: KafkaTopic | Kind: KafkaTopic    | 2: The field Kind is unknown
            kind: KafkaTopic | kind: Secret        | 2: The field kind is 'Secret'. Write one of
            io/v1beta2       | io/v2               | 1: The field apiVersion is
            name: orders     | name: a/b           | 4: The field metadata.name is not a topic name
            partitions: 12   | partitions: 012     | 6: The field spec.partitions is '012', which YAML may read as an octal
            partitions: 12   | partitions: 1.5     | 6: The field spec.partitions is '1.5'. Write a whole number
            partitions: 12   | partitions: 1e99    | 6: The field spec.partitions is '1e99'. Write a whole number
            604800000        | ``                  | 8: The field spec.config.retention.ms has no value
            preallocate      | retention.ms        | 9: The field retention.ms is also in line 8
            ---              | ``                  | 11: The field apiVersion is also in line 1
            `  partitions`   | `\tpartitions`      | 6: This is not valid YAML
            "*"              | *                   | 21: This is not valid YAML
            "*"              | \u201c*\u201d       | 21: The field spec.authorization.acls[0].resource.name has a no-break space
            name: orders     | name:\u00a0orders   | 3: The field metadata has a no-break space
            name: orders     | name: {{ .Name }}   | 4: A key must be text. If this is a template
            name: orders     | name: !!binary AA== | 4: The value has a tag
            name: orders     | name: &a [*a]       | 4: The alias has no complete anchor
            name: orders     | name: a\bb          | 4: YAML does not allow the character U+0008
            name: shop       | name: ../shop       | 14: The field metadata.name names a password's file
            [Read, Write]    | [Read, Wirte]       | 22: The field spec.authorization.acls[0].operations[1] is 'Wirte'
            [Read, Write]    | []                  | 22: The field spec.authorization.acls[0].operations must list
            1048576          | 0                   | 24: The field spec.quotas.producerByteRate is '0'
            """)
    void anErrorNamesTheFileAndTheLine(String clean, String typed, String message) {
        assertThatThrownBy(() -> read(CLEAN.replace(clean, typed)))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith(directory.resolve("a.yaml") + ":" + message);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka.strimzi.io/v1, KafkaConnect",
        "kafka.strimzi.io/v1beta2, Kafka",
        "kafka.strimzi.io/v1, KafkaMirrorMaker2",
        "access.strimzi.io/v1alpha1, KafkaAccess",
        "example.com/v1, KafkaCluster",
        "v1, Secret",
        "apps/v1, Deployment"
    })
    void theKindOfAnotherToolIsSkippedAndDeclaresNothing(String api, String kind) throws IOException {
        String foreign = "{apiVersion: %s, kind: %s, data: {password: hunter2}}".formatted(api, kind);

        Declarations declared = read(foreign + "\n---\n" + CLEAN);

        assertThat(declared.topics()).hasSize(1);
        assertThat(declared.users()).hasSize(1);
        assertThat(notes.toString())
                .contains("a.yaml:1: Skipped the kind " + kind)
                .doesNotContain("hunter2");
        assertThatThrownBy(() -> read(foreign)).hasMessageContaining("There are no resources");
        assertThatThrownBy(() -> read("{kind: List, items: [" + foreign + "]}"))
                .hasMessageContaining("There are no resources");
    }

    @ParameterizedTest
    @CsvSource({
        "kafka.strimzi.io/v1, KafkaUsr, kind",
        "kafka.strimzi.io/v1, User, kind",
        "rowlock.io/v1, Quota, kind",
        "kafka.strimzy.io/v1, KafkaUser, apiVersion",
        "v1, kafkausers, kind",
        "v1, Lsit, kind",
        "null, Secret, kind"
    })
    void aMisspelledResourceIsNotSkipped(String api, String kind, String field) {
        assertThatThrownBy(() -> read(CLEAN + "---\n{apiVersion: %s, kind: %s}".formatted(api, kind)))
                .hasMessageContaining("The field " + field + " is '");
    }

    /** The default would turn a DENY into an ALLOW, or admit every host. */
    @ParameterizedTest
    @CsvSource({"type", "host"})
    void aBlankFieldOfARuleDoesNotSelectItsDefault(String field) {
        assertThatThrownBy(() -> read(CLEAN.replace("operations:", field + ":\n        operations:")))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("acls[0]." + field + " has no value");
    }

    @Test
    void otherMistakesAreRejectedWithoutQuotingAPassword() {
        assertThatThrownBy(() -> read(CLEAN.replace("sha-512", "sha-512\n    password: hunter2")))
                .hasMessageContaining("password must be a mapping")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> read(CLEAN + "---\n" + TOPIC)).hasMessageContaining("repeats the topic of");
        assertThatThrownBy(() -> read("# nothing\n---\n")).hasMessageContaining("There are no resources");
        assertThatThrownBy(() -> read(CLEAN.replace("shop", "sh\u00f6p").getBytes(ISO_8859_1)))
                .hasMessageContaining(":14: The line is not UTF-8");
        assertThatThrownBy(() -> read(CLEAN.getBytes(UTF_16LE))).hasMessageContaining(":1: The line is not UTF-8");
    }

    @Test
    void strimzisAnnotationsAndCertificateUsersKeepTheirMeaning() throws IOException {
        String paused = "metadata:\n  annotations: {strimzi.io/pause-reconciliation: 'true'}";
        assertThat(read(TOPIC.replace("metadata:", paused)).topics()).isEmpty();
        assertThat(read(TOPIC.replace("metadata:", "metadata:\n  annotations: {strimzi.io/managed: 'false'}"))
                        .topics())
                .isEmpty();
        assertThat(read(TOPIC.replace("spec:", "spec:\n  topicName: __consumer_offsets"))
                        .topics())
                .isEmpty();
        assertThat(notes.toString().lines()).hasSize(3).allMatch(note -> note.contains("Skipped"));
        assertThatThrownBy(() -> read(USER.replace("metadata:", paused)))
                .hasMessageContaining("not supported for users");

        Declarations certificate = read(USER.replace("scram-sha-512", "tls"));
        assertThat(certificate.users()).isEmpty();
        assertThat(certificate.acls()).extracting(AclBinding::principal).containsOnly("User:CN=shop");
        assertThat(certificate.quotas()).containsOnlyKeys(List.of(List.of(new Quotas.Part("user", "CN=shop"))));
    }

    @Test
    void aDirectoryIsReadLikeAMountedConfigMap() throws IOException {
        Path version = directory.resolve("..2026_01_31");
        Files.createDirectories(version.resolve("team"));
        Files.writeString(version.resolve("topics.yaml"), TOPIC);
        Files.writeString(version.resolve("team/users.YML"), USER);
        Files.createSymbolicLink(directory.resolve("..data"), version.getFileName());
        Files.createSymbolicLink(directory.resolve("topics.yaml"), Path.of("..data/topics.yaml"));
        Files.createSymbolicLink(directory.resolve("team"), Path.of("..data/team"));
        Files.createSymbolicLink(directory.resolve("loop"), Path.of("."));
        Files.writeString(directory.resolve("kustomization.yaml"), "resources: []");
        Files.writeString(directory.resolve("README.md"), "Not YAML: [");

        Declarations declared = read(directory);

        assertThat(declared.topics()).hasSize(1);
        assertThat(declared.users()).hasSize(1);
    }

    @Test
    void aPartlyMissingCheckoutIsAnError() throws IOException {
        Files.writeString(directory.resolve("topics.yaml"), TOPIC);
        Path users = Files.writeString(directory.resolve("users.yaml"), "\n");
        assertThatThrownBy(() -> read(directory)).hasMessageContaining("users.yaml, because it is empty");

        Files.writeString(users, "# None yet.\n");
        assertThat(read(directory).topics()).hasSize(1);

        Files.createSymbolicLink(directory.resolve("team"), Path.of("submodule/team"));
        assertThatThrownBy(() -> read(directory))
                .hasMessageContaining("team is a link to something that does not exist");
    }

    @Test
    void aSchemaFileMustBeBelowItsResource() throws IOException {
        Path team = Files.createDirectories(directory.resolve("team"));
        Files.writeString(team.resolve("a.avsc"), "\ufeff\"string\"\r\n");
        Path outside = Files.writeString(directory.resolve("secret"), "\"int\"");
        Files.createSymbolicLink(team.resolve("link.avsc"), outside);
        Path resource = team.resolve("schema.yaml");
        String schema = "{apiVersion: rowlock.io/v1, kind: Schema, metadata: {name: a}, spec: {file: '%s'}}";

        Files.writeString(resource, schema.formatted("a.avsc"));
        assertThat(read(team).schemas()).extracting(Declarations.Schema::text).containsExactly("\"string\"\n");
        for (String file : List.of("../secret", outside.toString(), "link.avsc")) {
            Files.writeString(resource, schema.formatted(file));
            assertThatThrownBy(() -> read(team)).hasMessageContaining("in or below the directory");
        }
        Files.writeString(resource, schema.replace("file: '%s'", "schema: x, references: [{name: b, resource: a}]"));
        assertThatThrownBy(() -> read(team)).hasMessageContaining("cycle of references");
    }
}
