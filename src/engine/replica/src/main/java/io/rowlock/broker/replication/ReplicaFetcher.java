package io.rowlock.broker.replication;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.FollowerLog;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionListener;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.fetch.LeaderOffsets;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.replication.FetcherSession.Outcome;
import io.rowlock.broker.replication.FetcherSession.SendTime;
import io.rowlock.log.retention.ArrivalTimes;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.ports.Scheduler.Timer;
import io.rowlock.ports.async.SerialExecutor;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the partitions that this node follows from one leader. Maintains the connection, sends the requests that
 * {@link FetcherSession} builds, and passes the results to the partitions. A slow partition does not delay the others.
 *
 * <p>Thread-safe. All work runs serially, on the threads that submit it.
 */
final class ReplicaFetcher {

    private static final System.Logger LOG = System.getLogger(ReplicaFetcher.class.getName());
    private static final short FETCH_VERSION = 18;
    /** The session epoch of a sessionless fetch. */
    private static final int WITHOUT_SESSION = -1;

    /** A partition that follows this leader during one leader epoch. */
    private final class FollowedPartition implements PartitionListener {
        final PartitionId id;
        final Partition partition;
        final int leaderEpoch;
        int failures;
        /** Confined to the partition's owner. */
        private long seenLogStart = -1;

        FollowedPartition(PartitionId id, Partition partition, int leaderEpoch) {
            this.id = id;
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
        }

        /**
         * Sends log start offset changes to the leader, which redirects consumers here only for offsets that this log
         * has.
         */
        @Override
        public void changed(Partition changed) {
            LogSnapshot log = changed.view().snapshot();
            if (log != null && log.startOffset() != seenLogStart) {
                seenLogStart = log.startOffset();
                tasks.execute(() -> onLogStartChanged(this, log.startOffset()));
            }
        }
    }

    private final int leader;
    private final FetcherContext context;
    private final SerialExecutor tasks = new SerialExecutor(this::failed);
    private final FetcherSession session;
    private final LeaderConnection connection;
    private final Map<PartitionId, FollowedPartition> following = new HashMap<>();
    private @Nullable Timer sendTimer;
    private long pausedUntilNanos;
    /** The broker epoch with which this connection's session was started. */
    private long sessionBrokerEpoch;

    private int rejections;
    /** Whether to stay connected even if no partition is followed. */
    private boolean watching;

    private boolean probing;
    private boolean closed;

    ReplicaFetcher(int leader, FetcherContext context) {
        this.leader = leader;
        this.context = context;
        this.session = new FetcherSession(context.limits());
        this.connection = new LeaderConnection(leader, context, tasks, this::onConnected, this::onDisconnected);
        this.pausedUntilNanos = context.clock().monotonicNanos();
    }

    /** Starts fetching a partition in this leader epoch, and stops fetching it in an earlier one. */
    void follow(PartitionId id, Partition partition, int leaderEpoch) {
        tasks.execute(() -> {
            if (!closed) {
                removePartition(id);
                FollowedPartition fresh = new FollowedPartition(id, partition, leaderEpoch);
                following.put(id, fresh);
                partition.subscribe(fresh);
                session.unfollow(id, now());
                requestPosition(fresh);
                connection.ensureConnected();
                maybeSend();
            }
        });
    }

    void unfollow(PartitionId id) {
        tasks.execute(() -> {
            removePartition(id);
            session.unfollow(id, now());
            maybeSend();
        });
    }

    private void removePartition(PartitionId id) {
        FollowedPartition former = following.remove(id);
        if (former != null) {
            former.partition.unsubscribe(former);
        }
    }

    private void onLogStartChanged(FollowedPartition followed, long logStart) {
        if (isCurrent(followed)) {
            session.updateLogStart(followed.id, logStart, now());
            maybeSend();
        }
    }

    /**
     * Sets whether to stay connected even if no partition is followed, so that this node notices when the peer stops.
     */
    void watch(boolean keep) {
        tasks.execute(() -> {
            watching = keep;
            if (keep && !closed) {
                connection.ensureConnected();
            }
        });
    }

    /** Asks the peer, if connected, whether it still accepts this node's broker epoch. */
    void probeMembership() {
        tasks.execute(() -> {
            PeerConnection open = connection.get();
            if (open == null || probing) {
                return;
            }
            probing = true;
            FetchRequest request = new FetchRequest()
                    .setClusterId(context.image().get().clusterId())
                    .setSessionEpoch(WITHOUT_SESSION);
            request.replicaState()
                    .setReplicaId(context.nodeId())
                    .setReplicaEpoch(context.brokerEpoch().getAsLong());
            open.send(ApiKey.FETCH, FETCH_VERSION, request, context.limits().requestTimeout())
                    .whenComplete((message, failure) -> tasks.execute(() -> {
                        probing = false;
                        if (message instanceof FetchResponse response) {
                            context.peers().onResponse(leader);
                            onProbeResult(ErrorCode.forCode(response.errorCode()));
                        }
                    }));
        });
    }

