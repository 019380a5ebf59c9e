package io.rowlock.broker.partition;

import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.PartitionKey;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What one partition has taken of the disk's room and not written yet. Confined to the partition's owner. */
final class DiskReservation {

    /** A disk that was full in the middle of a write is not tried for so long, whatever it says is free. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final DiskReserve reserve;
    private final PartitionOwner owner;
    private long reservedBytes;
    private boolean paused;
    private long pausedSince;

    DiskReservation(DiskReserve reserve, PartitionOwner owner) {
        this.reserve = reserve;
        this.owner = owner;
    }

    /** Takes room for {@code bytes}; if there is none, returns what to tell the producer. */
    @Nullable
    String reserve(int bytes) {
        if (paused) {
            if (owner.nowNanos() - pausedSince < PAUSE.toNanos()) {
                return "the disk of the node is full";
            }
            paused = false;
        }
        if (!reserve.tryReserve(bytes)) {
            return reserve.rejectionMessage();
        }
        reservedBytes += bytes;
        return null;
    }

    /** Nothing will be written of so much that was taken. */
    void release(int bytes) {
        reservedBytes -= bytes;
        reserve.release(bytes);
    }

    /** All that was taken is written, or given up. */
    void releaseAll() {
        reserve.release(reservedBytes);
        reservedBytes = 0;
    }

    /** A write met a full disk. */
    void onDiskFull(PartitionKey partition) {
        paused = true;
        pausedSince = owner.nowNanos();
        reserve.onDiskFull(partition);
    }
}
