package io.rowlock.schema.common;

import io.rowlock.schema.InvalidSchemaException;
import java.util.List;
import java.util.stream.Stream;

/** The limits of docs/reference/limits.md#schema-formats. Lengths are in characters. */
public final class Limits {

    public static final int SCHEMA_LENGTH = 1 << 20;
    /** Applies to the brackets of a schema, and to those of a decoded record. */
    public static final int NESTING = 200;

    public static final int NAME_LENGTH = 1_000;
    /** Applies to Avro's named types, and to Protobuf's definitions in braces. */
    public static final int TYPES = 5_000;

    /** Applies to the values of a schema or a record in JSON, the tokens of .proto text, and the fields of a descriptor. */
    public static final int ELEMENTS = 200_000;

    /** The memory that the decoder of a Protobuf record may hold besides the record and its JSON text. */
    public static final int DECODING_BYTES = 32 << 20;

    public static final int CHECK_STEPS = 1_000_000;
    public static final int CHECK_DEPTH = 500;
    public static final int MESSAGES = 20;
    public static final int MESSAGE_LENGTH = 1_000;

    /** Applies to a record's JSON text, and to the bytes that the text is encoded to. */
    public static final int RECORD_LENGTH = 16 << 20;

    public static final int NUMBER_LENGTH = 1_000;
    /** Arithmetic on a number such as 1e999999999 would take hours. */
    public static final int EXPONENT = 1_000;

    private static final int EXCERPT_LENGTH = 60;
    private static final int CHOICES_SHOWN = 12;
    private static final int DECODED_BASE_LENGTH = 4 << 10;
    private static final int DECODED_LENGTH_PER_BYTE = 100;
    private static final int ADDED_BASE_LENGTH = 256 << 10;
    private static final int ADDED_LENGTH_PER_BYTE = 2_000;

    private Limits() {}

    /** The text that defaults and type names may add to {@link #decodedLength}. They take no bytes in the record. */
    static long addedLength(int payloadBytes) {
        return ADDED_BASE_LENGTH + (long) ADDED_LENGTH_PER_BYTE * payloadBytes;
    }

    /** The longest JSON text of a record. Avro's nulls and empty records take no bytes, so a tiny record can claim millions. */
    static int decodedLength(int payloadBytes) {
        return (int) Math.min(RECORD_LENGTH, DECODED_BASE_LENGTH + (long) DECODED_LENGTH_PER_BYTE * payloadBytes);
    }

    public static void checkSchemaLength(int length) {
        if (length > SCHEMA_LENGTH) {
            throw new InvalidSchemaException(
                    "The schema is longer than " + SCHEMA_LENGTH + " characters. Split it, and use references.");
        }
    }

    public static void checkTypes(int count) {
        if (count > TYPES) {
            throw new InvalidSchemaException("The schema has more than " + TYPES + " definitions.");
        }
    }

    public static void checkElements(int count) {
        if (count > ELEMENTS) {
            throw new InvalidSchemaException("The schema has more than " + ELEMENTS
                    + " JSON values or Protobuf tokens. Remove the definitions that it does not use.");
        }
    }

    public static InvalidSchemaException nestedTooDeeply() {
        return new InvalidSchemaException("The schema is nested more than " + NESTING + " levels deep.");
    }

    /** Returns the name. Parsers copy a name into each name below it, so a long one could exhaust the heap. */
    public static String checkName(String name) {
        if (name.length() > NAME_LENGTH) {
            throw new InvalidSchemaException(
                    "The name " + name.substring(0, 40) + "... is longer than " + NAME_LENGTH + " characters.");
        }
        return name;
    }

    /** Shortens a message that may quote a large part of a schema. */
    public static String abbreviate(String message) {
        int half = MESSAGE_LENGTH / 2;
        return message.length() <= MESSAGE_LENGTH
                ? message
                : message.substring(0, half - 3) + "..." + message.substring(message.length() - half);
    }

    /** Shortens a name or a value that a message quotes. */
    public static String excerpt(String text) {
        return text.length() <= EXCERPT_LENGTH ? text : text.substring(0, EXCERPT_LENGTH) + "...";
    }

    /** Lists the first choices for a message. */
    public static String oneOf(Stream<String> choices) {
        List<String> shown =
                choices.limit(CHOICES_SHOWN + 1L).map(Limits::excerpt).toList();
        if (shown.size() <= 1) {
            return shown.isEmpty() ? "none" : shown.get(0);
        }
        return "one of "
                + (shown.size() > CHOICES_SHOWN
                        ? String.join(", ", shown.subList(0, CHOICES_SHOWN)) + " and others"
                        : String.join(", ", shown));
    }

    public static void checkEncodedSize(int bytes) {
        if (bytes > RECORD_LENGTH) {
            throw FieldPath.ROOT.mismatch("it takes more than " + RECORD_LENGTH + " bytes");
        }
    }
}
