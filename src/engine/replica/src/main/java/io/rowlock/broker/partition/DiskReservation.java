package io.rowlock.broker.partition;

import io.rowlock.broker.partition.storage.DiskReserve;
import io.rowlock.broker.partition.storage.PartitionKey;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The disk space that one partition has reserved but not written yet. Confined to the partition's owner. */
final class DiskReservation {

    /** How long appends are rejected after a write hit a full disk, whatever free space the disk reports. */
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

    /** Reserves {@code bytes}. Returns null on success, otherwise the error message for the producer. */
    @Nullable
    String reserve(int bytes, boolean asInSyncFollower) {
        if (paused) {
            if (owner.nowNanos() - pausedSince < PAUSE.toNanos()) {
                return "the node's disk is full";
            }
            paused = false;
        }
        if (!(asInSyncFollower ? reserve.tryReserveInSync(bytes) : reserve.tryReserve(bytes))) {
            return reserve.rejectionMessage();
        }
        reservedBytes += bytes;
        return null;
    }

    /** Releases reserved bytes that will not be written. */
    void release(int bytes) {
        reservedBytes -= bytes;
        reserve.release(bytes);
    }

    /** Releases the whole reservation, after it was written or abandoned. */
    void releaseAll() {
        reserve.release(reservedBytes);
        reservedBytes = 0;
    }

    /** Pauses appends, because a write hit a full disk. */
    void onDiskFull(PartitionKey partition) {
        paused = true;
        pausedSince = owner.nowNanos();
        reserve.onDiskFull(partition);
    }
}
