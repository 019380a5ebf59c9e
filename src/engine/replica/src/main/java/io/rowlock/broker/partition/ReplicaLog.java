package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.partition.storage.FlushPolicy;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.LogFailedException;
import io.rowlock.log.LogProducers;
import io.rowlock.log.LogView;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.StageResult;
import io.rowlock.log.SyncRequest;
import io.rowlock.log.TruncationPostponedException;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.log.transaction.LinkBoundary;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps one replica's {@link PartitionLog} with disk space accounting, syncing and failure handling, for leader and
 * follower alike. Confined to the partition's owner.
 */
final class ReplicaLog {

    /** Callbacks to the log's replica, called on the owner. */
    interface Listener {

        /** A sync or a commit of the journal succeeded. */
        void onSynced();

        /** The log is unusable after a disk error or an internal error. */
        void onFailure(String what, Throwable cause);

        /** A write hit a full disk and is discarded. The log is read-only until {@link #onRolledBack}. */
        void onDiskFull();

        void onRolledBack();

        /** The number of written appends that are not acknowledged yet. */
        int waitingAppends();
    }

    /** An operation that modifies the log. */
    interface Change {
        void apply(PartitionLog log) throws IOException;
    }

    private static final String SYNC_FAILED = "cannot sync, and a retry could hide lost writes";

    private final PartitionKey key;
    private final Supplier<FlushPolicy> policy;
    private final Executor onOwner;
    private final Listener listener;
    private final LogSyncer syncer;
    private final DiskReservation reservation;
    private final JournalWaiters journalWaiters;
    private final JournalWaiters.Waiter journalWaiter = this::onJournalCommit;
    private boolean awaitsJournal;
    private @Nullable PartitionLog log;
    /** A write hit a full disk and is not rolled back yet. */
    private boolean rollingBack;

