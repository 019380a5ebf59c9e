package io.rowlock.broker.partition;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.loss.OffsetGap;
import io.rowlock.broker.cluster.store.IsrChange;
import io.rowlock.broker.cluster.store.IsrChangeResult;
import io.rowlock.broker.partition.PartitionOwner.FollowerFetch;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.isr.FollowerSession;
import io.rowlock.broker.partition.metrics.ReplicaMetrics;
import io.rowlock.broker.partition.metrics.TopicTraffic;
import io.rowlock.broker.partition.remote.EvictedProducers;
import io.rowlock.broker.partition.remote.PartitionRead;
import io.rowlock.broker.partition.remote.RemoteLogs;
import io.rowlock.broker.partition.storage.CompactionState;
import io.rowlock.broker.partition.storage.ConsumedOffset;
import io.rowlock.broker.partition.storage.FlushPolicy;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.partition.storage.PartitionKey;
import io.rowlock.log.AppendOrigin;
import io.rowlock.log.PartitionLog;
import io.rowlock.log.ReadResult;
import io.rowlock.log.producer.ActiveProducer;
import io.rowlock.log.retention.ConsumerHold;
import io.rowlock.log.retention.RetentionConfig;
import io.rowlock.protocol.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The replica of one partition on this node. Routes appends and follower fetches to the replica's current {@link Role}.
 *
 * <p>{@link RoleManager} switches between leader and follower, {@link PartitionLifecycle} opens and closes the replica, and
 * {@link LogMaintenance} runs retention, compaction and checkpoints on its log.
 *
 * <p>Confined to its {@link PartitionOwner}, except for the methods marked "Any thread". Other threads read {@link #view()}.
 */
public final class Partition {

    /**
     * How long an append to a partition with 1 replica may wait for its sync after the request's timeout. In Kafka that timeout
     * limits only the wait for followers, so even a timeout of 0 succeeds.
     */
    private static final long SYNC_GRACE_NANOS = 2_000_000_000L;

    private final PartitionKey key;
    private final TopicTraffic traffic;
    private final ReplicaEnvironment environment;
    private final PartitionOwner owner;
    private final PublishedView published = new PublishedView();
    private final FollowerLog followerLog;
    private final ConsumedOffset consumed = new ConsumedOffset();
    private volatile PartitionSettings settings;
    private volatile String offlineCause = "";
    /** The high watermark in the leader's last fetch response, or 0 before the first one. */
    private volatile long leaderHighWatermark;

    // The fields below are confined to the owner.
    private final PendingAppends appends = new PendingAppends();
    private final CompactionState compaction = new CompactionState();
    private final ReplicaLog log;
    private final RoleManager roles;
    private final PartitionLifecycle lifecycle;
    private final LogMaintenance maintenance;
    private final LinkedLog linkedLog;
    private final RepairAccess repairAccess;

    /** Changes only right before the appends that wait for a sync are checked again. */
    private FlushPolicy flushPolicy;

    private volatile boolean hasGap;

    private boolean writeQueued;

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
                key, owner, environment, () -> flushPolicy, task -> owner.execute(this, task), new LogListener());
        this.roles = new RoleManager(this, environment, log, published, appends);
        this.lifecycle = new PartitionLifecycle(this, environment, log, published, roles, compaction);
        this.maintenance = new LogMaintenance(this, owner, log, published, compaction);
        this.linkedLog = new LinkedLog(this, log);
        this.repairAccess = new RepairAccess(this, log, environment.reports());
    }

    public PartitionKey key() {
        return key;
    }

    /** Why the replica has last gone offline, or empty. Any thread. */
    public String offlineCause() {
        return offlineCause;
    }

    void setOfflineCause(String cause) {
        offlineCause = cause;
    }

    /** Any thread. */
    public ConsumedOffset consumed() {
        return consumed;
    }

    /** The tombstones that the topic's consumers hold now. Any thread. */
    public ConsumerHold hold() {
        return consumed.ofTombstones(settings.consumers());
    }

    /** The limits by which the leader and the bucket delete records now. Any thread. */
    public RetentionConfig retention() {
        PartitionSettings current = settings;
        return current.log().retention().with(consumed.ofRecords(current.consumers()));
    }

    /** The traffic counters of the topic on this node. Any thread. */
    public TopicTraffic traffic() {
        return traffic;
    }

    /** The metrics that all replicas on this node share. Any thread. */
    public ReplicaMetrics metrics() {
        return environment.metrics();
    }

    /** The owner that runs this partition's tasks. Any thread. */
    public PartitionOwner owner() {
        return owner;
    }

    /** The settings that follow from the topic's configuration. Any thread. */
    public PartitionSettings settings() {
        return settings;
    }

    /** The state that the owner published last. Any thread. */
    public PartitionView view() {
        return published.get();
    }

    /** The operations that the replica fetcher uses. Any thread. */
    public FollowerLog followerLog() {
        return followerLog;
    }

    /** The operations that transaction coordinators use. Any thread. */
    public PartitionTransactions transactions() {
        return new PartitionTransactions(this);
    }

    /** The operations that a link uses. Any thread. */
    public LinkedLog linkedLog() {
        return linkedLog;
    }

    /** The operations that a repair uses. Any thread. */
    public RepairAccess repairAccess() {
        return repairAccess;
    }

    public LogMaintenance maintenance() {
        return maintenance;
    }

    public CompactionState compaction() {
        return compaction;
    }

    PartitionLifecycle lifecycle() {
        return lifecycle;
    }

    /**
     * The log start offsets, by node id, of the ISR followers that have fetched in this leader epoch. Empty unless this replica is
     * the leader. Any thread.
     */
    public Map<Integer, Long> inSyncFollowers() {
        return published.inSyncFollowers();
    }

    /**
     * Whether a replica may be in the ISR or the ELR, and so has every committed record. Any thread, after {@link #view} has shown this
     * replica as the leader.
     */
    public boolean mayBeElected(int nodeId) {
        return published.electable().contains(nodeId);
    }

    /** Notifies {@code listener} of every later change that clients can see. Any thread. */
    public void subscribe(PartitionListener listener) {
        published.subscribe(listener);
    }

    /** The listener may still receive a notification that is in progress. Any thread. */
    public void unsubscribe(PartitionListener listener) {
        published.unsubscribe(listener);
    }

    /** Like {@link #subscribe}, but also notifies of every write, because followers read above the high watermark. Any thread. */
    public void subscribeToWrites(PartitionListener listener) {
        published.subscribeToWrites(listener);
    }

    /** The listener may still receive a notification that is in progress. Any thread. */
    public void unsubscribeFromWrites(PartitionListener listener) {
        published.unsubscribeFromWrites(listener);
    }

    /** The number of offsets by which a follower's log ends below the leader's high watermark; 0 on the leader. Any thread. */
    public long lag() {
        PartitionView view = view();
        return view.status() == Status.FOLLOWING ? Math.max(0, leaderHighWatermark - view.endOffset()) : 0;
    }

    void setLeaderHighWatermark(long offset) {
        leaderHighWatermark = offset;
    }

    /** The producers in the log's producer state; empty if the log is not open. Any thread. */
    public CompletionStage<List<ActiveProducer>> activeProducers() {
        return producers(true);
    }

    /** Like {@link #activeProducers}, without those of a link's source, whose ids may also be in use in this cluster. */
    public CompletionStage<List<ActiveProducer>> localProducers() {
        return producers(false);
    }

    /** A snapshot of the producers that have written within the period. Empty unless the log is open. Any thread. */
    public CompletionStage<byte[]> recentProducers(Duration period) {
        AtomicReference<byte[]> snapshot = new AtomicReference<>(new byte[0]);
        return owner.run(this, () -> {
                    PartitionLog current = log.log();
                    if (current != null) {
                        snapshot.set(current.producers().snapshotOfLast(period));
                    }
                })
                .thenApply(done -> snapshot.get());
    }

    private CompletionStage<List<ActiveProducer>> producers(boolean withCopied) {
        List<ActiveProducer> found = new ArrayList<>();
        return owner.run(this, () -> {
                    PartitionLog current = log.log();
                    if (current != null && (withCopied || !linkedLog.isReadOnly())) {
                        found.addAll(current.producers().activeProducers());
                    }
                })
                .thenApply(done -> found);
    }

    /**
     * Applies the partition's metadata. If the log is not open yet, the role is taken when it is.
     *
     * @param brokerEpoch this node's broker epoch in the same metadata image
     */
    void applyAssignment(PartitionInfo assignment, long brokerEpoch, PartitionSettings newSettings, OffsetGap gap) {
        owner.assertOwned();
        // Staged batches carry the previous leader epoch.
        writeAndSync();
        roles.assign(assignment, brokerEpoch, gap);
        hasGap = !gap.equals(OffsetGap.NONE);
        settings = newSettings;
        updateRole();
        lifecycle.reportConditionIfChanged();
    }

    /** Whether this partition has an {@link OffsetGap}, or gets one with its next record. Any thread. */
    public boolean hasGap() {
        return hasGap;
    }

    public RemoteLogs remote() {
        return environment.remote();
    }

    /** The first offset that clients may read. If the partition is tiered, it is at most the log's local start. Any thread. */
    public long startOffset(LogSnapshot local) {
        return settings.remote().tiered() ? remote().range(this, local).start() : local.startOffset();
    }

    /** Whether a client's read at this offset needs the bucket. Any thread. */
    public boolean isEvicted(LogSnapshot local, long offset) {
        return offset < local.startOffset() && settings.remote().tiered();
    }

    /**
     * Reads whole batches from the disk, or from the bucket if they are evicted. May block on the disk, but never waits for the bucket.
     * Any thread.
     */
    public PartitionRead read(
            PartitionView view, FetchVisibility visibility, long offset, int maxBytes, boolean atLeastOneBatch)
            throws IOException {
        LogSnapshot local = view.openLog();
        boolean committed = visibility == FetchVisibility.COMMITTED_CONSUMER;
        // A follower copies only the local log, and restarts its own at the local start.
        boolean usesBucket =
                visibility != FetchVisibility.REPLICA && settings.remote().tiered();
        if (usesBucket && offset < local.startOffset()) {
            return remote().read(this, offset, maxBytes, atLeastOneBatch, committed);
        }
        long end = view.visibleEnd(visibility);
        ReadResult result = committed
                ? local.readCommitted(offset, end, maxBytes, atLeastOneBatch)
                : local.read(offset, end, maxBytes, atLeastOneBatch);
        if (result instanceof ReadResult.FetchSlice slice) {
            return new PartitionRead.Found(slice);
        }
        return usesBucket ? new PartitionRead.Outdated() : new PartitionRead.OutOfRange();
    }

    /** Returns null unless this replica has led the tiered partition with a local start of at least this view's. Any thread. */
    public @Nullable EvictedProducers evictedProducers(PartitionView view) {
        EvictedProducers known = published.evictedProducers();
        return known != null
                        && known.leaderEpoch() >= view.leaderEpoch()
                        && known.localStart() >= view.openLog().startOffset()
                ? known
                : null;
    }

    /** Restarts an empty log at the base offset of the batch that contains its start. A tiered log keeps its evicted producers. */
    void restartAtBatch(PartitionLog empty, long baseOffset) throws IOException {
        empty.truncateFullyAndStartAt(
                baseOffset, settings.remote().tiered() ? empty.producers().snapshotBelow(baseOffset) : null);
    }

    /** Null unless the log is open. */
    @Nullable
    PartitionLog openLog() {
        owner.assertOwned();
        return log.log();
    }

    /** Lets a replica lead that {@link RemoteLogs#holdsBack} has held back. Any thread. */
    public void reconsiderRole() {
        owner.execute(this, () -> maintenance.whenWritten(this::updateRole));
    }

    /** Applies the current settings and assignment, as far as the state of the log allows. */
    void updateRole() {
        flushPolicy = effectiveFlushPolicy();
        roles.update(settings);
    }

    private FlushPolicy effectiveFlushPolicy() {
        return environment.unsyncedAcks().effectivePolicy(key.topicId(), settings.flushPolicy());
    }

    /** Null unless this replica is a follower and is not closing. */
    @Nullable
    FollowerRole followerRole() {
        owner.assertOwned();
        return roles.activeFollower();
    }

    boolean isInSync() {
        return roles.isInSync();
    }

    /** See {@link RoleManager#isFullyReplicated}. False also while another replica repairs its log from this one. */
    public boolean isFullyReplicated() {
        return roles.isFullyReplicated() && !repairAccess.isBeingCopied();
    }

    boolean isClosing() {
        return roles.isClosing();
    }

    /** Null unless this replica is the leader and accepts appends. */
    @Nullable
    LeaderRole writableLeader() {
        owner.assertOwned();
        return log.isUsable() ? roles.activeLeader() : null;
    }

    /** Stages a produced batch, now or after the verification of a transaction. */
    void stage(PartitionAppend append) {
        owner.assertOwned();
        LeaderRole leader = writableLeader();
        if (leader == null || (!linkedLog.reject(append) && !leader.holdForVerification(append))) {
            stageNow(append);
        }
    }

    /**
     * Validates a batch against the log and assigns its offsets. The owner then calls {@link #runQueuedWrite}. Returns
     * false if the batch was rejected.
     */
    boolean stageNow(PartitionAppend append) {
        LeaderRole leader = writableLeader();
        if (leader == null) {
            append.reject(notServingError(), null);
            return false;
        }
        boolean staged = !linkedLog.reject(append) && stageGapBefore(append, leader) && leader.stage(append);
        if (staged && !writeQueued) {
            writeQueued = true;
            owner.writeSoon(this);
        }
        return staged;
    }

    /** Returns false if a deferred gap cannot be staged, and rejects the append with that error. */
    private boolean stageGapBefore(PartitionAppend append, LeaderRole leader) {
        ByteBuf gap = append.origin() == AppendOrigin.CLIENT ? roles.deferredGap(leader.epoch()) : null;
        if (gap == null) {
            return true;
        }
        AtomicReference<AppendOutcome> outcome = new AtomicReference<>();
        if (stageNow(append.forGap(gap, outcome::set))) {
            return true;
        }
        AppendOutcome rejection = Objects.requireNonNull(outcome.get());
        append.reject(rejection.error(), rejection.message());
        return false;
    }

    ErrorCode notServingError() {
        if (log.rollingBack()) {
            return ErrorCode.KAFKA_STORAGE_ERROR;
        }
        ErrorCode error = view().status().error();
        return error == ErrorCode.NONE ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error;
    }

    boolean hasStagedAppends() {
        return appends.hasStaged();
    }

    /** Runs the write that {@link #stage} requested with {@link PartitionOwner#writeSoon}. */
    void runQueuedWrite() {
        writeQueued = false;
        writeAndSync();
    }

    /** Writes the staged batches and starts a sync if one is due. */
    void writeAndSync() {
        writeStaged();
        log.syncIfDue();
    }

    /** Writes the staged batches without starting a sync. */
    void writeStaged() {
        owner.assertOwned();
        LeaderRole leader = roles.leader();
        if (leader != null) {
            leader.write();
        }
    }

    /** Times out the {@code acks=all} appends that are past their deadline. Returns whether others still wait. */
    boolean expireAppends(long nowNanos) {
        LeaderRole leader = roles.leader();
        boolean unreplicated = leader != null && leader.isOnlyReplica();
        appends.expire(unreplicated ? nowNanos - SYNC_GRACE_NANOS : nowNanos);
        return appends.hasAcksAll();
    }

    /** See {@link PartitionOwner#onFollowerFetch}. */
    void onFollowerFetch(FollowerSession session, FollowerFetch fetch, long nowNanos) {
        owner.assertOwned();
        LeaderRole leader = roles.activeLeader();
        if (leader != null) {
            leader.onFollowerFetch(session, fetch, nowNanos);
        }
    }

    /** See {@link PartitionOwner#onFollowerLeft}. */
    void onFollowerLeft(FollowerSession session) {
        LeaderRole leader = roles.activeLeader();
        if (leader != null && log.log() != null) {
            leader.onFollowerLeft(session);
        }
    }

    /** See {@link LeaderRole#checkIsr}. */
    void checkIsr(Duration lagMax) {
        LeaderRole leader = roles.activeLeader();
        if (leader != null && log.isUsable()) {
            leader.checkIsr(lagMax.toNanos());
        }
    }

    /** See {@link LeaderRole#onIsrChangeResult}. */
    void onIsrChangeResult(IsrChange change, IsrChangeResult result, boolean responseLost) {
        owner.assertOwned();
        LeaderRole leader = roles.activeLeader();
        if (leader != null) {
            leader.onIsrChangeResult(change, result, responseLost);
        }
    }

    /** See {@link LogStartOffsetManager#deleteRecords}. */
    void awaitLowWatermark(long offset, CompletableFuture<DeleteRecordsOutcome> outcome) {
        owner.assertOwned();
        LeaderRole leader = roles.activeLeader();
        if (leader != null) {
            leader.awaitLowWatermark(offset, outcome);
        } else {
            outcome.complete(DeleteRecordsOutcome.failed(notServingError()));
        }
    }

    /** Runs a task of this partition on the owner after {@code delay}. */
    void schedule(Duration delay, Runnable task) {
        owner.schedule(delay, () -> owner.execute(this, task));
    }

    /** See {@link PartitionLifecycle#fail}. */
    public void fail(String what, Throwable cause) {
        owner.assertOwned();
        lifecycle.fail(what, cause);
    }

    @Override
    public String toString() {
        return key.toString();
    }

    private final class LogListener implements ReplicaLog.Listener {

        @Override
        public void onSynced() {
            flushPolicy = effectiveFlushPolicy();
            roles.onLogAdvanced();
        }

        @Override
        public void onFailure(String what, Throwable cause) {
            fail(what, cause);
        }

        @Override
        public void onDiskFull() {
            appends.rejectStaged(ErrorCode.KAFKA_STORAGE_ERROR, "the node's disk is full");
        }

        @Override
        public void onRolledBack() {
            updateRole();
            log.syncIfDue();
        }

        @Override
        public int waitingAppends() {
            return appends.waiting();
        }
    }
}
