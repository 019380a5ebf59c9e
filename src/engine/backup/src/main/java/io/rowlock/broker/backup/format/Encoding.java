package io.rowlock.broker.backup.format;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32C;

/** Big-endian fields, and lists with their length. Readers get only bytes whose checksum was verified. */
final class Encoding {

    interface Writer<T> {
        void write(T value, DataOutputStream out) throws IOException;
    }

    interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    private Encoding() {}

    static <T> byte[] encode(T value, Writer<T> writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writer.write(value, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static <T> T decode(byte[] bytes, Reader<T> reader) throws IOException {
        return reader.read(new DataInputStream(new ByteArrayInputStream(bytes)));
    }

    /** The fields, followed by their CRC-32C. */
    static byte[] withChecksum(byte[] fields) {
        return ByteBuffer.allocate(fields.length + Integer.BYTES)
                .put(fields)
                .putInt(crc(fields))
                .array();
    }

    /** @throws IOException with a message that continues the name of the object */
    static <T> T decodeChecked(byte[] bytes, Reader<T> reader) throws IOException {
        int length = bytes.length - Integer.BYTES;
        if (length < 0 || crc(bytes, length) != ByteBuffer.wrap(bytes).getInt(length)) {
            throw new IOException(Bucket.BAD_CHECKSUM);
        }
        return decode(bytes, reader);
    }

    static <T> void writeList(Collection<T> values, Writer<T> writer, DataOutputStream out) throws IOException {
        out.writeInt(values.size());
        for (T value : values) {
            writer.write(value, out);
        }
    }

    static <T> List<T> readList(Reader<T> reader, DataInputStream in) throws IOException {
        List<T> values = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.add(reader.read(in));
        }
        return List.copyOf(values);
    }

    static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    static int crc(byte[] bytes) {
        return crc(bytes, bytes.length);
    }
}
