package io.rowlock.node.backup;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.node.backup.LinkedOffsets.GroupTopic;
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
import org.jspecify.annotations.Nullable;

/**
 * The content of the section {@value #NAME}.
 *
 * @param nextProducerId lets a restore retire the producer ids that the records have
 * @param localCommits see {@link LinkedOffsets#readLocal}. Null in the backups of release 1.1.0 and earlier, whose readers stop before it
 */
record OffsetsSection(
        long nextProducerId,
        List<SavedOffset> offsets,
        @Nullable List<GroupTopic> localCommits) {

    static final String NAME = "offsets";

    private static final int FORMAT = 1;

    OffsetsSection(long nextProducerId, List<SavedOffset> offsets) {
        this(nextProducerId, offsets, null);
    }

    static OffsetsSection read(Sql sql, MetadataImage image) {
        List<SavedOffset> offsets = SavedOffsetRows.read(sql);
        return new OffsetsSection(
                sql.single("SELECT next_id FROM rowlock.producer_id", row -> row.getLong(1)),
                offsets,
                LinkedOffsets.readLocal(sql, image));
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
            writeId(each.topicId(), out);
            out.writeInt(each.partition());
            out.writeLong(each.offset());
            writeText(each.metadata(), out);
        }
        if (localCommits != null) {
            out.writeInt(localCommits.size());
            for (GroupTopic each : localCommits) {
                writeText(each.groupId(), out);
                writeId(each.topicId(), out);
            }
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
        return new OffsetsSection(nextProducerId, offsets, in.available() > 0 ? readLocalCommits(in) : null);
    }

    private static List<GroupTopic> readLocalCommits(DataInputStream in) throws IOException {
        List<GroupTopic> commits = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            commits.add(new GroupTopic(readText(in), new UUID(in.readLong(), in.readLong())));
        }
        return commits;
    }

    private static void writeId(UUID id, DataOutputStream out) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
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
