package io.rowlock.cli.schema;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.cli.CommandRun;
import io.rowlock.cli.OnOneNode;
import io.rowlock.cli.registry.Registry;
import io.rowlock.cli.registry.SchemaSource;
import io.rowlock.cli.session.Connection;
import io.rowlock.schema.SchemaType;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class SchemaCommandTest extends OnOneNode {

    private static final String ORDER = """
            {"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}""";

    private final LocalRegistry registry;

    SchemaCommandTest() throws Exception {
        registry = new LocalRegistry();
    }

    @AfterAll
    void stopRegistry() {
        registry.close();
    }

    private CommandRun with(String input) {
        return command().variable("ROWLOCK_CLI_REGISTRY_URL", registry.url()).input(input);
    }

    private int register(String subject, String schema) {
        return with(schema).run("schema register --json", subject, "-").json().getInt("id");
    }

    private static String base64(ByteBuffer written) {
        byte[] bytes = new byte[written.position()];
        written.get(0, bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AVRO     | {"type":"record","name":"A","fields":[{"name":"id","type":"string"}]}
            PROTOBUF | syntax = "proto3"; message A { string id = 1; }
            JSON     | {"type":"object","properties":{"id":{"type":"string"}}}
            """)
    void registersEncodesAndDecodes(String type, String schema, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("schema.txt"), "\ufeff" + schema + "\r\n", UTF_16LE);
        String order = "{\"id\":\"zw\u00f6lf\"}\n";

        assertThat(with("").run("schema register " + type + "-value", file.toString())
                        .out())
                .startsWith("The " + type + " schema is version 1 of " + type + "-value, and has the id ");
        assertThat(with(order + "{\"id\":5}")
                        .start("produce --encode", type)
                        .expect(2)
                        .err())
                .contains("line 2", "does not match schema", "produced 1 record.");
        assertThat(with("").run("consume -e --decode", type).out()).isEqualTo(order);
    }

    @Test
    void printsTheExactBytesAndAHintUnlessItDecodes() {
        int id = register("exact-value", ORDER);
        with("{\"id\":\"a\"}").run("produce exact --schema-id " + id);

        CommandRun raw = with("").run("consume exact -e");
        assertThat(raw.bytes()).containsExactly(0, 0, 0, 0, id, 2, 'a', '\n');
        assertThat(raw.err()).contains("pass --decode");
    }

    @Test
    void decodesAtATerminalUnlessTheRegistryIsUnusable() {
        register("shown-value", ORDER);
        String orders = "{\"id\":\"a\"}\n{\"id\":\"b\"}\n";
        with(orders).run("produce shown --encode");

        assertThat(with("").typing().run("consume shown -e").out()).isEqualTo(orders);
        assertThat(with("").typing().run("consume shown -n 1 --json").out()).contains("\"value\":{\"id\":\"a\"}");

        CommandRun raw = with("").typing().run("consume shown -e --raw");
        assertThat(raw.out()).startsWith("\\u0000").hasLineCount(2);
        assertThat(raw.err()).isEmpty();

        CommandRun withoutAddress = command().typing().run("consume shown -e");
        assertThat(withoutAddress.out()).isEqualTo(raw.out());
        assertThat(withoutAddress.err()).hasLineCount(1).contains("pass --decode");

        CommandRun unreachable =
                command().typing().run("consume shown -e --registry-url http://127.0.0.1:" + FreePorts.take());
        assertThat(unreachable.out()).isEqualTo(raw.out());
        assertThat(unreachable.err()).hasLineCount(1).contains("printed unchanged", "Check --registry-url");
    }

    @Test
    void copiesDecodedKeysValuesAndTombstones() {
        int keyId = register("copy-key", "\"string\"");
        int valueId = register("copy-value", ORDER);
        String lines = """
                {"topic":"copy","partition":0,"offset":0,"timestamp":7,"key":"ab","keySchemaId":%d,"value":{"id":"\\u009b"},"valueSchemaId":%d,"headers":[]}
                {"topic":"copy","partition":0,"offset":1,"timestamp":8,"key":"c","keySchemaId":%d,"value":null,"headers":[]}
                """.formatted(keyId, valueId, keyId);
        with(lines).run("produce copy --from-json --encode --encode-key");

        assertThat(with("").run("consume copy -e -d --json").out()).isEqualTo(lines);
        assertThat(with("").run("consume copy -n 1 -d -f %k").out()).isEqualTo("\"ab\"");
    }

    @Test
    void followsReferencesAndSelectsAMessage() {
        register("shop/money v1.proto", "syntax = \"proto3\"; message Money { int32 cents = 1; }");
        with("syntax = \"proto3\"; import \"money.proto\"; message Other {} message Bill { Money total = 1; }")
                .run("schema register bills - -r", "money.proto=shop/money v1.proto:1");
        with("{\"total\":{\"cents\":3}}").run("produce billed --subject bills --message Bill");

        assertThat(with("").run("consume billed -e -d").out())
                .isEqualTo("{\"@type\":\"Bill\",\"total\":{\"cents\":3}}\n");
        assertThat(with("").run("schema show bills").err()).contains("--reference money.proto=shop/money v1.proto:1");
    }

    @Test
    void leavesOtherBytesUnchanged() {
        int id = register("mixed-value", "\"long\"");
        String numberKey = base64(ByteBuffer.allocate(8).putLong(((long) id << 24) + 0x808001));
        String unknown =
                base64(ByteBuffer.allocate(6).put((byte) 0).putInt(9999).put((byte) 0xff));
        String corrupt = base64(ByteBuffer.allocate(6).put((byte) 0).putInt(id).put((byte) 0xff));
        with("""
                {"keyBase64":"%s","value":"text"}
                {"valueBase64":"%s"}
                {"valueBase64":"%s"}
                {"valueBase64":"%s"}
                """.formatted(numberKey, unknown, unknown, corrupt)).run("produce mixed --from-json");

        CommandRun decoded = with("").run("consume mixed -e -d --json");
        assertThat(decoded.out()).isEqualTo(run("consume mixed -e --json"));
        assertThat(decoded.err()).hasLineCount(2).contains("offset 1 of mixed-0 with schema 9999", "offset 3");
    }

    @Test
    void checksListsAndShowsVersions() {
        int first = register("evolving", ORDER);
        String required = ORDER.replace("}]", "},{\"name\":\"total\",\"type\":\"int\"}]");
        String optional = required.replace("\"int\"", "\"int\",\"default\":0");

        CommandRun rejected =
                with(required).start("schema check evolving - --json").expect(1);
        assertThat(rejected.json().getBoolean("compatible")).isFalse();
        assertThat(rejected.err()).contains("total");
        assertThat(with(required).start("schema register evolving -").expect(1).err())
                .contains("total");
        assertThat(with(optional).run("schema check evolving -").out())
                .isEqualTo("The schema is compatible with evolving.\n");
        assertThat(with(required).run("schema check evolvnig -").err()).contains("has no versions");
        int second = register("evolving", optional);

        assertThat(with("").run("schema list evol --json").out())
                .isEqualTo(
                        "[{\"subject\":\"evolving\",\"version\":2,\"id\":" + second + ",\"schemaType\":\"AVRO\"}]\n");
        assertThat(with("").run("schema show evolving").out()).isEqualTo(optional + "\n");
        assertThat(with("").run("schema show evolving --version 1").out()).isEqualTo(ORDER + "\n");
        assertThat(with("").run("schema show --json --id " + first).json().getString("schema"))
                .isEqualTo(ORDER);
    }

    @Test
    void theCheckAcceptsARollbackToARegisteredVersion() {
        String narrow = "\"int\"";
        register("widened", narrow);
        register("widened", "\"long\"");

        assertThat(with(narrow).run("schema check widened -").err()).contains("is version 1 of widened");
    }

    @Test
    void listsMoreSubjectsThanAPageHas() {
        Registry client = new Registry(new Connection(Map.of(Connection.REGISTRY_URL, registry.url()), Wait.TIMEOUT));
        for (int number = 0; number < 101; number++) {
            client.register("paged-" + number, new SchemaSource(SchemaType.AVRO, ORDER, List.of()));
        }

        assertThat(with("").run("schema list paged-").out().lines().distinct()).hasSize(1 + 101);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | schema show missing                                     | See rowlock schema list.
            1 | schema show --id 9999                                   | not found
            1 | produce unregistered --encode                           | unregistered-value
            1 | schema check s - --type json                            | Invalid JSON schema
            2 | schema show                                             | either a subject
            2 | schema show ..                                          | write a name
            2 | schema register s missing.avsc                          | does not exist
            2 | schema register s - -r money                            | NAME=SUBJECT:VERSION
            2 | produce t --subject s --schema-id 1                     | only one of
            2 | consume t --decode --raw                                | only one of
            2 | schema list --registry-url 127.0.0.1                    | as in http://
            """)
    void explainsAFailure(int exitCode, String line, String message) {
        assertThat(with("{").start(line).expect(exitCode).err())
                .contains(message)
                .doesNotContain("Created");
    }

    @Test
    void rejectsUnreadableSchemasAndWrongAddresses() {
        assertThat(with(" \n").start("schema register s -").expect(2).err()).contains("is empty");
        assertThat(with("x".repeat((1 << 20) + 1))
                        .start("schema register s -")
                        .expect(2)
                        .err())
                .contains("more than 1048576");
        assertThat(with("").input("\"\u00e9\"".getBytes(ISO_8859_1))
                        .start("schema register s -")
                        .expect(2)
                        .err())
                .contains("as UTF-8");
        assertThat(fail(3, "schema list --timeout 1h --registry-url http://127.0.0.1:" + FreePorts.take()))
                .contains("Check --registry-url");
        assertThat(fail(2, "schema list --registry-url " + registry.url().replace("//", "//ada:s3cret@")))
                .contains("without a login")
                .doesNotContain("s3cret");
        assertThat(fail(1, "schema list --registry-url " + registry.url().replace("/registry", "/")))
                .contains("ends with /registry");
    }

    @ParameterizedTest
    @EnumSource(names = {"PAGES", "IGNORES_OFFSET", "PAGES_WITHIN_THE_CAP"})
    void importsWhatCappedListsLeaveOutAndReusesNoId(CappedRegistry.Behavior behavior) throws Exception {
        try (CappedRegistry source = new CappedRegistry(behavior);
                LocalRegistry target = new LocalRegistry()) {
            assertThat(command()
                            .run("schema import --yes", source.url(), "--registry-url", target.url())
                            .err())
                    .contains("without a subject are left out: 1");

            Registry imported =
                    new Registry(new Connection(Map.of(Connection.REGISTRY_URL, target.url()), Wait.TIMEOUT));
            assertThat(imported.latestVersions("").stream().map(Registry.Version::subject))
                    .containsExactlyElementsOf(source.subjects());
            assertThat(imported.version("a", Registry.LATEST).number()).isEqualTo(CappedRegistry.VERSIONS_OF_A);
            assertThat(imported.register("new", new SchemaSource(SchemaType.AVRO, ORDER, List.of()))
                            .id())
                    .isGreaterThan(CappedRegistry.WITHOUT_SUBJECT);
        }
    }

    @Test
    void importsNothingFromACappedListThatNothingCompletes() throws Exception {
        try (CappedRegistry source = new CappedRegistry(CappedRegistry.Behavior.NAMES_NO_VERSIONS);
                LocalRegistry target = new LocalRegistry()) {
            assertThat(fail(1, "schema import --yes", source.url(), "--registry-url", target.url()))
                    .contains("whose subjects cannot be read", "max-subjects", "Nothing was changed");
            assertThat(run("schema list --registry-url", target.url())).isEmpty();
        }
    }

    @Test
    void importsWithTheSameIdsUnlessTheyConflict() throws Exception {
        try (LocalRegistry source = new LocalRegistry();
                LocalRegistry target = new LocalRegistry();
                LocalRegistry used = new LocalRegistry()) {
            command().input("\"int\"").run("schema register z - --type AVRO --registry-url", source.url());
            command().input(ORDER).run("schema register a - --registry-url", source.url());
            command().input(ORDER).run("schema register other - --registry-url", used.url());
            String importInto = "schema import " + source.url() + " --registry-url";

            assertThat(command().run(importInto, target.url(), "--dry-run").err())
                    .containsPattern("2 +2 +2 ");
            assertThat(run("schema list --registry-url", target.url())).isEmpty();
            run(importInto, target.url(), "--yes");
            assertThat(run("schema list --registry-url", target.url()))
                    .isEqualTo(run("schema list --registry-url", source.url()));
            assertThat(command()
                            .run(importInto, target.url(), "--yes", "--json")
                            .json()
                            .getInt("newVersions"))
                    .isZero();

            assertThat(fail(1, importInto, used.url(), "--yes"))
                    .contains("version 1 of z with the id 1", "version 1 of other");
            command().input("\"long\"").run("schema register later - --type AVRO --registry-url", used.url());
        }
    }
}
