package io.rowlock.schema.common;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import io.rowlock.schema.SchemaType;
import io.rowlock.schema.UndecodableRecordException;
import java.io.IOException;
import java.io.Writer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the JSON text of a record. Decoders write as they read, so the limits on this text's length and nesting also
 * bound their loops and their recursion.
 */
final class JsonOutput extends Writer {

    interface Decoder {
        void decode(JsonGenerator json) throws IOException;
    }

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Limits.NESTING)
                    .build())
            .build();

    private final StringBuilder text = new StringBuilder();
    private final int maxLength;

    private JsonOutput(int maxLength) {
        this.maxLength = maxLength;
    }

    static String write(SchemaType type, int payloadBytes, Decoder decoder) {
        JsonOutput output = new JsonOutput(Limits.decodedLength(payloadBytes));
        try (JsonGenerator json = FACTORY.createGenerator(output)) {
            decoder.decode(json);
        } catch (IOException e) {
            String cause = e instanceof JsonProcessingException json ? JsonText.describe(json) : e.getMessage();
            throw new UndecodableRecordException(
                    Limits.abbreviate("The record cannot be decoded as " + type + ": " + cause), e);
        }
        return output.text.toString();
    }

    /** Runs a decoder for its errors. The generator's position names the field that the decoder was reading. */
    static void check(int payloadBytes, Decoder decoder) {
        JsonStreamContext position = null;
        try (JsonGenerator json = FACTORY.createGenerator(new JsonOutput(Limits.decodedLength(payloadBytes)))) {
            try {
                decoder.decode(json);
            } finally {
                position = json.getOutputContext();
            }
        } catch (IOException e) {
            String cause = e instanceof JsonProcessingException json
                    ? JsonText.describe(json)
                    : String.valueOf(e.getMessage());
            throw path(position, true).mismatch(cause);
        }
    }

    /** The innermost array has not counted the element that failed. */
    private static FieldPath path(@Nullable JsonStreamContext context, boolean innermost) {
        if (context == null || context.inRoot()) {
            return FieldPath.ROOT;
        }
        FieldPath outer = path(context.getParent(), false);
        if (context.inArray()) {
            return outer.element(innermost ? context.getEntryCount() : context.getCurrentIndex());
        }
        return context.getCurrentName() == null ? outer : outer.field(context.getCurrentName());
    }

    @Override
    public void write(char[] characters, int offset, int length) throws IOException {
        if (text.length() + length > maxLength) {
            throw new IOException(
                    "Its JSON text is longer than " + maxLength + " characters, the limit for a record of its size.");
        }
        text.append(characters, offset, length);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
