package io.rowlock.http.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Problems;
import io.rowlock.protocol.acl.AclOperation;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Encodes the keys or the values of one produce request with the latest schema of a subject. */
final class SchemaEncoding {

    /** A schema's defaults can make a record far larger than its JSON. */
    private static final long BYTES_MAX = 8 << 20;

    private final String part;
    private final RecordDecoder.@Nullable Encoder encoder;
    private final @Nullable String message;
    private @Nullable Integer schemaId;
    private long bytes;

    /**
     * @param part {@code key} or {@code value}
     * @param subject null leaves the content as it is
     */
    SchemaEncoding(Call call, RecordDecoder schemas, String part, @Nullable String subject, @Nullable String message) {
        if (subject == null && message != null) {
            throw Problems.invalid("The field " + part + "Message needs the field " + part + "Subject.");
        }
        if (subject != null) {
            call.require(AclOperation.WRITE, call.name("topic"));
        }
        this.part = part;
        this.encoder = subject == null ? null : schemas.encoder(call.gateway(), call.caller(), subject);
        this.message = message;
    }

    /** Makes {@link #apply} fail with any other schema. Null accepts each. */
    void requireSchema(@Nullable Integer id) {
        if (id != null && encoder == null) {
            throw Problems.invalid("The field " + part + "SchemaId needs the field " + part + "Subject.");
        }
        schemaId = id;
    }

    /** Null stays null, as in Kafka's serializers. */
    byte @Nullable [] apply(int index, byte @Nullable [] json) {
        if (encoder == null || json == null) {
            return json;
        }
        String field = "records[" + index + "]." + part;
        if (!ByteBufUtil.isText(Unpooled.wrappedBuffer(json), UTF_8)) {
            throw Problems.invalid("The field " + field + " is not UTF-8: a schema needs JSON text.");
        }
        byte[] encoded;
        try {
            encoded = encoder.encode(new String(json, UTF_8), message);
        } catch (HttpProblem mismatch) {
            throw new HttpProblem(mismatch.status(), "The field " + field + " is invalid. " + mismatch.detail());
        }
        if (schemaId != null && ByteBuffer.wrap(encoded).getInt(1) != schemaId) {
            throw new HttpProblem(
                    409, "The latest schema of the " + part + "s is no longer " + schemaId + ". Nothing was written.");
        }
        bytes += encoded.length;
        if (bytes > BYTES_MAX) {
            throw new HttpProblem(
                    413,
                    "The encoded " + part + "s exceed " + (BYTES_MAX >> 20) + " MiB: send fewer records at a time.");
        }
        return encoded;
    }
}
