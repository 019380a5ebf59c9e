package io.rowlock.client.internal.share;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.group.TopicIdPartition;
import io.rowlock.client.share.AcknowledgeType;
import io.rowlock.client.share.AcquiredRecord;
import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** An acquired record and the state of its lock. {@link HeldRecords} changes the fields, on the client's event loop. */
final class Delivery implements AcquiredRecord {

    final TopicIdPartition partition;
    final ShareSession session;
    final long acquiredNanos;
    final long bytes;
    /** When the response that started or renewed the lock arrived. The broker's lock therefore never lasts longer than the client's. */
    long lockedNanos;

    long deliveredNanos;
    boolean isRenewing;
    /** The result of the acknowledgement, or the loss of the lock. Null while the record is held. */
    @Nullable
    CompletionStage<Void> outcome;

    private final IncomingRecord record;
    private final HeldRecords owner;
    private final ClientLoop loop;

    Delivery(
            IncomingRecord record,
            TopicIdPartition partition,
            ShareSession session,
            HeldRecords owner,
            ClientLoop loop) {
        this.record = record;
        this.partition = partition;
        this.session = session;
        this.owner = owner;
        this.loop = loop;
        this.bytes = sizeOf(record);
        this.acquiredNanos = loop.now();
        this.lockedNanos = acquiredNanos;
    }

    /** The size of a record's key, value and headers. */
    static long sizeOf(IncomingRecord record) {
        long size = length(record.key()) + length(record.value());
        for (RecordHeader header : record.headers()) {
            size += header.name().length() + length(header.value());
        }
        return size;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Queues an acknowledgement in the session that acquired the record. */
    CompletionStage<Void> send(byte type) {
        return session.add(new Acknowledgement(
                partition, record.offset(), record.offset(), type, lockedNanos + session.lockNanos()));
    }

    @Override
    public IncomingRecord record() {
        return record;
    }

    @Override
    public Uni<Void> acknowledge(AcknowledgeType type) {
        return Uni.createFrom().completionStage(() -> loop.call(() -> owner.acknowledge(this, type)));
    }

    @Override
    public Uni<Void> renew() {
        return Uni.createFrom().completionStage(() -> loop.call(() -> owner.renew(this)));
    }

    @Override
    public String toString() {
        return record.toString();
    }
}
