package io.rowlock.broker.replication;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.FollowerLog;
import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionListener;
import io.rowlock.broker.partition.PartitionView.Status;
import io.rowlock.broker.partition.fetch.FollowResult;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.replication.FetcherSession.Outcome;
import io.rowlock.broker.replication.FetcherSession.SendTime;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.ports.Scheduler.Timer;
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
 * Fetches from one leader what this node follows there: keeps the connection, sends what {@link FetcherSession} decides, and
 * hands what comes to the partitions. What concerns one partition holds up no other. Thread-safe; everything runs in turn on
 * whichever thread brings it.
 */
final class ReplicaFetcher {

    private static final System.Logger LOG = System.getLogger(ReplicaFetcher.class.getName());
    private static final short FETCH_VERSION = 18;
    /** The session epoch of a request that is of no session. */
    private static final int WITHOUT_SESSION = -1;

    /** A partition that follows this leader, for as long as the leader's epoch lasts. */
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

        /** The leader sends consumers here for what this log has, and so hears where it begins. */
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
    /** The broker epoch under which the session of this connection named what it follows. */
    private long sessionBrokerEpoch;

    private int rejections;
    /** Whether the connection is kept although nothing is followed. */
    private boolean watching;

    private boolean probing;
    private boolean closed;

    ReplicaFetcher(int leader, FetcherContext world) {
        this.leader = leader;
        this.context = world;
        this.session = new FetcherSession(world.limits());
        this.connection = new LeaderConnection(leader, world, tasks, this::onConnected, this::onDisconnected);
        this.pausedUntilNanos = world.clock().monotonicNanos();
    }

    /** Follows the leader under that epoch, and no longer under an earlier one. */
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

    private void onLogStartChanged(FollowedPartition each, long logStart) {
        if (isCurrent(each)) {
            session.updateLogStart(each.id, logStart, now());
            maybeSend();
        }
    }

    /** Keeps a connection also while nothing is followed here, so that this node notices when the other one ends; or not any more. */
    void watch(boolean keep) {
        tasks.execute(() -> {
            watching = keep;
            if (keep && !closed) {
                connection.ensureConnected();
            }
        });
    }

