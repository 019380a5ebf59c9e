package io.rowlock.ports.schema;

import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A key or value in the wire format of Confluent's serializers, split into its schema's id and the rest. */
public record FramedPayload(SchemaId id, ByteBuffer payload) {
    private static final int NUMERIC_BYTES = 1 + Integer.BYTES;
    private static final int GUID_BYTES = 1 + 2 * Long.BYTES;

    /** The name of the header that has the id, if the key or value does not start with it. */
    public static String headerName(boolean isKey) {
        return isKey ? "__key_schema_id" : "__value_schema_id";
    }

    /**
     * Returns null if the bytes name no schema.
     *
     * @param header the value of the last header with {@link #headerName}. After the id, it has Protobuf's message indexes
     */
    public static @Nullable FramedPayload of(byte[] bytes, byte @Nullable [] header) {
        ByteBuffer frame = ByteBuffer.wrap(header == null ? bytes : header);
        SchemaId id;
        if (frame.remaining() >= NUMERIC_BYTES && frame.get(0) == 0) {
            id = new SchemaId.Numeric(frame.position(1).getInt());
        } else if (frame.remaining() >= GUID_BYTES && frame.get(0) == 1) {
            id = new SchemaId.Guid(new UUID(frame.position(1).getLong(), frame.getLong()));
        } else {
            return null;
        }
        return new FramedPayload(
                id,
                header == null
                        ? frame.slice()
                        : ByteBuffer.allocate(frame.remaining() + bytes.length)
                                .put(frame)
                                .put(bytes)
                                .flip());
    }
}
