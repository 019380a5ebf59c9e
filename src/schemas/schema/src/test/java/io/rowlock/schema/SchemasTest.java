package io.rowlock.schema;

import static io.rowlock.schema.SchemaType.AVRO;
import static io.rowlock.schema.SchemaType.JSON;
import static io.rowlock.schema.SchemaType.PROTOBUF;
import static io.rowlock.schema.TestSchemas.hex;
import static io.rowlock.schema.TestSchemas.parse;
import static io.rowlock.schema.TestSchemas.repeat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SchemasTest {

    static Stream<Arguments> savedByAnEditor() {
        return Stream.of(
                arguments(AVRO, "{'type':'array',@'items':'int'}"),
                arguments(JSON, "{'type':'array',@'items':{}}"),
                arguments(PROTOBUF, "syntax = 'proto3';@message A {@int32 a = 1;@int32 b = 2;@}"));
    }

    @ParameterizedTest
    @MethodSource
    void savedByAnEditor(SchemaType type, String text) {
        String saved = "\uFEFF// It's a {header}\r\n" + text.replace("@", " /* größe \" */\r\n\t") + " // end";
        assertThat(parse(type, saved).canonical())
                .isEqualTo(parse(type, text.replace("@", "")).canonical());
    }

    static Stream<Arguments> rejectsAStringThatIsNotUtf8() {
        return Stream.of(
                arguments(AVRO, "'string'", "02ff"),
                arguments(AVRO, "'string'", "808020" + "61".repeat((1 << 18) - 1) + "ff"),
                arguments(AVRO, "{'type':'map','values':'null'}", "0202ff00"),
                arguments(PROTOBUF, "syntax = 'proto3'; message A { string a = 1; }", "000a01ff"),
                arguments(PROTOBUF, "syntax = 'proto3'; message A { map<string, int32> a = 1; }", "000a030a01ff"));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource
    void rejectsAStringThatIsNotUtf8(SchemaType type, String text, String record) {
        ParsedSchema schema = parse(type, text);
        assertThatThrownBy(() -> schema.toJson(hex(record))).hasMessageContaining("not UTF-8");
        assertThatThrownBy(() -> schema.toKeyJson(hex(record))).hasMessageContaining("not UTF-8");
        schema.validate(hex(record));
    }

    static Stream<Arguments> rejectsASchemaBeyondALimit() {
        String longName = "n".repeat(1001);
        return Stream.of(
                arguments(AVRO, "empty", " \n"),
                arguments(JSON, "empty", "// nothing"),
                arguments(JSON, "longer than 1048576", "{'title':'" + "x".repeat(1 << 20) + "'}"),
                arguments(JSON, "(200)", "{'not':".repeat(50_000)),
                arguments(JSON, "exponent", "{'multipleOf':1e999999999}"),
                arguments(JSON, "(1000)", "{'properties':{'" + longName + "':{}}}"),
                arguments(AVRO, "(200)", "[".repeat(50_000)),
                arguments(
                        AVRO,
                        "longer than 1000",
                        "{'type':'fixed','size':1,'name':'A','namespace':'" + longName + "'}"),
                arguments(
                        AVRO,
                        "more than 5000",
                        "[" + repeat(5001, ",", i -> "{'type':'fixed','size':1,'name':'A" + i + "'}") + "]"),
                arguments(AVRO, "more than 200000", "{'type':'int','a':[" + "0,".repeat(200_000) + "0]}"),
                arguments(
                        AVRO,
                        "longest name times",
                        "{'type':'fixed','size':1,'name':'A','namespace':'" + "n".repeat(999) + "','aliases':["
                                + repeat(40_000, ",", i -> "'a" + i + "'") + "]}"),
                arguments(JSON, "more than 200000", "{'anyOf':[" + "{},".repeat(340_000) + "{}]}"),
                arguments(JSON, "more than 50000 subschemas", "{'anyOf':[" + "{},".repeat(49_999) + "{}]}"),
                arguments(PROTOBUF, "more than 32 parts", "message A {".repeat(50_000)),
                arguments(PROTOBUF, "more than 200 levels", "option (a) = " + "{a".repeat(50_000)),
                arguments(PROTOBUF, "more than 200000", ";".repeat(200_001)),
                arguments(PROTOBUF, "more than 200000", "IgAiACIA".repeat(70_000)),
                arguments(PROTOBUF, "limit is 300", repeat(301, "", i -> "import 'f" + i + "';")),
                arguments(PROTOBUF, "more than 5000", repeat(5001, "", i -> "message A" + i + " {}")),
                arguments(PROTOBUF, "longer than 1000", "package " + longName + ";"),
                arguments(PROTOBUF, "more than 32 parts", "package " + "a.".repeat(32) + "a;"),
                // Only the indentation of the canonical text makes this one too long.
                arguments(
                        PROTOBUF,
                        "longer than 1048576",
                        "message A {".repeat(30) + "reserved 1" + ",1".repeat(20_000) + ";" + "}".repeat(30)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource
    void rejectsASchemaBeyondALimit(SchemaType type, String message, String text) {
        assertThatThrownBy(() -> parse(type, text))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(message);
    }

    @Test
    void formatsDoNotMix() {
        ParsedSchema avro = parse(AVRO, "'string'");
        assertThatThrownBy(() -> parse(JSON, "{}", Map.of("other", avro)))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessage("The reference other has the type AVRO, but the schema has JSON.");
        assertThat(parse(JSON, "{}").incompatibilitiesWith(avro))
                .containsExactly("The reader's schema type is JSON, but the writer's is AVRO.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AVRO     | "int"        | org.apache.avro
            PROTOBUF | message A {} | com.google.protobuf
            JSON     | true         | io.rowlock.schema.json
            """)
    void loadsOnlyTheClassesOfTheFormatInUse(String type, String text, String expected) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        List<String> loaded = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                    @Override
                    protected Class<?> findClass(String name) throws ClassNotFoundException {
                        loaded.add(name);
                        return super.findClass(name);
                    }
                }) {
            Class<?> types = loader.loadClass(SchemaType.class.getName());
            loader.loadClass(Schemas.class.getName())
                    .getMethod("parse", types, String.class, Map.class)
                    .invoke(null, types.getField(type).get(null), text, Map.of());
        }
        assertThat(Stream.of("org.apache.avro", "com.google.protobuf", "io.rowlock.schema.json", "com.networknt")
                        .filter(library -> loaded.stream().anyMatch(name -> name.startsWith(library))))
                .containsExactly(expected);
    }
}
