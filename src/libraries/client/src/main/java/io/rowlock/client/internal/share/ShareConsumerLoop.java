package io.rowlock.client.internal.share;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetryPolicy;
import io.rowlock.client.internal.consumer.RecordSubscription;
import io.rowlock.client.internal.group.TopicIdPartition;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.CoordinatorClient;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.client.share.AcquiredRecord;
import io.rowlock.client.share.ShareConsumer;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.client.share.ShareOffset;
import io.rowlock.ports.Scheduler;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Drives a share consumer: delivers records, and lets each session fetch or acknowledge. It runs after every change. The public methods
 * are thread-safe, and all state is confined to the client's event loop.
 */
public final class ShareConsumerLoop implements ShareConsumer {

    private static final Duration API_TIMEOUT = Duration.ofMinutes(1);

    /** The time for the last acknowledgements and for leaving the group. */
    private static final Duration CLOSE_MARGIN = Duration.ofSeconds(10);

    private enum Phase {
        OPEN,
        /** Waiting for the acknowledgements of delivered records. */
        DRAINING,
        CLOSING_SESSIONS,
        LEAVING
    }

    private final Set<String> topics;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final HeldRecords held;
    private final ShareMembership membership;
    private final ShareSession.Context context;
    private final ShareOffsetFetcher offsets;
    private final RetryPolicy retries;
    private final Map<Integer, ShareSession> sessions = new TreeMap<>();
    private final ConnectionTag groupTag = new ConnectionTag();
    private final AtomicBoolean subscribed = new AtomicBoolean();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Runnable metadataChanged = this::handleMetadata;
    private @Nullable RecordSubscription<?> delivery;
    private int recordsPerItem;
    private Phase phase = Phase.OPEN;
    private boolean runScheduled;

    public ShareConsumerLoop(
            ShareConsumerConfig config,
            Subscription.Topics subscription,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop) {
        this.topics = subscription.names();
        this.cluster = cluster;
        this.loop = loop;
        CoordinatorClient coordinator = CoordinatorClient.ofGroup(config.groupId(), client, cluster);
        this.held = new HeldRecords(config, loop, this::wake);
        this.membership =
                new ShareMembership(subscription, coordinator, groupTag, client, cluster, loop, this::wake, this::fail);
        this.context = new ShareSession.Context(
                config,
                membership.memberId(),
                new GroupSettings(config, client),
                held,
                new ConnectionTag(),
                client,
                cluster,
                loop,
                this::wake,
                this::fail);
        this.offsets = new ShareOffsetFetcher(coordinator, client, groupTag);
        this.retries = new RetryPolicy(client, loop);
    }

    @Override
    public Multi<AcquiredRecord> records() {
        return stream(held::poll, 1);
    }

    @Override
    public Multi<List<AcquiredRecord>> batches(int recordsMax) {
        if (recordsMax < 1) {
            throw new IllegalArgumentException("recordsMax must be at least 1, not " + recordsMax);
        }
        return stream(() -> held.poll(recordsMax), recordsMax);
    }

    private <T> Multi<T> stream(RecordSubscription.Source<T> source, int recordsMax) {
        return RecordSubscription.once(subscribed, subscriber -> {
            RecordSubscription<T> begun = new RecordSubscription<>(
                    subscriber, source, () -> loop.loop().execute(this::wake));
            subscriber.onSubscribe(begun);
            loop.loop().execute(() -> start(begun, recordsMax));
        });
    }

    private void start(RecordSubscription<?> begun, int recordsMax) {
        if (phase != Phase.OPEN) {
            begun.complete();
            return;
        }
        delivery = begun;
        recordsPerItem = recordsMax;
        cluster.addListener(metadataChanged);
        membership.start();
        wake();
    }

    private void handleMetadata() {
        ClientException denied = cluster.accessFailure(topics);
        if (denied != null) {
            fail(denied);
        }
        wake();
    }

    private void wake() {
        loop.assertOwned();
        if (!runScheduled) {
            runScheduled = true;
            loop.loop().execute(this::runOnce);
        }
    }

    private void runOnce() {
        loop.assertOwned();
        runScheduled = false;
        if (phase != Phase.OPEN) {
            continueClosing();
        } else if (cluster.isClosed()) {
            fail(ApiAccess.get().failure("the client is closed"));
        } else if (delivery != null && delivery.isDone()) {
            held.beginStop();
            if (held.hasDelivered()) {
                pollSessions(0);
            } else {
                closeSessions();
            }
        } else if (delivery != null) {
            if (delivery.deliver()) {
                wake();
            }
            pollSessions(held.wanted(Math.min(delivery.demand(), Integer.MAX_VALUE) * recordsPerItem));
        }
    }

