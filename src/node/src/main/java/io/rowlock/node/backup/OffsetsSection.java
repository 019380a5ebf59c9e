package io.rowlock.node.backup;

import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.store.group.SavedOffsetRows;
import io.rowlock.store.jdbc.Sql;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The content of the section {@value #NAME}.
 *
 * @param nextProducerId lets a restore retire the producer ids that the records have
 */
record OffsetsSection(long nextProducerId, List<SavedOffset> offsets) {

    static final String NAME = "offsets";

    private static final int FORMAT = 1;

    static OffsetsSection read(Sql sql) {
        List<SavedOffset> offsets = SavedOffsetRows.read(sql);
        return new OffsetsSection(
                sql.single("SELECT next_id FROM rowlock.producer_id", row -> row.getLong(1)), offsets);
    }

    byte[] encode() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(FORMAT);
        out.writeLong(nextProducerId);
        out.writeInt(offsets.size());
        for (SavedOffset each : offsets) {
            out.writeUTF(each.kind().name());
            writeText(each.groupId(), out);
            out.writeLong(each.topicId().getMostSignificantBits());
            out.writeLong(each.topicId().getLeastSignificantBits());
            out.writeInt(each.partition());
            out.writeLong(each.offset());
            writeText(each.metadata(), out);
        }
        return bytes.toByteArray();
    }

    static OffsetsSection decode(byte[] content) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(content));
        int format = in.readInt();
        if (format != FORMAT) {
            throw new IOException("the section " + NAME + " has the unknown format " + format);
        }
        long nextProducerId = in.readLong();
        List<SavedOffset> offsets = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            offsets.add(new SavedOffset(
                    SavedOffset.Kind.valueOf(in.readUTF()),
                    readText(in),
                    new UUID(in.readLong(), in.readLong()),
                    in.readInt(),
                    in.readLong(),
                    readText(in)));
        }
        return new OffsetsSection(nextProducerId, offsets);
    }

    /** An escaped string can exceed the 65,535 bytes of {@code writeUTF}. */
    private static void writeText(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }
}
