package io.rowlock.schema.common;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rowlock.schema.ParsedSchema;
import io.rowlock.schema.SchemaType;
import io.rowlock.schema.Schemas;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Applies the limits to the operations of a format. */
public abstract class AbstractSchema implements ParsedSchema {

    private static final String TOO_COMPLEX = "The schemas are too complex to compare within %s steps and %s levels."
            .formatted(Limits.CHECK_STEPS, Limits.CHECK_DEPTH);

    private final SchemaType type;
    private final String canonical;
    private final int elements;
    private final Map<String, ParsedSchema> references;

    protected AbstractSchema(SchemaType type, String canonical, int elements, Map<String, ParsedSchema> references) {
        this.type = type;
        this.canonical = canonical;
        this.elements = elements;
        this.references = references;
    }

    /** Returns a text whose canonical form is the normalized one. */
    protected abstract String normalize();

    /** Returns the incompatibilities with a writer of the same format. */
    protected abstract Stream<String> compare(ParsedSchema writer, Budget budget);

    protected abstract void decode(byte[] payload, JsonGenerator json) throws IOException;

    @Override
    public final SchemaType type() {
        return type;
    }

    @Override
    public final String canonical() {
        return canonical;
    }

    @Override
    public final int elements() {
        return elements;
    }

    @Override
    public final String normalized() {
        return Schemas.parseStored(type, normalize(), references).canonical();
    }

    @Override
    public final List<String> incompatibilitiesWith(ParsedSchema writer) {
        if (writer.type() != type) {
            return List.of("The reader's schema type is %s, but the writer's is %s.".formatted(type, writer.type()));
        }
        try {
            return compare(writer, new Budget())
                    .map(Limits::abbreviate)
                    .distinct()
                    .limit(Limits.MESSAGES)
                    .toList();
        } catch (Budget.Exhausted | StackOverflowError e) {
            // The limit on levels fits the default stack size, but an operator may have chosen a smaller one.
            return List.of(TOO_COMPLEX);
        }
    }

    @Override
    public final String toJson(ByteBuffer payload) {
        byte[] bytes = new byte[payload.remaining()];
        payload.duplicate().get(bytes);
        return JsonOutput.write(type, bytes.length, json -> decode(bytes, json));
    }

    @Override
    public final String toString() {
        return canonical;
    }
}