    /** Divides the wanted records among the leaders. Each gets at least 1, because any of them may be the only one with records. */
    private void pollSessions(int wanted) {
        Map<Integer, Map<TopicIdPartition, TopicPartition>> byLeader = wanted > 0 ? assignmentByLeader() : Map.of();
        byLeader.keySet().forEach(node -> sessions.computeIfAbsent(node, id -> new ShareSession(id, context)));
        int share = (wanted - 1) / Math.max(1, byLeader.size()) + 1;
        sessions.forEach((node, session) -> {
            int room = wanted
                    - sessions.values().stream()
                            .mapToInt(ShareSession::requested)
                            .sum();
            session.poll(
                    byLeader.getOrDefault(node, Map.of()),
                    Math.max(1, Math.min(share, room)),
                    held.roomBytes() / Math.max(1, byLeader.size()));
        });
    }

    private Map<Integer, Map<TopicIdPartition, TopicPartition>> assignmentByLeader() {
        Map<Integer, Map<TopicIdPartition, TopicPartition>> byLeader = new HashMap<>();
        membership.assignment().forEach((id, partition) -> {
            int node = cluster.leader(partition).nodeId();
            if (cluster.node(node) == null) {
                cluster.refresh();
            } else {
                byLeader.computeIfAbsent(node, any -> new HashMap<>()).put(id, partition);
            }
        });
        return byLeader;
    }

    @Override
    public Uni<Void> postpone(List<AcquiredRecord> records, Duration delay) {
        List<AcquiredRecord> copy = List.copyOf(records);
        return Uni.createFrom()
                .completionStage(() -> loop.call(() -> {
                    held.postpone(copy, delay);
                    return CompletableFuture.<Void>completedFuture(null);
                }));
    }

    @Override
    public Uni<Map<TopicPartition, ShareOffset>> offsets(Set<TopicPartition> partitions) {
        Set<TopicPartition> copy = Set.copyOf(partitions);
        return Uni.createFrom()
                .completionStage(() -> loop.call(() ->
                        retries.retryWithin(API_TIMEOUT, "reading share group offsets", () -> offsets.fetch(copy))));
    }

    /** Fails the stream and closes the consumer, after an error that a retry cannot fix. */
    private void fail(ClientException why) {
        if (phase == Phase.OPEN) {
            if (delivery != null) {
                delivery.fail(why);
            }
            beginClosing(Duration.ZERO);
        }
    }

    @Override
    public Uni<Void> close(Duration grace) {
        return Uni.createFrom().completionStage(() -> loop.call(() -> beginClosing(grace)));
    }

    private CompletionStage<Void> beginClosing(Duration grace) {
        loop.assertOwned();
        if (phase == Phase.OPEN) {
            phase = Phase.DRAINING;
            held.beginStop();
            Scheduler.Timer graceEnd = loop.schedule(grace, held::abandonAll);
            Scheduler.Timer late = loop.schedule(grace.plus(CLOSE_MARGIN), () -> {
                leave();
                finish();
            });
            ClientLoop.whenDone(closed, (done, never) -> {
                graceEnd.cancel();
                late.cancel();
            });
            wake();
        }
        return closed;
    }

    private void continueClosing() {
        if (phase == Phase.DRAINING && !held.hasDelivered()) {
            phase = Phase.CLOSING_SESSIONS;
        }
        if (phase == Phase.DRAINING) {
            pollSessions(0);
        } else if (phase == Phase.CLOSING_SESSIONS && closeSessions()) {
            leave();
        }
    }

    /** Returns true once all sessions are closed. */
    private boolean closeSessions() {
        // Also for the records of a fetch that was in flight.
        held.abandonAll();
        return sessions.values().stream().filter(session -> !session.close()).count() == 0;
    }

    private void leave() {
        if (phase != Phase.LEAVING) {
            phase = Phase.LEAVING;
            ClientLoop.whenDone(membership.leave(), (done, never) -> finish());
        }
    }

    private void finish() {
        cluster.removeListener(metadataChanged);
        ClientException why = ApiAccess.get().failure("the consumer is closed");
        sessions.values().forEach(session -> session.reset(why));
        cluster.close(context.tag());
        cluster.close(groupTag);
        if (delivery != null) {
            delivery.complete();
        }
        closed.complete(null);
    }
}
