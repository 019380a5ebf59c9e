package io.rowlock.schema.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import io.rowlock.schema.SchemaType;
import io.rowlock.schema.UndecodableRecordException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import org.jspecify.annotations.Nullable;

/**
 * Collects the JSON text of a record. Decoders write as they read, so the limits on this text's length and nesting also
 * bound their loops and their recursion.
 */
public final class JsonOutput {

    /** The member that names the type of an object. No field of Avro or Protobuf can have this name. */
    public static final String TYPE = "@type";

    /** What the text is for. */
    public enum Form {
        /** Has all that is needed to encode the record again. */
        COMPLETE,
        /** Identifies a row of a table, so it must not change between releases. */
        KEY,
        /** Only its errors matter. */
        DISCARDED
    }

    interface Decoder {
        void decode(JsonOutput output) throws IOException;
    }

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Limits.NESTING)
                    .build())
            .build();

    private final Form form;
    private final LimitedWriter writer;
    private final JsonGenerator json;

    private JsonOutput(Form form, int payloadBytes, Writer target) throws IOException {
        this.form = form;
        this.writer = new LimitedWriter(payloadBytes, target);
        this.json = FACTORY.createGenerator(writer);
    }

    public Form form() {
        return form;
    }

    public JsonGenerator json() {
        return json;
    }

    /** Raises the limit for a member that takes no bytes in the record, and whose name and value have this length. */
    public void allowMember(int length) {
        writer.allow(length + ",'':''".length());
    }

    public void writeType(String name) throws IOException {
        allowMember(TYPE.length() + name.length());
        json.writeStringField(TYPE, name);
    }

    /** Writes a string, and never holds a long one in memory. */
    public void writeUtf8(InputStream bytes, int length) throws IOException {
        if (length <= ChunkedText.CHUNK_LENGTH) {
            json.writeString(text(ByteBuffer.wrap(bytes.readNBytes(length))));
        } else {
            json.writeString(new InputStreamReader(bytes, decoder()), -1);
        }
    }

    /** Decodes a string of the record. */
    public String text(ByteBuffer bytes) throws CharacterCodingException {
        return decoder().decode(bytes).toString();
    }

    /** A replacement character would change a value, and give two keys one row. Validation accepts what Java's deserializers accept. */
    private CharsetDecoder decoder() {
        return UTF_8.newDecoder()
                .onMalformedInput(form == Form.DISCARDED ? CodingErrorAction.REPLACE : CodingErrorAction.REPORT);
    }

    static String write(SchemaType type, Form form, int payloadBytes, Decoder decoder) {
        ChunkedText text = new ChunkedText();
        try {
            JsonOutput output = new JsonOutput(form, payloadBytes, text);
            try (output.json) {
                decoder.decode(output);
            }
        } catch (IOException e) {
            String cause = e instanceof JsonProcessingException json
                    ? JsonText.describe(json)
                    : e instanceof CharacterCodingException ? "A string is not UTF-8." : e.getMessage();
            throw new UndecodableRecordException(
                    Limits.abbreviate("The record cannot be decoded as " + type + ": " + cause), e);
        }
        return text.toString();
    }

    /** Runs a decoder for its errors. The generator's position names the field that the decoder was reading. */
    static void check(int payloadBytes, Decoder decoder) {
        JsonStreamContext position = null;
        try {
            JsonOutput output = new JsonOutput(Form.DISCARDED, payloadBytes, Writer.nullWriter());
            try (output.json) {
                decoder.decode(output);
            } finally {
                position = output.json.getOutputContext();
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
}
