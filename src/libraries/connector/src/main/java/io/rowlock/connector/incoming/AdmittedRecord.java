package io.rowlock.connector.incoming;

import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.commit.DeliveredRecord;
import io.rowlock.connector.transaction.PartitionLeases.Lease;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A record of an assigned partition that is tracked, from its admission to its outcome. Thread-safe. */
final class AdmittedRecord {

    final IncomingRecord record;
    final DeliveredRecord delivery;
    final Lease lease;

    private final HeldBytes held;
    private final AtomicBoolean isHeld = new AtomicBoolean(true);

    /** The commit handler's metadata, once the record has had a message. */
    volatile @Nullable List<Object> metadata;

    /** Lowered after a transaction has failed that began with this record, and had others. */
    volatile int groupSizeMax = Integer.MAX_VALUE;

    private volatile Runnable restore = () -> {};

    AdmittedRecord(IncomingRecord record, DeliveredRecord delivery, Lease lease, HeldBytes held) {
        this.record = record;
        this.delivery = delivery;
        this.lease = lease;
        this.held = held;
        held.add(record.sizeInBytes());
    }

    /** Call it before a delivery that may be repeated from memory. A method owns its byte arrays, and may change them. */
    void saveBytes() {
        Runnable key = saved(record.key());
        Runnable value = saved(record.value());
        restore = () -> {
            key.run();
            value.run();
        };
    }

    private static Runnable saved(byte @Nullable [] bytes) {
        if (bytes == null) {
            return () -> {};
        }
        byte[] copy = bytes.clone();
        return () -> System.arraycopy(copy, 0, bytes, 0, copy.length);
    }

    /** Returns the record, with the bytes that were saved last. */
    IncomingRecord restored() {
        restore.run();
        return record;
    }

    /** False if the partition was revoked or rewound, so that the record is read again. */
    boolean isCurrent() {
        return !delivery.partition().isRevoked() && lease.isCurrent();
    }

    /** Makes room for later records. A second call does nothing. */
    void free() {
        if (isHeld.getAndSet(false)) {
            held.remove(record.sizeInBytes());
        }
    }
}
