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

    AdmittedRecord(IncomingRecord record, DeliveredRecord delivery, Lease lease, HeldBytes held) {
        this.record = record;
        this.delivery = delivery;
        this.lease = lease;
        this.held = held;
        held.add(record.sizeInBytes());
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