    /**
     * @param policy supplies the current flush policy
     * @param onOwner runs a task of this partition later, on the owner's own thread
     */
    ReplicaLog(
            PartitionKey key,
            PartitionOwner owner,
            ReplicaEnvironment environment,
            Supplier<FlushPolicy> policy,
            Executor onOwner,
            Listener listener) {
        this.key = key;
        this.policy = policy;
        this.onOwner = onOwner;
        this.listener = listener;
        this.journalWaiters = owner.journalWaiters();
        this.reservation = new DiskReservation(environment.reserve(), owner);
        this.syncer = new LogSyncer(owner, environment.syncPool(), environment.metrics(), new LogSyncer.Listener() {
            @Override
            public void onSynced(PartitionLog synced, @Nullable IOException failure) {
                ReplicaLog.this.onSynced(synced, failure);
            }

            @Override
            public int waitingAppends() {
                return listener.waitingAppends();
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

    /** Null unless the log is open. */
    @Nullable
    PartitionLog log() {
        return log;
    }

    /** Whether the log is open and writable. */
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

    /** A snapshot of the written log that any thread may read. */
    LogSnapshot snapshot() {
        return new LogSnapshot(requireOpen());
    }

    long startOffset() {
        return requireOpen().view().logStartOffset();
    }

    /** The log end offset, without staged batches. */
    long endOffset() {
        return requireOpen().view().logEndOffset();
    }

    /** Like {@link #endOffset}, with the staged batches. */
    long stagedEndOffset() {
        return requireOpen().stagedEndOffset();
    }

    /** Returns -1 if the log is empty. */
    int epochOfLastBatch() {
        LogView view = requireOpen().view();
        return view.logEndOffset() > view.logStartOffset() ? view.epochOf(view.logEndOffset() - 1) : -1;
    }

    /**
     * The offset up to which this replica has confirmed its log: synced if the flush policy requires that, otherwise
     * written.
     */
    long confirmedEndOffset() {
        return policy.get().syncBeforeAck() ? requireOpen().durability().durableEndOffset() : endOffset();
    }

    /** See {@link LogProducers#lastStableOffset}. */
    long lastStableOffset(long highWatermark) {
        return requireOpen().producers().lastStableOffset(highWatermark);
    }

    /** See {@link LogProducers#activeProducer}. Null also if the log has failed. */
    @Nullable
    ActiveProducer activeProducer(long producerId) {
        return log == null ? null : log.producers().activeProducer(producerId);
    }

    /** See {@link LogProducers#openTransactions}. */
    List<ActiveProducer> openTransactions() {
        return requireOpen().producers().openTransactions();
    }

    /** See {@link LogProducers#boundary}. */
    @Nullable
    LinkBoundary boundary() {
        return requireOpen().producers().boundary();
    }

    /** Reserves disk space. Returns null on success, otherwise the error message for the producer. */
    @Nullable
    String reserveSpace(int bytes) {
        return reservation.reserve(bytes, false);
    }

    /** Returns whether it has reserved the space. */
    boolean reserveAsFollower(int bytes, boolean isInSync) {
        return reservation.reserve(bytes, isInSync) == null;
    }

    /** Releases reserved bytes that will not be written. */
    void releaseSpace(int bytes) {
        reservation.release(bytes);
    }

    /** See {@link PartitionLog#findDuplicate}. After an I/O error it fails the replica and returns null. */
    StageResult.@Nullable Duplicate findDuplicate(ByteBuf batch) {
        try {
            return requireOpen().findDuplicate(batch);
        } catch (IOException e) {
            listener.onFailure("cannot append", e);
            return null;
        }
    }

    /** See {@link PartitionLog#stage}. After an I/O error it fails the replica and rejects the batch. */
    StageResult stage(ByteBuf batch, int leaderEpoch, AppendOrigin origin) {
        try {
            requireOpen().stampArrival(batch, origin);
            return requireOpen().stage(batch, leaderEpoch, origin);
        } catch (IOException e) {
            listener.onFailure("cannot append", e);
            return new StageResult.Rejected(ErrorCode.KAFKA_STORAGE_ERROR, "the log is offline");
        }
    }

    /** Writes the staged batches. Returns whether that succeeded. */
    boolean write() {
        return write(PartitionLog::write);
    }

    /** Writes fetched records, for which space is reserved. Returns whether that succeeded. */
    boolean appendAsFollower(ByteBuf records, ArrivalTimes arrivals) {
        return write(current -> current.appendAsFollower(records, arrivals));
    }

    private boolean write(Change write) {
        PartitionLog current = log;
        if (current == null) {
            return false;
        }
        current.durability().useJournal(policy.get().syncBeforeAck());
        if (!change("cannot write", write)) {
            return false;
        }
        reservation.releaseAll();
        if (current.durability().awaitsJournal()) {
            if (!awaitsJournal) {
                awaitsJournal = true;
                journalWaiters.add(journalWaiter);
            }
            journalWaiters.commitSoon();
        }
        return true;
    }

    /** As {@link JournalWaiters.Waiter#onCommit()}. */
    private boolean onJournalCommit() {
        PartitionLog current = log;
        if (current != null) {
            try {
                long before = current.durability().durableEndOffset();
                current.durability().confirmJournaled();
                if (current.durability().durableEndOffset() > before) {
                    listener.onSynced();
                }
            } catch (IOException e) {
                listener.onFailure(SYNC_FAILED, e);
            } catch (RuntimeException | Error e) {
                listener.onFailure("internal error", e);
            }
        }
        awaitsJournal = log != null && log.durability().awaitsJournal();
        return awaitsJournal;
    }

    /**
     * Modifies the log. Returns false if the log is not usable, a full disk postponed a truncation, or the change failed.
     * The listener is notified of a failure.
     *
     * @param what describes a failure, such as "cannot write"
     */
    boolean change(String what, Change change) {
        PartitionLog current = log;
        if (current == null || rollingBack) {
            return false;
        }
        try {
            change.apply(current);
            return true;
        } catch (TruncationPostponedException e) {
            reservation.onDiskFull(key);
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

    /** Discards the last write. Earlier records are still served, and appends resume after the rollback. */
    private void onDiskFull(PartitionLog current) {
        rollingBack = true;
        reservation.releaseAll();
        reservation.onDiskFull(key);
        listener.onDiskFull();
        // The rollback truncates and reads files. It must not run inline on the caller's thread.
        onOwner.execute(() -> rollBack(current));
    }

    private void rollBack(PartitionLog from) {
        if (log != from) {
            return;
        }
        try {
            from.rollBackFailedWrite();
        } catch (IOException | RuntimeException e) {
            listener.onFailure("cannot roll back a write that hit a full disk", e);
            return;
        }
        rollingBack = false;
        listener.onRolledBack();
    }

    /** Starts a sync if the flush policy requires one. */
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
            listener.onFailure(SYNC_FAILED, failure);
        }
    }

    /** Runs {@code task} when no sync is running. */
    void whenNotSyncing(Runnable task) {
        syncer.whenIdle(task);
    }

    /** Starts a sync of the log and its indexes, and returns whether it did. No other sync may be running. */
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
            return current.durability().captureCheckpoint();
        } catch (IOException | RuntimeException e) {
            listener.onFailure("cannot sync", e);
            return null;
        }
    }

    /** Starts the sync that a clean close needs, on the sync pool. No other sync may be running. */
    void syncForClose() {
        PartitionLog current = log;
        if (current != null && !rollingBack && !current.durability().isFullySynced()) {
            startCheckpoint();
        }
    }

    /** Stops using the log. Returns it for the caller to close, or null if it was not open. */
    @Nullable
    PartitionLog detach() {
        PartitionLog last = log;
        log = null;
        rollingBack = false;
        reservation.releaseAll();
        return last;
    }
}