    /** Asks the other node, if there is a connection, whether this one still counts as a member there. */
    void probeMembership() {
        tasks.execute(() -> {
            PeerConnection open = connection.get();
            if (open == null || probing) {
                return;
            }
            probing = true;
            FetchRequest question = new FetchRequest()
                    .setClusterId(context.image().get().clusterId())
                    .setSessionEpoch(WITHOUT_SESSION);
            question.replicaState()
                    .setReplicaId(context.nodeId())
                    .setReplicaEpoch(context.brokerEpoch().getAsLong());
            open.send(ApiKey.FETCH, FETCH_VERSION, question, context.limits().requestTimeout())
                    .whenComplete((answer, failure) -> tasks.execute(() -> {
                        probing = false;
                        if (answer instanceof FetchResponse response) {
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

    /** The leader has registered anew: who speaks on the old connection may be another process, or nobody. */
    void reconnect() {
        tasks.execute(connection::disconnect);
    }

    /** Ends the connection; answers that come now are void. */
    void close() {
        tasks.execute(() -> {
            closed = true;
            List.copyOf(following.keySet()).forEach(this::removePartition);
            cancelSendTimer();
            connection.close();
        });
    }

    /** A defect ends the connection and not the fetching: what was under way is asked for again. */
    private void failed(Throwable defect) {
        LOG.log(ERROR, "Fetching from node " + leader + " failed and begins anew", defect);
        connection.disconnect();
    }

    private long now() {
        return context.clock().monotonicNanos();
    }

    private boolean isCurrent(FollowedPartition each) {
        return following.get(each.id) == each;
    }

    private void requestPosition(FollowedPartition each) {
        each.partition
                .followerLog()
                .position(each.leaderEpoch)
                .whenComplete((result, failure) -> tasks.execute(() -> {
                    if (isCurrent(each)) {
                        if (result instanceof FollowResult.Continue here) {
                            afterThrottle(each, () -> session.follow(each.id, here.position(), now()));
                        } else {
                            retryLater(each);
                        }
                    }
                }));
    }

    /** Has more fetched, as soon as the throttle lets it: what the leader is not asked for it does not send. */
    private void afterThrottle(FollowedPartition each, Runnable ask) {
        Duration pause = context.throttle().pause(each.id, context.nodeId());
        if (pause.isZero()) {
            ask.run();
            maybeSend();
            return;
        }
        context.scheduler()
                .schedule(
                        pause,
                        () -> tasks.execute(() -> {
                            if (isCurrent(each)) {
                                afterThrottle(each, ask);
                            }
                        }));
    }

    /** The metadata may have moved on, or this replica is not open yet, or the leader's is not: all passes, or the replica ends. */
    private void retryLater(FollowedPartition each) {
        each.failures++;
        session.unfollow(each.id, now());
        Status status = each.partition.view().status();
        if (status == Status.OFFLINE || status.isTerminal()) {
            // One that comes back is followed anew: the metadata calls it offline first, and then not any more.
            return;
        }
        context.scheduler()
                .schedule(
                        context.backoff(each.failures),
                        () -> tasks.execute(() -> {
                            if (isCurrent(each)) {
                                requestPosition(each);
                            }
                        }));
    }

    private void onConnected() {
        sessionBrokerEpoch = context.brokerEpoch().getAsLong();
        maybeSend();
    }

    private void onDisconnected() {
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

    /** Sends what there is to send, or sees to it that it happens in time. */
    private void maybeSend() {
        cancelSendTimer();
        PeerConnection open = connection.get();
        if (open == null || closed) {
            return;
        }
        if (sessionBrokerEpoch != context.brokerEpoch().getAsLong()) {
            // A new registration has to acknowledge everything itself, and a session leaves out what has not changed.
            connection.disconnect();
            return;
        }
        long now = now();
        if (pausedUntilNanos - now > 0) {
            scheduleSend(pausedUntilNanos, now);
            return;
        }
        SendTime turn = session.nextSendTime(now);
        while (turn instanceof SendTime.Now) {
            send(open);
            turn = session.nextSendTime(now);
        }
        if (turn instanceof SendTime.At at) {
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
                .whenComplete((answer, failure) -> tasks.execute(() -> {
                    if (connection.get() != open) {
                        FetchResponseBuffers.release(answer);
                    } else if (answer instanceof FetchResponse response) {
                        onResponse(response, open.loop());
                    } else {
                        // Whoever waits for an answer hears of the end of the connection, too.
                        connection.disconnect();
                    }
                }));
    }

    private void onResponse(FetchResponse response, Executor host) {
        context.peers().onResponse(leader);
        Outcome outcome = session.onResponse(response, now());
        if (outcome instanceof Outcome.Results news) {
            rejections = 0;
            connection.worked();
            news.results().forEach(each -> handleResult(each, host));
        } else if (outcome instanceof Outcome.Rejected refused) {
            onRejected(refused.error());
        }
        maybeSend();
    }

    private void onRejected(ErrorCode error) {
        rejections++;
        LOG.log(
                rejections == 1 ? WARNING : DEBUG,
                "Node {0} refuses to be followed: {1}; it is asked again",
                leader,
                error);
        pausedUntilNanos = now() + context.backoff(rejections).toNanos();
        context.refreshMetadata().run();
    }

    private void handleResult(FetchPartitionResult news, Executor host) {
        FollowedPartition each = following.get(news.partition());
        if (each == null) {
            throw new IllegalStateException("the session tells of a partition that is not followed");
        }
        if (news instanceof FetchPartitionResult.Failed failed) {
            session.onProcessed(0);
            failed(each, failed.error());
        } else if (news instanceof FetchPartitionResult.Progress progress) {
            each.partition
                    .followerLog()
                    .appendFromLeader(
                            each.leaderEpoch,
                            FetchResponseBuffers.NONE,
                            progress.highWatermark(),
                            progress.logStartOffset(),
                            host)
                    .whenComplete((result, failure) -> {});
        } else {
            int bytes = news instanceof FetchPartitionResult.Fetched fetched
                    ? fetched.records().readableBytes()
                    : 0;
            context.throttle().record(each.id, context.nodeId(), bytes);
            process(each, bytes, () -> applyToLog(each, news, host));
        }
    }

    private static CompletionStage<FollowResult> applyToLog(
            FollowedPartition each, FetchPartitionResult news, Executor host) {
        FollowerLog log = each.partition.followerLog();
        if (news instanceof FetchPartitionResult.Fetched fetched) {
            return log.appendFromLeader(
                    each.leaderEpoch, fetched.records(), fetched.highWatermark(), fetched.logStartOffset(), host);
        }
        if (news instanceof FetchPartitionResult.Diverged diverged) {
            return log.truncate(each.leaderEpoch, diverged.end());
        }
        if (news instanceof FetchPartitionResult.OutOfRange outOfRange) {
            return log.truncateFullyAndStartAt(each.leaderEpoch, outOfRange.logStartOffset());
        }
        throw new IllegalArgumentException("nothing to change by " + news);
    }

    private void process(FollowedPartition each, int bytes, Supplier<CompletionStage<FollowResult>> change) {
        begin(change)
                .whenComplete((result, failure) -> tasks.execute(() -> {
                    session.onProcessed(bytes);
                    if (failure != null) {
                        LOG.log(
                                ERROR,
                                "What node " + leader + " sent for " + each.partition + " met a defect",
                                failure);
                    }
                    if (isCurrent(each)) {
                        if (result instanceof FollowResult.Continue here) {
                            each.failures = 0;
                            afterThrottle(each, () -> session.resumeAt(each.id, here.position(), now()));
                        } else {
                            retryLater(each);
                        }
                    }
                    maybeSend();
                }));
    }

    /** However it fails, it is settled: nothing waits for it for ever. */
    private static CompletionStage<FollowResult> begin(Supplier<CompletionStage<FollowResult>> change) {
        try {
            return change.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void failed(FollowedPartition each, ErrorCode error) {
        LOG.log(DEBUG, "Node {0} does not serve {1} to its follower: {2}", leader, each.partition, error);
        retryLater(each);
        context.refreshMetadata().run();
    }
}
