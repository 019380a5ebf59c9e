package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.GroupConfig;
import io.rowlock.client.GroupMetadata;
import io.rowlock.client.GroupProtocol;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetryPolicy;
import io.rowlock.client.internal.consumer.classic.ClassicMembership;
import io.rowlock.client.internal.consumer.classic.GroupRequests;
import io.rowlock.client.internal.consumer.incremental.FallbackMembership;
import io.rowlock.client.internal.consumer.incremental.IncrementalMembership;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.CoordinatorClient;
import io.rowlock.client.internal.metadata.OffsetLookup;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives a consumer: resolves positions, delivers records and starts fetches. It runs after every change: new demand, a
 * response, new metadata or a timer.
 *
 * <p>Confined to the client's event loop, except for {@link #call}, {@link #run} and {@link #subscribe}.
 */
public final class ConsumerLoop {

    private final ConsumerConfig config;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ConsumerAssignment assignment = new ConsumerAssignment();
    private final RecordQueue queue;
    private final FetchResponseHandler responses;
    private final Fetcher fetcher;
    private final PositionResolver positions;
    private final RetryPolicy retries;
    private final ConsumerMembership membership;
    private final @Nullable GroupOffsets offsets;
    private final @Nullable FailureReports failures;
    private final ConnectionTag groupTag = new ConnectionTag();
    private final ConnectionTag joinTag = new ConnectionTag();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Runnable metadataChanged = this::handleMetadata;
    /** The topics that the subscription names. A pattern matches only topics that the user may describe. */
    private final Set<String> namedTopics;

    private volatile @Nullable Thread delivering;
    private @Nullable RecordSubscription<?> delivery;
    private boolean runScheduled;
    private boolean closing;

    public ConsumerLoop(
            ConsumerConfig config,
            Subscription subscription,
            GroupProtocol protocol,
            AssignmentReconciler.Listener listener,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop) {
        this.config = config;
        this.cluster = cluster;
        this.namedTopics = subscription instanceof Subscription.Topics topics ? topics.names() : Set.of();
        this.loop = loop;
        this.queue = new RecordQueue(loop, this::wake, this::handleUnreadable);
        this.responses =
                new FetchResponseHandler(config, client, cluster, loop, assignment, queue::add, this::wake, this::fail);
        this.fetcher = new Fetcher(config, client, cluster, loop, assignment, responses, this::wake);
        this.retries = new RetryPolicy(client, loop);
        GroupConfig group = config.group();
        this.failures = group == null ? null : new FailureReports(group.id(), client, cluster, loop.clock());
        AssignmentReconciler reconciler =
                new AssignmentReconciler(assignment, queue, listener, listenerTimeout(config), loop, this::wake);
        CoordinatorClient coordinator = group == null ? null : CoordinatorClient.ofGroup(group.id(), client, cluster);
        if (subscription instanceof Subscription.Partitions fixed) {
            this.membership = new ManualAssignment(fixed.starts(), cluster, reconciler);
        } else if (group != null && coordinator != null) {
            GroupRequests requests = new GroupRequests(group, coordinator, client, groupTag, joinTag);
            ConsumerMembership classic = new ClassicMembership(
                    group, subscription, requests, assignment, reconciler, client, cluster, loop, this::fail);
            if (protocol instanceof GroupProtocol.Incremental wanted) {
                Function<Consumer<ClientException>, IncrementalMembership> incremental =
                        onFatalError -> new IncrementalMembership(
                                group,
                                wanted.remoteAssignor(),
                                subscription,
                                coordinator,
                                groupTag,
                                reconciler,
                                client,
                                cluster,
                                loop,
                                onFatalError);
                this.membership = wanted.fallsBack()
                        ? new FallbackMembership(incremental, classic, this::fail)
                        : incremental.apply(this::fail);
            } else {
                this.membership = classic;
            }
        } else {
            throw new IllegalArgumentException("a consumer that subscribes to topics needs a group");
        }
        CommittedOffsetFetcher committed =
                coordinator == null ? null : new CommittedOffsetFetcher(coordinator, client, groupTag);
        OffsetLookup lookup = new OffsetLookup(client, cluster, config.isolationLevel());
        this.offsets = group == null || coordinator == null || committed == null
                ? null
                : new GroupOffsets(
                        new OffsetCommitter(
                                coordinator, membership, assignment, client, config.apiTimeout(), loop, groupTag),
                        committed,
                        retries,
                        config.apiTimeout(),
                        config.commitsResets(),
                        new ResetPolicy(group.id(), config.autoOffsetReset(), lookup, committed, loop.clock()));
        this.positions =
                new PositionResolver(assignment, lookup, offsets, responses, client, loop, this::wake, this::fail);
    }

    /** Leaves time to rejoin before the rebalance timeout removes the member from the group. */
    private static Duration listenerTimeout(ConsumerConfig config) {
        GroupConfig group = config.group();
        return group == null
                ? config.apiTimeout()
                : group.rebalanceTimeout().multipliedBy(4).dividedBy(5);
    }

    /**
     * Runs a task on the event loop. Thread-safe. A call from the subscriber during delivery runs at once, so that it
     * takes effect before the next record.
     */
    public void run(Runnable task) {
        if (Thread.currentThread() == delivering) {
            task.run();
        } else {
            loop.loop().execute(task);
        }
    }

    /** Starts an operation on the event loop, where it also completes. Thread-safe. */
    public <T> CompletionStage<T> call(Supplier<CompletionStage<T>> operation) {
        return loop.call(operation);
    }

    /** Thread-safe. */
    public ConsumerAssignment assignment() {
        return assignment;
    }