    private void onProbeResult(ErrorCode error) {
        if (error == ErrorCode.NONE || error == ErrorCode.STALE_BROKER_EPOCH) {
            context.peers().onMembershipResponse(leader, error == ErrorCode.NONE);
        }
    }

    /**
     * Reconnects after the leader registered again, because the old connection may lead to another process or be dead.
     */
    void reconnect(long brokerEpoch) {
        tasks.execute(() -> connection.onRegistered(brokerEpoch));
    }

    /** Closes the connection. Later responses are discarded. */
    void close() {
        tasks.execute(() -> {
            closed = true;
            List.copyOf(following.keySet()).forEach(this::removePartition);
            cancelSendTimer();
            connection.close();
        });
    }

    /**
     * An unexpected exception closes the connection. Fetching resumes on a new one, and repeats the requests in flight.
     */
    private void failed(Throwable cause) {
        LOG.log(ERROR, "Fetching from node " + leader + " failed unexpectedly. Reconnecting.", cause);
        connection.disconnect();
    }

    private long now() {
        return context.clock().monotonicNanos();
    }

    private boolean isCurrent(FollowedPartition followed) {
        tasks.assertOwned();
        return following.get(followed.id) == followed;
    }

    private void requestPosition(FollowedPartition followed) {
        followed.partition
                .followerLog()
                .position(followed.leaderEpoch)
                .whenComplete((result, failure) -> tasks.execute(() -> {
                    if (isCurrent(followed)) {
                        if (result instanceof FollowResult.Continue next) {
                            afterThrottle(followed, () -> session.follow(followed.id, next.position(), now()));
                        } else {
                            retryLater(followed);
                        }
                    }
                }));
    }

    /**
     * Runs {@code resume} when the replication throttle allows it. The leader sends nothing for the partition until
     * then.
     */
    private void afterThrottle(FollowedPartition followed, Runnable resume) {
        Duration pause = context.throttle().pause(followed.id, context.nodeId());
        if (pause.isZero()) {
            resume.run();
            maybeSend();
            return;
        }
        context.scheduler()
                .schedule(
                        pause,
                        () -> tasks.execute(() -> {
                            if (isCurrent(followed)) {
                                afterThrottle(followed, resume);
                            }
                        }));
    }

    /**
     * Retries after a backoff. The cause is temporary: outdated metadata, or a replica that is not open yet on either
     * node.
     */
    private void retryLater(FollowedPartition followed) {
        followed.failures++;
        session.unfollow(followed.id, now());
        Status status = followed.partition.view().status();
        if (status == Status.OFFLINE || status.isTerminal()) {
            // A replica that comes back is followed again when the metadata stops listing it as offline.
            return;
        }
        context.scheduler()
                .schedule(
                        context.backoff(followed.failures),
                        () -> tasks.execute(() -> {
                            if (isCurrent(followed)) {
                                requestPosition(followed);
                            }
                        }));
    }

    private void onConnected() {
        tasks.assertOwned();
        sessionBrokerEpoch = context.brokerEpoch().getAsLong();
        maybeSend();
    }

    private void onDisconnected() {
        tasks.assertOwned();
        session.onDisconnect(now());
        cancelSendTimer();
        if (!following.isEmpty() || watching) {
            connection.ensureConnected();
        }
    }

    private void cancelSendTimer() {
        if (sendTimer != null) {
            sendTimer.cancel();
            sendTimer = null;
        }
    }

    /** Sends the requests that are due, or sets a timer for the next one. */
    private void maybeSend() {
        tasks.assertOwned();
        cancelSendTimer();
        PeerConnection open = connection.get();
        if (open == null || closed) {
            return;
        }
        if (sessionBrokerEpoch != context.brokerEpoch().getAsLong()) {
            // A new broker epoch must acknowledge every partition again, but a session omits unchanged partitions.
            connection.disconnect();
            return;
        }
        long now = now();
        if (pausedUntilNanos - now > 0) {
            scheduleSend(pausedUntilNanos, now);
            return;
        }
        SendTime sendTime = session.nextSendTime(now);
        while (sendTime instanceof SendTime.Now) {
            send(open);
            sendTime = session.nextSendTime(now);
        }
        if (sendTime instanceof SendTime.At at) {
            scheduleSend(at.nanos(), now);
        }
    }

    private void scheduleSend(long nanos, long now) {
        sendTimer = context.scheduler().schedule(Duration.ofNanos(nanos - now), () -> tasks.execute(this::maybeSend));
    }

