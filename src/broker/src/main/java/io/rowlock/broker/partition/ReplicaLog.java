package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.storage.FlushPolicy;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.LogFailedException;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.StageResult;
import io.rowlock.log.SyncRequest;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The log of one replica, whoever leads: what is written to it, when it is synced, and what a full disk or a failure makes of
 * it. Confined to the partition's owner.
 */
final class ReplicaLog {

    /** Whose log it is. Called on the owner. */
    interface Listener {

        /** More is durable. */
        void onSynced();

        /** The log can be used no longer, because of its disk or a broken rule. */
        void onFailure(String what, Throwable cause);

        /** A write met a full disk: nothing of it counts, and the log can only be read until {@link #onRolledBack}. */
        void onDiskFull();

        void onRolledBack();

        /** How many appends are written and wait for a sync. */
        int waitingAppends();
    }

    /** Something that is done to the log. */
    interface Change {
        void apply(PartitionLog log) throws IOException;
    }

    private final PartitionKey key;
    private final Supplier<FlushPolicy> policy;
    private final Executor onOwner;
    private final Listener listener;
    private final LogSyncer syncer;
    private final DiskReservation reservation;
    private @Nullable PartitionLog log;
    /** A write met a full disk and is not taken back yet. */
    private boolean rollingBack;

    /**
     * @param policy in force at the moment
     * @param onOwner runs tasks of this partition on the owner's own thread, later
     */
    ReplicaLog(
            PartitionKey key,
            PartitionOwner owner,
            ReplicaEnvironment environment,
            Supplier<FlushPolicy> policy,
            Executor onOwner,
            Listener replica) {
        this.key = key;
        this.policy = policy;
        this.onOwner = onOwner;
        this.listener = replica;
        this.reservation = new DiskReservation(environment.reserve(), owner);
        this.syncer = new LogSyncer(owner, environment.syncPool(), environment.metrics(), new LogSyncer.Listener() {
            @Override
            public void onSynced(PartitionLog synced, @Nullable IOException failure) {
                ReplicaLog.this.onSynced(synced, failure);
            }

            @Override
            public int waitingAppends() {
                return replica.waitingAppends();
            }

            @Override
            public void syncIfDue(boolean timeIsUp) {
                ReplicaLog.this.syncIfDue(timeIsUp);
            }
        });
    }

    void attach(PartitionLog opened) {
        log = opened;
    }

    /** Null unless it is open. */
    @Nullable
    PartitionLog log() {
        return log;
    }

    /** Whether it is open and can be changed. */
    boolean isUsable() {
        return log != null && !rollingBack;
    }

    boolean rollingBack() {
        return rollingBack;
    }

    private PartitionLog requireOpen() {
        PartitionLog current = log;
        if (current == null) {
            throw new IllegalStateException("the log of " + key + " is not open");
        }
        return current;
    }

    /** What is written, to read from on any thread. */
    LogSnapshot snapshot() {
        return new LogSnapshot(requireOpen());
    }

    /** The offset after the last that is written. */
    long endOffset() {
        return requireOpen().view().logEndOffset();
    }

    /** Up to where this replica has confirmed what is written. */
    long confirmedEndOffset() {
        return policy.get().syncBeforeAck() ? requireOpen().durableEndOffset() : endOffset();
    }

    /** Takes room on the disk for {@code bytes} to be written; if there is none, returns what to tell who sent them. */
    @Nullable
    String reserveSpace(int bytes) {
        return reservation.reserve(bytes);
    }

    /** Nothing will be written of so much that was taken. */
    void releaseSpace(int bytes) {
        reservation.release(bytes);
    }

    /** See {@link PartitionLog#findDuplicate}; where that fails, nothing is found. */
    StageResult.@Nullable Duplicate findDuplicate(ByteBuf batch) {
        try {
            return requireOpen().findDuplicate(batch);
        } catch (IOException e) {
            listener.onFailure("cannot append", e);
            return null;
        }
    }