    public void reportFailure(TopicPartition partition, long offset, Instant since, String cause) {
        if (failures != null && !closing) {
            failures.report(partition, offset, since, cause);
        }
    }

    /** Starts consuming. Called once, on any thread. */
    public <T> void subscribe(Flow.Subscriber<? super T> subscriber, Function<RecordQueue, @Nullable T> next) {
        RecordSubscription<T> begun =
                new RecordSubscription<>(subscriber, () -> next.apply(queue), () -> run(this::wake));
        subscriber.onSubscribe(begun);
        run(() -> {
            delivery = begun;
            if (closing) {
                begun.complete();
            } else {
                cluster.addListener(metadataChanged);
                if (namedTopics.stream().anyMatch(topic -> cluster.accessFailure(topic) != null)) {
                    cluster.refresh();
                }
                membership.start();
                wake();
            }
        });
    }

    /** Fails the stream if the refresh was denied, because the consumer would otherwise wait forever. */
    private void handleMetadata() {
        ClientException denied = cluster.accessFailure(namedTopics);
        if (denied != null && !closing) {
            fail(denied);
        }
        wake();
    }

    /** Schedules {@link #runOnce} behind the tasks queued on the loop. A direct call could re-enter the subscriber. */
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
        try {
            deliverAndFetch();
        } catch (RuntimeException | Error e) {
            responses.failUnexpectedly(e);
        }
    }

    private void deliverAndFetch() {
        RecordSubscription<?> to = delivery;
        if (to == null || closing) {
            return;
        }
        if (cluster.isClosed()) {
            fail(ApiAccess.get().failure("the client is closed"));
            return;
        }
        responses.checkTopicIds();
        positions.resolve();
        boolean wanted = to.hasDemand();
        delivering = Thread.currentThread();
        try {
            if (to.deliver()) {
                wake();
            }
        } finally {
            delivering = null;
        }
        if (wanted) {
            fetcher.fetch();
        }
    }

    public CompletionStage<Void> commit(Map<TopicPartition, OffsetAndMetadata> committed) {
        loop.assertOwned();
        assignment.get(committed.keySet()).forEach(AssignedPartition::noteCommit);
        return offsets == null ? CompletableFuture.failedFuture(noGroup()) : offsets.commit(committed);
    }

    public CompletionStage<Map<TopicPartition, OffsetAndMetadata>> committed(Set<TopicPartition> partitions) {
        return offsets == null ? CompletableFuture.failedFuture(noGroup()) : offsets.committed(partitions);
    }

    public CompletionStage<Map<TopicPartition, Long>> resetOffsets(Set<TopicPartition> partitions) {
        return retries.retryWithin(
                config.apiTimeout(),
                "looking up offsets",
                () -> positions.resetOffsets(partitions, config.autoOffsetReset()));
    }

    /** Thread-safe. */
    public GroupMetadata groupMetadata() {
        GroupConfig group = config.group();
        if (group == null) {
            throw noGroup();
        }
        // Not the current identity: after a lost membership that has no generation, and coordinators would not validate
        // it.
        ConsumerMembership.Identity joined = membership.lastJoined();
        if (joined == null) {
            throw new IllegalStateException("the consumer has not joined group " + group.id() + " yet");
        }
        return new GroupMetadata(
                group.id(),
                joined.generation(),
                MemberAssignments.register(joined.memberId(), assignment),
                joined.instanceId());
    }

    private static IllegalStateException noGroup() {
        return new IllegalStateException("a consumer without a group has no committed offsets");
    }

    /** Thread-safe. */
    public void keepBacklog() {
        if (offsets == null) {
            throw noGroup();
        }
        ResetPolicy resets = offsets.resets();
        long now = loop.clock().wallMillis();
        run(() -> resets.keepBacklog(now));
    }

    /** Thread-safe. */
    public List<String> awaitedTransactions() {
        return fetcher.awaitedTransactions();
    }

    public void setRack(String rack) {
        fetcher.setRack(rack);
    }

    public void pause(Collection<TopicPartition> partitions) {
        loop.assertOwned();
        assignment.pause(partitions, true);
    }

    public void resume(Collection<TopicPartition> partitions) {
        loop.assertOwned();
        assignment.pause(partitions, false);
        assignment.get(partitions).forEach(queue::add);
        wake();
    }

    public void seek(TopicPartition id, StartOffset where) {
        loop.assertOwned();
        AssignedPartition partition = assignment.get(id);
        if (partition != null) {
            partition.seek(where);
            wake();
        }
    }

    private void handleUnreadable(AssignedPartition partition, ClientException why) {
        responses.handleUnreadable(partition, why);
    }

    /** Fails the stream and closes the consumer, after an error that a retry cannot fix. */
    private void fail(ClientException why) {
        if (delivery != null) {
            delivery.fail(why);
        }
        close(config.apiTimeout());
    }

    /** Completes when all partitions are revoked, or after {@code limit}. */
    public CompletionStage<Void> close(Duration limit) {
        loop.assertOwned();
        if (!closing) {
            closing = true;
            Scheduler.Timer late = loop.schedule(limit, this::finish);
            ClientLoop.whenDone(membership.leave(), (nothing, failure) -> {
                late.cancel();
                finish();
                // Also needed after a timeout: heartbeats continued until now, and reopened the connections.
                closeGroupConnections();
            });
        }
        return closed;
    }

    private void finish() {
        if (closed.complete(null)) {
            cluster.removeListener(metadataChanged);
            fetcher.close();
            if (failures != null) {
                failures.close();
            }
            closeGroupConnections();
            if (delivery != null) {
                delivery.complete();
            }
        }
    }

    private void closeGroupConnections() {
        cluster.close(groupTag);
        cluster.close(joinTag);
    }
}