    private void send(PeerConnection open) {
        FetchRequest request =
                session.nextRequest().setClusterId(context.image().get().clusterId());
        request.replicaState().setReplicaId(context.nodeId()).setReplicaEpoch(sessionBrokerEpoch);
        open.send(ApiKey.FETCH, FETCH_VERSION, request, context.limits().requestTimeout())
                .whenComplete((message, failure) -> tasks.execute(() -> {
                    if (connection.get() != open) {
                        FetchResponseBuffers.release(message);
                    } else if (message instanceof FetchResponse response) {
                        onResponse(response, open.loop());
                    } else {
                        // The request failed. Disconnecting resets the session.
                        connection.disconnect();
                    }
                }));
    }

    private void onResponse(FetchResponse response, Executor host) {
        tasks.assertOwned();
        context.peers().onResponse(leader);
        Outcome outcome = session.onResponse(response, now());
        if (outcome instanceof Outcome.Results accepted) {
            rejections = 0;
            connection.worked();
            accepted.results().forEach(result -> handleResult(result, host));
        } else if (outcome instanceof Outcome.Rejected rejected) {
            onRejected(rejected.error());
        }
        maybeSend();
    }

    private void onRejected(ErrorCode error) {
        rejections++;
        LOG.log(
                rejections == 1 ? WARNING : DEBUG,
                "Node {0} rejected a replica fetch with {1}. Retrying.",
                leader,
                error);
        pausedUntilNanos = now() + context.backoff(rejections).toNanos();
        context.refreshMetadata().run();
    }

    private void handleResult(FetchPartitionResult fetchResult, Executor host) {
        FollowedPartition followed = following.get(fetchResult.partition());
        if (followed == null) {
            throw new IllegalStateException("the session returned a partition that is not followed");
        }
        if (fetchResult instanceof FetchPartitionResult.Failed failed) {
            session.onProcessed(0);
            failed(followed, failed.error());
        } else if (fetchResult instanceof FetchPartitionResult.Progress progress) {
            followed.partition
                    .followerLog()
                    .appendFromLeader(
                            followed.leaderEpoch,
                            Unpooled.EMPTY_BUFFER,
                            new LeaderOffsets(progress.highWatermark(), progress.logStartOffset(), ArrivalTimes.NONE),
                            host)
                    .whenComplete((result, failure) -> {});
        } else {
            int bytes = fetchResult instanceof FetchPartitionResult.Fetched fetched
                    ? fetched.records().readableBytes()
                    : 0;
            context.throttle().record(followed.id, context.nodeId(), bytes);
            process(followed, bytes, () -> applyToLog(followed, fetchResult, host));
        }
    }

    private static CompletionStage<FollowResult> applyToLog(
            FollowedPartition followed, FetchPartitionResult fetchResult, Executor host) {
        FollowerLog log = followed.partition.followerLog();
        if (fetchResult instanceof FetchPartitionResult.Fetched fetched) {
            return log.appendFromLeader(
                    followed.leaderEpoch,
                    fetched.records(),
                    new LeaderOffsets(fetched.highWatermark(), fetched.logStartOffset(), fetched.arrivals()),
                    host);
        }
        if (fetchResult instanceof FetchPartitionResult.Diverged diverged) {
            return log.truncate(followed.leaderEpoch, diverged.end());
        }
        if (fetchResult instanceof FetchPartitionResult.OutOfRange outOfRange) {
            return log.truncateFullyAndStartAt(
                    followed.leaderEpoch, outOfRange.logStartOffset(), outOfRange.producerSnapshot());
        }
        throw new IllegalArgumentException("unexpected fetch result " + fetchResult);
    }

    private void process(FollowedPartition followed, int bytes, Supplier<CompletionStage<FollowResult>> change) {
        begin(change)
                .whenComplete((result, failure) -> tasks.execute(() -> {
                    session.onProcessed(bytes);
                    if (failure != null) {
                        LOG.log(
                                ERROR,
                                "Unexpected error while applying the fetch response of node " + leader
                                        + " to partition " + followed.partition,
                                failure);
                    }
                    if (isCurrent(followed)) {
                        if (result instanceof FollowResult.Continue next) {
                            followed.failures = 0;
                            afterThrottle(followed, () -> session.resumeAt(followed.id, next.position(), now()));
                        } else {
                            retryLater(followed);
                        }
                    }
                    maybeSend();
                }));
    }

    /** Turns an exception into a failed stage, so that the result is always marked as processed. */
    private static CompletionStage<FollowResult> begin(Supplier<CompletionStage<FollowResult>> change) {
        try {
            return change.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void failed(FollowedPartition followed, ErrorCode error) {
        LOG.log(DEBUG, "Node {0} rejected the replica fetch of {1} with {2}", leader, followed.partition, error);
        retryLater(followed);
        context.refreshMetadata().run();
    }
}
