package io.rowlock.broker.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Steps through the fields of one Protobuf message, without a schema. It does not recurse. */
final class ProtobufReader {

    private final CodedInputStream in;
    private int tag;
    private long number;
    private byte[] bytes = {};

    ProtobufReader(byte[] data) {
        in = CodedInputStream.newInstance(data);
    }

    /** Moves to the next field. Returns false after the last one. */
    boolean next() throws IOException {
        if (in.isAtEnd()) {
            return false;
        }
        try {
            tag = in.readTag();
            switch (WireFormat.getTagWireType(tag)) {
                case WireFormat.WIRETYPE_VARINT -> number = in.readInt64();
                case WireFormat.WIRETYPE_FIXED64 -> number = in.readFixed64();
                case WireFormat.WIRETYPE_FIXED32 -> number = in.readFixed32();
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> bytes = in.readByteArray();
                default -> throw unexpectedType();
            }
            return true;
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("the Protobuf message is malformed: " + e.getMessage(), e);
        }
    }

    /** Moves to the next field with this number. Returns false if there is none. */
    boolean next(int wanted) throws IOException {
        while (next()) {
            if (is(wanted)) {
                return true;
            }
        }
        return false;
    }

    boolean is(int wanted) {
        return WireFormat.getTagFieldNumber(tag) == wanted;
    }

    long varint() throws IOException {
        expect(WireFormat.WIRETYPE_VARINT);
        return number;
    }

    long fixed64() throws IOException {
        expect(WireFormat.WIRETYPE_FIXED64);
        return number;
    }

    String string() throws IOException {
        expect(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        return new String(bytes, UTF_8);
    }

    /** Returns a new reader of the current field's message. */
    ProtobufReader message() throws IOException {
        expect(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        return new ProtobufReader(bytes);
    }

    private void expect(int type) throws IOException {
        if (WireFormat.getTagWireType(tag) != type) {
            throw unexpectedType();
        }
    }

    private IOException unexpectedType() {
        return new IOException("the Protobuf field " + WireFormat.getTagFieldNumber(tag)
                + " has the unexpected wire type " + WireFormat.getTagWireType(tag));
    }
}