    /** See {@link PartitionLog#stage}; where that fails, the batch is refused. */
    StageResult stage(ByteBuf batch, int leaderEpoch) {
        try {
            return requireOpen().stage(batch, leaderEpoch, AppendOrigin.CLIENT);
        } catch (IOException e) {
            listener.onFailure("cannot append", e);
            return new StageResult.Rejected(ErrorCode.KAFKA_STORAGE_ERROR, "the log is offline");
        }
    }

    /** Writes what is staged; returns whether that is done. */
    boolean write() {
        boolean written = change("cannot write", PartitionLog::write);
        if (written) {
            reservation.releaseAll();
        }
        return written;
    }

    /** Writes what a leader sent, for which there is room; returns whether that is done. */
    boolean appendAsFollower(ByteBuf records) {
        boolean written = change("cannot write", current -> current.appendAsFollower(records));
        if (written) {
            reservation.releaseAll();
        }
        return written;
    }

    /**
     * Does something to the log; returns whether it is done. Otherwise the log is not usable, or not any more, of which the
     * replica has been told.
     *
     * @param what cannot be done, where it fails
     */
    boolean change(String what, Change change) {
        PartitionLog current = log;
        if (current == null || rollingBack) {
            return false;
        }
        try {
            change.apply(current);
            return true;
        } catch (LogFailedException e) {
            if (e.outOfSpace()) {
                onDiskFull(current);
            } else {
                listener.onFailure(what, e);
            }
        } catch (IOException | RuntimeException e) {
            listener.onFailure(what, e);
        }
        return false;
    }

    /** Nothing of what was written last counts, everything before it is served on, and appends are tried again later. */
    private void onDiskFull(PartitionLog current) {
        rollingBack = true;
        reservation.releaseAll();
        reservation.onDiskFull(key);
        listener.onDiskFull();
        // This cuts and reads files, which is not for whoever happens to run the owner now.
        onOwner.execute(() -> rollBack(current));
    }

    private void rollBack(PartitionLog from) {
        if (log != from) {
            return;
        }
        try {
            from.rollBackFailedWrite();
        } catch (IOException | RuntimeException e) {
            listener.onFailure("cannot take back a write that met a full disk", e);
            return;
        }
        rollingBack = false;
        listener.onRolledBack();
    }

    /** Starts a sync if it is time for one. */
    void syncIfDue() {
        syncIfDue(false);
    }

    private void syncIfDue(boolean timeIsUp) {
        PartitionLog current = log;
        if (current == null || rollingBack) {
            return;
        }
        try {
            syncer.startIfDue(current, policy.get(), timeIsUp);
        } catch (IOException e) {
            listener.onFailure("cannot sync", e);
        }
    }

    private void onSynced(PartitionLog synced, @Nullable IOException failure) {
        if (log != synced) {
            return;
        }
        if (failure == null) {
            listener.onSynced();
        } else {
            listener.onFailure("cannot sync: what the disk holds is unknown, and a second try could not tell", failure);
        }
    }

    /** Runs {@code task} when no sync is under way. */
    void whenNotSyncing(Runnable task) {
        syncer.whenIdle(task);
    }

    /** Starts a sync of everything, with the indexes; none may be under way. Returns whether there is one now. */
    boolean startCheckpoint() {
        PartitionLog current = rollingBack ? null : log;
        SyncRequest request = current == null ? null : captureCheckpoint(current);
        if (current == null || request == null) {
            return false;
        }
        syncer.start(current, request);
        return true;
    }

    private @Nullable SyncRequest captureCheckpoint(PartitionLog current) {
        try {
            return current.captureCheckpoint();
        } catch (IOException | RuntimeException e) {
            listener.onFailure("cannot sync", e);
            return null;
        }
    }

    /** Starts a sync of what a clean close needs to find on disk, on the pool; none may be under way. */
    void syncForClose() {
        PartitionLog current = log;
        if (current != null && !rollingBack && !current.isFullySynced()) {
            startCheckpoint();
        }
    }

    /** It is served no longer; returns it to be closed, null if it was not open. */
    @Nullable
    PartitionLog detach() {
        PartitionLog last = log;
        log = null;
        rollingBack = false;
        reservation.releaseAll();
        return last;
    }
}
