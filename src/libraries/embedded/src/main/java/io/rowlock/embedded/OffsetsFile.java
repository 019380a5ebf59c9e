package io.rowlock.embedded;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.coordinator.store.group.OffsetKey;
import io.rowlock.broker.coordinator.store.transaction.PendingOffset;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.ports.Disk;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Stores committed offsets and transactions in one file, so that a decision and its offsets are atomic. The transactions
 * follow the offsets, and are absent in files of release 0.0.1.
 */
final class OffsetsFile {

    private static final String NAME = "embedded-offsets";

    private final SnapshotFile file;

    /** @param disk may skip fsync; the file then survives a process crash, but not a power loss */
    OffsetsFile(Disk disk, Path root) {
        this.file = new SnapshotFile(disk, root.resolve(NAME));
    }

    InMemoryCoordinatorStore.Contents read() throws IOException {
        return file.read(new InMemoryCoordinatorStore.Contents(List.of(), List.of(), List.of(), 0), in -> {
            List<OffsetCommit> offsets = list(in, OffsetsFile::offset);
            return in.available() == 0
                    ? new InMemoryCoordinatorStore.Contents(offsets, List.of(), List.of(), 0)
                    : new InMemoryCoordinatorStore.Contents(
                            offsets, list(in, OffsetsFile::transaction), list(in, OffsetsFile::pending), in.readLong());
        });
    }

    static <T> List<T> list(DataInputStream in, SnapshotFile.Reader<T> element) throws IOException {
        List<T> elements = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            elements.add(element.read(in));
        }
        return elements;
    }

    private static OffsetCommit offset(DataInputStream in) throws IOException {
        OffsetKey key = new OffsetKey(in.readUTF(), SnapshotFile.readId(in), in.readInt());
        return new OffsetCommit(key, in.readLong(), in.readInt(), in.readUTF(), null);
    }

    private static PendingOffset pending(DataInputStream in) throws IOException {
        return new PendingOffset(in.readLong(), offset(in), in.readBoolean());
    }

    private static TransactionSnapshot transaction(DataInputStream in) throws IOException {
        return new TransactionSnapshot(
                in.readUTF(),
                in.readLong(),
                new ProducerEpochs(in.readLong(), in.readShort(), in.readLong(), in.readShort()),
                in.readInt(),
                state(in.readUTF()),
                in.readLong(),
                in.readBoolean(),
                new LinkedHashSet<>(list(in, each -> new PartitionId(SnapshotFile.readId(each), each.readInt()))),
                in.readLong(),
                in.readLong());
    }

    private static TransactionState state(String name) throws IOException {
        TransactionState state = TransactionState.named(name);
        if (state == null) {
            throw new IOException(NAME + " has the unknown transaction state '" + name + "'");
        }
        return state;
    }

    void write(InMemoryCoordinatorStore.Contents contents) throws IOException {
        file.write(out -> {
            out.writeInt(contents.offsets().size());
            for (OffsetCommit offset : contents.offsets()) {
                write(out, offset);
            }
            out.writeInt(contents.transactions().size());
            for (TransactionSnapshot transaction : contents.transactions()) {
                write(out, transaction);
            }
            out.writeInt(contents.pending().size());
            for (PendingOffset pending : contents.pending()) {
                out.writeLong(pending.producerId());
                write(out, pending.commit());
                out.writeBoolean(pending.superseded());
            }
            out.writeLong(contents.lastEpoch());
        });
    }

    private static void write(DataOutputStream out, OffsetCommit offset) throws IOException {
        out.writeUTF(offset.key().groupId());
        SnapshotFile.write(out, offset.key().topicId());
        out.writeInt(offset.key().partition());
        out.writeLong(offset.offset());
        out.writeInt(offset.leaderEpoch());
        out.writeUTF(offset.metadata());
    }

    private static void write(DataOutputStream out, TransactionSnapshot transaction) throws IOException {
        out.writeUTF(transaction.transactionalId());
        out.writeLong(transaction.baseSlotEpoch());
        out.writeLong(transaction.producer().producerId());
        out.writeShort(transaction.producer().epoch());
        out.writeLong(transaction.producer().lastProducerId());
        out.writeShort(transaction.producer().lastEpoch());
        out.writeInt(transaction.timeoutMs());
        out.writeUTF(transaction.state().displayName());
        out.writeLong(transaction.number());
        out.writeBoolean(transaction.epochBumped());
        out.writeInt(transaction.partitions().size());
        for (PartitionId partition : transaction.partitions()) {
            SnapshotFile.write(out, partition.topicId());
            out.writeInt(partition.index());
        }
        out.writeLong(transaction.startedAtMs());
        out.writeLong(transaction.updatedAtMs());
    }
}
