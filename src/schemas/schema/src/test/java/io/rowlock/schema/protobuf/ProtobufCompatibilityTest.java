package io.rowlock.schema.protobuf;

import static io.rowlock.schema.SchemaType.PROTOBUF;
import static io.rowlock.schema.TestSchemas.assertVerdict;
import static io.rowlock.schema.TestSchemas.parse;

import io.rowlock.schema.ParsedSchema;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufCompatibilityTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int32 a = 1;                             | string b = 2;                            |
            uint32 a = 1;                            | uint64 renamed = 1;                      |
            E a = 1;                                 | int64 a = 1;                             |
            bool a = 1;                              | E a = 1;                                 |
            sint32 a = 1;                            | sint64 a = 1;                            |
            string a = 1;                            | repeated bytes a = 1;                    |
            repeated N a = 1;                        | .p.N a = 1;                              |
            int32 a = 1;                             | optional int32 a = 1;                    |
            optional int32 a = 1;                    | int32 a = 1;                             |
            map<int32, string> a = 1;                | map<int64, bytes> renamed = 1;           |
            map<int32, string> a = 1;                | ``                                       |
            enum Inner { X = 0; }                    | message Added {}                         |
            int32 a = 1;                             | oneof o { int32 a = 1; int32 b = 2; }    |
            oneof o { int32 a = 1; }                 | oneof o { int32 a = 1; int32 b = 2; }    |
            oneof o { int32 a = 1; int32 b = 2; }    | oneof q { int32 a = 1; int32 b = 2; }    |
            oneof o { int32 a = 1; int32 b = 2; }    | int32 a = 1; int32 b = 2;                |
            oneof o { int32 a = 1; int32 b = 2; }    | oneof o { int32 a = 1; } int32 b = 2;    |
            int32 a = 1;                             | repeated int32 a = 1;                    |
            optional int32 a = 1;                    | repeated int32 a = 1;                    | FIELD_NUMERIC_LABEL_CHANGED
            int32 a = 1;                             | string a = 1;                            | p.M.a = 1: the reader
            int32 a = 1;                             | sint32 a = 1;                            | FIELD_SCALAR_KIND_CHANGED
            fixed32 a = 1;                           | fixed64 a = 1;                           | FIELD_SCALAR_KIND_CHANGED
            float a = 1;                             | double a = 1;                            | FIELD_SCALAR_KIND_CHANGED
            int64 a = 1;                             | int32 a = 1;                             | FIELD_SCALAR_NARROWED
            int32 a = 1;                             | bool a = 1;                              | FIELD_SCALAR_NARROWED
            int32 a = 1;                             | uint64 a = 1;                            | FIELD_SCALAR_NARROWED
            uint32 a = 1;                            | int32 a = 1;                             | FIELD_SCALAR_NARROWED
            uint64 a = 1;                            | int64 a = 1;                             | FIELD_SCALAR_NARROWED
            sint64 a = 1;                            | sint32 a = 1;                            | FIELD_SCALAR_NARROWED
            fixed32 a = 1;                           | sfixed32 a = 1;                          | FIELD_SCALAR_NARROWED
            bytes a = 1;                             | string a = 1;                            | FIELD_SCALAR_NARROWED
            map<int32, int64> a = 1;                 | map<int32, int32> a = 1;                 | FIELD_SCALAR_NARROWED
            bytes a = 1;                             | N a = 1;                                 | FIELD_KIND_CHANGED
            map<int32, N> a = 1;                     | repeated N a = 1;                        | FIELD_KIND_CHANGED
            map<int32, N> a = 1;                     | map<string, N> a = 1;                    | p.M.AEntry.key
            M a = 1;                                 | N a = 1;                                 | FIELD_NAMED_TYPE_CHANGED
            repeated int32 a = 1;                    | int32 a = 1;                             | FIELD_NUMERIC_LABEL_CHANGED
            message Inner {}                         | ``                                       | p.M.Inner: the reader lacks this message
            message Inner { int32 a = 1; }           | message Inner { float a = 1; }           | p.M.Inner.a
            int32 a = 1; int32 b = 2;                | oneof o { int32 a = 1; int32 b = 2; }    | MULTIPLE_FIELDS_MOVED_TO_ONEOF
            int32 a = 1; oneof o { int32 b = 2; }    | oneof o { int32 a = 1; int32 b = 2; }    | FIELD_MOVED_TO_EXISTING_ONEOF
            oneof o { int32 a = 1; int32 b = 2; }    | oneof o { int32 a = 1; }                 | ONEOF_FIELD_REMOVED
            """)
    void comparesTheBodyOfAMessage(String writer, String reader, @Nullable String expected) {
        String file = "syntax = 'proto3'; package p; message N {} enum E { ZERO = 0; } message M { ";
        assertVerdict(parse(PROTOBUF, file + writer + "}"), parse(PROTOBUF, file + reader + "}"), expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message A {} message B {}           | message B {} message A {}           |
            enum E { A = 0; B = 1; }            | enum E { C = 0; }                   |
            message A { required int32 a = 1; } | message A { optional int32 a = 1; } |
            message A { optional int32 a = 1; } | message A { required int32 a = 1; } | REQUIRED_FIELD_ADDED
            message A {}                        | message A { required int32 a = 1; } | REQUIRED_FIELD_ADDED
            message A { required int32 a = 1; } | message A {}                        | REQUIRED_FIELD_REMOVED
            message A {}                        | message B {}                        | MESSAGE_REMOVED
            package a; message A {}             | package b; message A {}             | PACKAGE_CHANGED
            """)
    void comparesFiles(String writer, String reader, @Nullable String expected) {
        assertVerdict(parse(PROTOBUF, writer), parse(PROTOBUF, reader), expected);
    }

    @Test
    void comparesImportedMessages() {
        assertVerdict(orderWithPrice("int32"), orderWithPrice("int64"), null);
        assertVerdict(orderWithPrice("int32"), orderWithPrice("double"), "Price.cents = 1");
    }

    @Test
    void anImportedMessageMayMoveToAnotherPackage() {
        assertVerdict(orderWithPrice("v1", "int32"), orderWithPrice("v2", "int32"), null);
        assertVerdict(orderWithPrice("v1", "int32"), orderWithPrice("v2", "double"), "v2.Price.cents = 1");
    }

    private static ParsedSchema orderWithPrice(String type) {
        return orderWithPrice("v1", type);
    }

    private static ParsedSchema orderWithPrice(String inPackage, String type) {
        ParsedSchema price =
                parse(PROTOBUF, "package " + inPackage + "; message Price { optional " + type + " cents = 1; }");
        return parse(
                PROTOBUF,
                "import 'price.proto'; message Order { optional " + inPackage + ".Price price = 1; }",
                Map.of("price.proto", price));
    }
}
