package io.rowlock.broker.partition;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.cluster.store.ReplicaCondition;
import io.rowlock.broker.partition.PartitionOwner.FollowerFetch;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.broker.partition.metrics.TopicTraffic;
import io.rowlock.broker.partition.storage.CompactionState;
import io.rowlock.broker.partition.storage.FlushPolicy;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.CorruptLogException;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.directory.LogDirectory.Checkpoint;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.ports.DiskFullException;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One replica on this node, from being opened to being closed: what it is, which {@link Role} it has, and what it shows. Confined
 * to its owner, but for what says otherwise; {@link #view()} is what everybody else reads.
 */
public final class Partition {

    /**
     * How long an append to a partition with 1 replica may wait for its sync after the request's timeout. In Kafka that timeout
     * limits only the wait for followers, so even a timeout of 0 succeeds.
     */
    private static final long SYNC_GRACE_NANOS = 2_000_000_000L;

    private static final System.Logger LOG = System.getLogger(Partition.class.getName());

    /** A log that a full disk did not let be opened is not tried for so long. */
    private static final Duration REOPEN_DELAY = Duration.ofSeconds(5);

    private final PartitionKey key;
    private final TopicTraffic traffic;
    private final ReplicaEnvironment environment;
    private final PartitionOwner owner;
    private final PublishedView published = new PublishedView();
    private final FollowerLog followerLog;
    private volatile PartitionSettings settings;
    /** As the leader that this replica follows said last; 0 if none has. */
    private volatile long leaderHighWatermark;

    // Confined to the owner from here on.
    private final PendingAppends appends = new PendingAppends();
    private final ReplicaLog log;
    private final CompactionState compaction = new CompactionState();
    private final LogMaintenance maintenance;
    /** Null unless the log is open and the assignment known. */
    private @Nullable Role role;

    private @Nullable PartitionInfo assignment;
    /** Broker epoch of this node in the image that {@link #assignment} is from. */
    private long brokerEpoch;

    /** Changes only where all that waits for a sync is looked at again. */
    private FlushPolicy flushPolicy;

    private boolean writeQueued;
    private boolean closing;
    /** It is offline, but for want of room alone. */
    private boolean offlineForDiskSpace;

    Partition(
            PartitionKey key,
            TopicTraffic traffic,
            ReplicaEnvironment environment,
            PartitionOwner owner,
            PartitionSettings settings) {
        this.key = key;
        this.traffic = traffic;
        this.environment = environment;
        this.owner = owner;
        this.followerLog = new FollowerLog(this, owner);
        this.settings = settings;
        this.flushPolicy = effectiveFlushPolicy();
        this.log = new ReplicaLog(
                key,
                owner,
                environment,
                () -> flushPolicy,
                task -> owner.execute(this, task),
                new ReplicaLog.Listener() {
                    @Override
                    public void onSynced() {
                        flushPolicy = effectiveFlushPolicy();
                        onLogAdvanced();
                    }

                    @Override
                    public void onFailure(String what, Throwable cause) {
                        fail(what, cause);
                    }

                    @Override
                    public void onDiskFull() {
                        appends.rejectStaged(ErrorCode.KAFKA_STORAGE_ERROR, "the disk of the node is full");
                    }

                    @Override
                    public void onRolledBack() {
                        applyAssignment();
                        log.syncIfDue(false);
                    }

                    @Override
                    public int waitingAppends() {
                        return appends.waiting();
                    }
                });
        this.maintenance = new LogMaintenance(this, owner, log, published, compaction);
    }

    public PartitionKey key() {
        return key;
    }

    /** That of the topic on this node. Any thread. */
    public TopicTraffic traffic() {
        return traffic;
    }

    /** Those of all replicas on this node. Any thread. */
    public ReplicaMetrics metrics() {
        return environment.metrics();
    }

    /** The owner to hand appends to. */
    public PartitionOwner owner() {
        return owner;
    }

    /** What the owner last published. Any thread. */
    public PartitionView view() {
        return published.get();
    }

    /**
     * The followers in sync that have fetched under this leader's epoch, by node id, and where the log of each begins; empty
     * unless this replica leads. Any thread.
     */
    public Map<Integer, Long> inSyncFollowers() {
        return published.inSyncFollowers();
    }

    /** Has {@code listener} told of every change of what clients may see after this call. Any thread. */
    public void subscribe(PartitionListener listener) {
        published.subscribe(listener);
    }

    /** Any thread; the listener may still be told of a change under way. */
    public void unsubscribe(PartitionListener listener) {
        published.unsubscribe(listener);
    }

    /** As {@link #subscribe}, and also of all that is written, which replicas may read at once. Any thread. */
    public void subscribeToWrites(PartitionListener listener) {
        published.subscribeToWrites(listener);
    }

    /** Any thread; the listener may still be told of a change under way. */
    public void unsubscribeFromWrites(PartitionListener listener) {
        published.unsubscribeFromWrites(listener);
    }

    /** How many offsets the log ends below the high watermark, as the leader said last; 0 for the leader itself. Any thread. */
    public long lag() {
        PartitionView now = view();
        return now.status() == Status.FOLLOWING ? Math.max(0, leaderHighWatermark - now.endOffset()) : 0;
    }

    void setLeaderHighWatermark(long offset) {
        leaderHighWatermark = offset;
    }

    /** What the topic's settings mean here. Any thread. */
    public PartitionSettings settings() {
        return settings;
    }

    /** What whoever fetches from this replica's leader asks of it. Any thread. */
    public FollowerLog followerLog() {
        return followerLog;
    }

    /** Null unless it has that role, and for as long as it is not being closed. */
    @Nullable
    FollowerRole followerRole() {
        owner.assertOwned();
        return role instanceof FollowerRole follower && !closing ? follower : null;
    }

    /** Takes account of a follower's fetch, see {@link PartitionOwner#onFollowerFetch}. */
    void onFollowerFetch(FollowerSession session, FollowerFetch fetch, long nowNanos) {
        owner.assertOwned();
        if (role instanceof LeaderRole leader && !closing) {
            leader.onFollowerFetch(session, fetch, nowNanos);
        }
    }

    /** A follower asks for nothing here any more, see {@link PartitionOwner#onFollowerLeft}. */
    void onFollowerLeft(FollowerSession session) {
        owner.assertOwned();
        if (role instanceof LeaderRole leader && !closing && log.log() != null) {
            leader.onFollowerLeft(session);
        }
    }

    /** Has a leader look which followers have fallen behind for too long. */
    void checkIsr(Duration lagMax) {
        owner.assertOwned();
        if (role instanceof LeaderRole leader && !closing && log.isUsable()) {
            leader.checkIsr(lagMax.toNanos());
        }
    }

    /** See {@link LogStartOffsetManager#deleteRecords}. */
    void awaitLowWatermark(long offset, CompletableFuture<DeleteRecordsOutcome> outcome) {
        owner.assertOwned();
        if (role instanceof LeaderRole leader && !closing) {
            leader.awaitLowWatermark(offset, outcome);
        } else {
            outcome.complete(DeleteRecordsOutcome.failed(notServingError()));
        }
    }

    /**
     * The store has answered what this partition asked for.
     *
     * @param lostAnswers whether it was asked before and nobody knows what became of that
     */
    public void onIsrChangeResult(IsrChange change, IsrChangeResult result, boolean lostAnswers) {
        owner.assertOwned();
        if (role instanceof LeaderRole leader && !closing) {
            leader.onIsrChangeResult(change, result, lostAnswers);
        }
    }

    /**
     * Takes the opened log.
     *
     * @param highWatermark at least so far the log was confirmed when that was last noted, if it still has that
     */
    void onLogOpened(PartitionLog opened, long highWatermark) {
        owner.assertOwned();
        if (view().status() == Status.OFFLINE) {
            LOG.log(System.Logger.Level.INFO, "Partition {0} is no longer offline: the disk has space for it", key);
        }
        log.attach(opened);
        long known = Math.max(
                opened.view().logStartOffset(),
                Math.min(highWatermark, opened.view().logEndOffset()));
        published.publishToFollowers(this, view().withHighWatermark(known));
        applyAssignment();
        reportConditionIfChanged();
    }

    /**
     * Follows what the cluster agreed on, at once or when the log is open.
     *
     * @param inRegistration broker epoch of this node in the same image
     */
    void applyAssignment(PartitionInfo agreed, long inRegistration, PartitionSettings meaning) {
        owner.assertOwned();
        // What is staged carries the epoch so far.
        writeAndSync();
        assignment = agreed;
        brokerEpoch = inRegistration;
        settings = meaning;
        applyAssignment();
        reportConditionIfChanged();
    }

    /** Tells the cluster whether this replica can be served, where the metadata says something else. */
    private void reportConditionIfChanged() {
        boolean offline = view().status() == Status.OFFLINE;
        boolean knownOffline =
                assignment != null && assignment.offlineReplicas().contains(environment.nodeId());
        if (offline != knownOffline && (offline || log.log() != null) && !closing) {
            report(
                    offline
                            ? offlineForDiskSpace ? ReplicaCondition.DISK_FULL : ReplicaCondition.FAILED
                            : ReplicaCondition.ONLINE);
        }
    }

    private void report(ReplicaCondition condition) {
        environment.reports().report(key.id(), condition);
    }

    private FlushPolicy effectiveFlushPolicy() {
        return environment.unsyncedAcks().effectivePolicy(key.topicId(), settings.flushPolicy());
    }

    private void applyAssignment() {
        flushPolicy = effectiveFlushPolicy();
        PartitionInfo info = assignment;
        PartitionLog current = log.log();
        if (info == null || current == null || !log.isUsable() || closing) {
            return;
        }
        current.updateConfig(settings.log());
        if (info.leader() == environment.nodeId()) {
            makeLeader(info);
        } else {
            makeFollower(info);
        }
    }

    private void makeLeader(PartitionInfo info) {
        if (role instanceof LeaderRole leader && leader.epoch() == info.leaderEpoch()) {
            leader.updateAssignment(info, settings.minInSyncReplicas());
            return;
        }
        long start = log.endOffset();
        if (!log.change(
                "cannot record the start of leader epoch " + info.leaderEpoch(),
                current -> current.assignEpochStart(info.leaderEpoch(), start))) {
            return;
        }
        if (role instanceof FollowerRole follower) {
            follower.end(ErrorCode.NONE, "this replica leads");
        } else if (role instanceof LeaderRole leader) {
            leader.endForNextEpoch();
        }
        LeaderRole next = new LeaderRole(
                this, environment, log, published, appends, info, brokerEpoch, settings.minInSyncReplicas(), start);
        role = next;
        next.begin();
    }

    private void makeFollower(PartitionInfo info) {
        if (role instanceof FollowerRole follower && follower.follows(info.leader(), info.leaderEpoch())) {
            return;
        }
        if (role != null) {
            role.end(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the leader moved while the append waited");
        }
        FollowerRole next = new FollowerRole(this, environment, log, published, info.leader(), info.leaderEpoch());
        role = next;
        next.begin();
    }

    private void onLogAdvanced() {
        if (role != null && log.log() != null) {
            role.onLogAdvanced();
        }
    }

    /** Checks one batch and gives it its offsets; it is written by the next {@link #writeAndSync}. */
    void stage(PartitionAppend append) {
        owner.assertOwned();
        if (!(role instanceof LeaderRole leader) || closing || !log.isUsable()) {
            append.reject(notServingError(), null);
            return;
        }
        if (leader.stage(append) && !writeQueued) {
            writeQueued = true;
            owner.writeSoon(this);
        }
    }

    private ErrorCode notServingError() {
        if (log.rollingBack()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        ErrorCode error = view().status().error();
        return error == ErrorCode.NONE ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error;
    }

    /** What {@link PartitionOwner#writeSoon} asked for. */
    void writeQueued() {
        writeQueued = false;
        writeAndSync();
    }

    /** Writes everything staged, acknowledges what is confirmed by that alone, and has the rest synced. */
    private void writeAndSync() {
        writeStaged();
        log.syncIfDue(false);
    }

    /** Writes everything staged, and leaves it to a later call to have it synced. */
    void writeStaged() {
        owner.assertOwned();
        if (role instanceof LeaderRole leader) {
            leader.write();
        }
    }

    /** Ends the waiting of appends whose time is up; returns whether any wait on. */
    boolean expireAppends(long nowNanos) {
        boolean unreplicated = role instanceof LeaderRole leader && leader.isOnlyReplica();
        appends.expire(unreplicated ? nowNanos - SYNC_GRACE_NANOS : nowNanos);
        return appends.hasAcksAll();
    }

    /**
     * Runs a task that changes the log, with nothing staged; later if a write that met a full disk has to be taken back
     * first.
     */
    void whenWritten(Runnable task) {
        owner.assertOwned();
        writeStaged();
        if (log.rollingBack()) {
            owner.execute(this, () -> whenWritten(task));
        } else {
            task.run();
        }
    }

    /**
     * Runs a task that takes away parts of the log, later, on the owner's own thread: with nothing staged, and neither a sync nor
     * a compaction under way.
     */
    void runExclusively(Runnable task) {
        owner.execute(
                this,
                () -> compaction.pauseThen(() -> log.whenNotSyncing(() -> {
                    writeStaged();
                    if (log.rollingBack()) {
                        compaction.resume();
                        runExclusively(task);
                        return;
                    }
                    try {
                        task.run();
                    } finally {
                        compaction.resume();
                    }
                })));
    }

    /** Runs a task of this partition on the owner after {@code delay}. */
    void schedule(Duration delay, Runnable task) {
        owner.schedule(delay, () -> owner.execute(this, task));
    }

    /** What the log remembers of producers; nothing where it is not open. Any thread. */
    public CompletionStage<List<ActiveProducer>> activeProducers() {
        List<ActiveProducer> found = new ArrayList<>();
        return owner.run(this, () -> {
                    PartitionLog current = log.log();
                    if (current != null) {
                        found.addAll(current.activeProducers());
                    }
                })
                .thenApply(done -> found);
    }

    /** What is done to the log beside what its role does. */
    public LogMaintenance maintenance() {
        return maintenance;
    }

    /** Whether the log is being compacted. */
    public CompactionState compaction() {
        return compaction;
    }

    /**
     * Whether every replica is in sync, and so has every tombstone and marker that may go by its age: it was confirmed when it got
     * its horizon, {@code delete.retention.ms} ago, and the metadata here is not that old. A follower knows that of its metadata
     * only while the node's lease is held: without the store it goes on fetching, and does not hear who left.
     */
    public boolean isFullyReplicated() {
        owner.assertOwned();
        if (role instanceof LeaderRole leader) {
            return leader.isFullyReplicated();
        }
        PartitionInfo info = assignment;
        return info != null
                && info.inSyncReplicas().containsAll(info.replicas())
                && environment.leaseHeld().test(brokerEpoch);
    }

    boolean isClosing() {
        return closing;
    }

    boolean hasStagedAppends() {
        return appends.hasStaged();
    }

    /**
     * Syncs the log with its indexes, so that a crash need not look at what is there now; {@code done} gets what the
     * directory may remember, or null if the log is not open or fails.
     */
    public void checkpoint(Consumer<@Nullable Checkpoint> done) {
        owner.assertOwned();
        log.whenNotSyncing(() -> {
            writeStaged();
            PartitionLog current = log.log();
            if (current == null || !log.startCheckpoint()) {
                done.accept(null);
                return;
            }
            log.whenNotSyncing(() -> done.accept(log.log() == current ? checkpointOf(current) : null));
        });
    }

    private Checkpoint checkpointOf(PartitionLog current) {
        return Checkpoint.of(current, view().highWatermark());
    }

    /**
     * The disk is too full for its log to be opened: the partition is offline until it is {@link #onLogOpened}. Says so once, however
     * often that is tried.
     *
     * @param again tries it once more; called after a while, unless the partition has ended by then
     */
    void offlineForDiskSpace(DiskFullException cause, Runnable again) {
        owner.assertOwned();
        if (view().status() != Status.OFFLINE) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Partition {0} is offline: the disk is too full to open its log: {1}. It is opened once there is space:"
                            + " add some, or reassign partitions to other nodes.",
                    key,
                    cause.getMessage());
            end(Status.OFFLINE, "the partition is offline on this node: its disk is full");
            offlineForDiskSpace = true;
            reportConditionIfChanged();
        }
        schedule(REOPEN_DELAY, () -> {
            if (!closing && !view().status().isTerminal()) {
                again.run();
            }
        });
    }

    /** Takes the partition offline, loudly: the disk or its content cannot be trusted. */
    public void fail(String what, Throwable cause) {
        owner.assertOwned();
        LOG.log(
                System.Logger.Level.ERROR,
                "Partition {0} is offline: {1}: {2}. {3}",
                key,
                what,
                Objects.requireNonNullElse(cause.getMessage(), cause.toString()),
                cause instanceof CorruptLogException corrupt
                        ? corrupt.advice()
                        : "Check the disk, then restart the node to recover the partition.");
        LOG.log(System.Logger.Level.DEBUG, "Cause", cause);
        PartitionLog broken = end(Status.OFFLINE, "the partition is offline on this node: " + what);
        if (broken != null) {
            whenUnused(() -> closeLog(broken, false));
        }
        offlineForDiskSpace = false;
        if (!closing) {
            // Also where it is known to be offline: that may have been for want of room.
            report(ReplicaCondition.FAILED);
        }
    }

    /**
     * Takes no more appends, writes, syncs and acknowledges what is under way, then closes the log. {@code done} gets what
     * the directory may remember of it, or null if it must be recovered at the next start.
     */
    void close(Consumer<@Nullable Checkpoint> done) {
        owner.assertOwned();
        writeAndSync();
        closing = true;
        whenUnused(() -> {
            // On the pool, beside those of the other partitions: here they would come one after the other.
            log.syncForClose();
            log.whenNotSyncing(() -> finishClose(done));
        });
    }

    private void finishClose(Consumer<@Nullable Checkpoint> done) {
        PartitionLog current = log.log();
        Checkpoint checkpoint = null;
        if (current != null && closeLog(current, true)) {
            onLogAdvanced();
            checkpoint = checkpointOf(current);
        }
        end(Status.CLOSED, "the node is stopping");
        done.accept(checkpoint);
    }

    /** Stops serving a partition for good; {@code done} runs when its files are not used any more and can be removed. */
    void delete(Status status, String why, Runnable done) {
        owner.assertOwned();
        PartitionLog last = end(status, why);
        whenUnused(() -> {
            if (last != null) {
                closeLog(last, false);
            }
            done.run();
        });
    }

    /** Runs {@code task} when neither a sync nor a compaction has anything to do with the log's files any more. */
    private void whenUnused(Runnable task) {
        compaction.stopThen(() -> log.whenNotSyncing(task));
    }

    private @Nullable PartitionLog end(Status status, String why) {
        PartitionLog last = log.detach();
        Role ended = role;
        role = null;
        if (ended == null) {
            appends.rejectAll(status.error(), why);
        } else {
            ended.end(status.error(), why);
        }
        published.publish(this, view().with(status));
        return last;
    }

    private boolean closeLog(PartitionLog current, boolean clean) {
        try {
            current.close(clean);
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Partition {0} was not closed cleanly and will be recovered at the next start: {1}",
                    key,
                    e.getMessage());
            return false;
        }
    }

    @Override
    public String toString() {
        return key.toString();
    }
}
