package io.rowlock.embedded;

import io.rowlock.broker.group.store.OffsetCommit;
import io.rowlock.broker.group.store.OffsetKey;
import io.rowlock.ports.Disk;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Stores the committed offsets of all groups in a file in the data directory. */
final class OffsetsFile {

    private static final String NAME = "embedded-offsets";

    private final SnapshotFile file;

    /** @param disk may skip fsync; the file then survives a process crash, but not a power loss */
    OffsetsFile(Disk disk, Path root) {
        this.file = new SnapshotFile(disk, root.resolve(NAME));
    }

    List<OffsetCommit> read() throws IOException {
        return file.read(List.of(), in -> {
            List<OffsetCommit> offsets = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                offsets.add(offset(in));
            }
            return offsets;
        });
    }

    private static OffsetCommit offset(DataInputStream in) throws IOException {
        OffsetKey key = new OffsetKey(in.readUTF(), SnapshotFile.readId(in), in.readInt());
        return new OffsetCommit(key, in.readLong(), in.readInt(), in.readUTF(), null);
    }

    void write(List<OffsetCommit> offsets) throws IOException {
        file.write(out -> {
            out.writeInt(offsets.size());
            for (OffsetCommit offset : offsets) {
                out.writeUTF(offset.key().groupId());
                SnapshotFile.write(out, offset.key().topicId());
                out.writeInt(offset.key().partition());
                out.writeLong(offset.offset());
                out.writeInt(offset.leaderEpoch());
                out.writeUTF(offset.metadata());
            }
        });
    }
}
