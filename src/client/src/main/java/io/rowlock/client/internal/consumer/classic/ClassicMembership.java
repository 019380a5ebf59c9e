package io.rowlock.client.internal.consumer.classic;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static java.util.stream.Collectors.toUnmodifiableSet;

import io.rowlock.client.Assignor;
import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.GroupConfig;
import io.rowlock.client.StartOffset;
import io.rowlock.client.Subscription;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetriableClientException;
import io.rowlock.client.internal.consumer.AssignmentReconciler;
import io.rowlock.client.internal.consumer.ConsumerAssignment;
import io.rowlock.client.internal.consumer.ConsumerMembership;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.JoinGroupResponse;
import io.rowlock.protocol.message.SyncGroupResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gets a consumer its partitions by the classic protocol of groups: all members join, one of them divides the partitions, and each
 * hears which are its own. Heartbeats keep its place, whatever the application does. Confined.
 */
public final class ClassicMembership implements ConsumerMembership {

    private static final System.Logger LOG = System.getLogger(ClassicMembership.class.getName());

    /** How long who leaves waits for a member id, which a coordinator gives at once. */
    private static final Duration MEMBER_ID_TIMEOUT = Duration.ofSeconds(5);

    private enum Phase {
        /** Not a member yet, or not any more. */
        OUT,
        MEMBER,
        /** About to join again, once the application is done with what it was told. */
        PREPARING,
        /** The coordinator waits for others, or they for the leader. */
        JOINING,
        LEAVING
    }

    private final GroupConfig config;
    private final GroupRequests requests;
    private final GroupLeader leader;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ConsumerAssignment assignment;
    private final AssignmentReconciler reconciler;
    private final TopicSubscription topics;
    private final Backoff backoff;
    private final Consumer<ClientException> onFatalError;
    private final Runnable metadataChanged = this::checkPartitionCounts;
    private Phase phase = Phase.OUT;
    /** Whether the coordinator has something to answer of which the next generation depends. */
    private boolean rebalanceRequestInFlight;

    /** Completes with the answer to the last request to join, or when there will be none. */
    private CompletableFuture<Void> joinCompleted = CompletableFuture.completedFuture(null);

    private Identity identity;
    private Set<String> joinedTopics = Set.of();
    private int failures;
    private Scheduler.Timer heartbeat = () -> false;

    /** @param end hears why this consumer cannot be a member */
    public ClassicMembership(
            GroupConfig config,
            Subscription subscription,
            GroupRequests requests,
            ConsumerAssignment assignment,
            AssignmentReconciler handover,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop,
            Consumer<ClientException> end) {
        this.config = config;
        this.requests = requests;
        this.leader = new GroupLeader(cluster, loop);
        this.cluster = cluster;
        this.loop = loop;
        this.assignment = assignment;
        this.reconciler = handover;
        this.topics = new TopicSubscription(subscription, client, cluster, loop, this::checkSubscription);
        this.backoff = new Backoff(client.retryBackoff(), client.retryBackoffMax());
        this.onFatalError = end;
        this.identity = new Identity(Identity.NONE.generation(), "", config.instanceId());
    }

    @Override
    public void start() {
        cluster.addListener(metadataChanged);
        topics.start();
        scheduleHeartbeat();
    }

    private void checkSubscription() {
        if (phase == Phase.OUT || !topics.names().equals(joinedTopics)) {
            rejoin("it wants other topics");
        }
    }

    private void checkPartitionCounts() {
        if (phase == Phase.MEMBER && leader.isOutdated()) {
            rejoin("topics have other partitions");
        }
    }

    private void rejoin(String reason) {
        if (phase != Phase.OUT && phase != Phase.MEMBER) {
            return;
        }
        phase = Phase.PREPARING;
        LOG.log(System.Logger.Level.DEBUG, "Joining group {0}: {1}", config.id(), reason);
        CompletionStage<Void> ready = config.isCooperative() ? reconciler.callbacksDone() : reconciler.revokeAll();
        ClientLoop.whenDone(ready, (nothing, failure) -> join(reason));
    }

    private void join(String reason) {
        if (phase == Phase.LEAVING) {
            return;
        }
        phase = Phase.JOINING;
        joinedTopics = topics.names();
        rebalanceRequestInFlight = true;
        CompletableFuture<Void> answered = new CompletableFuture<>();
        joinCompleted = answered;
        ClientLoop.whenDone(requests.join(identity, joinedTopics, assignment.ids(), reason), (answer, failure) -> {
            rebalanceRequestInFlight = false;
            if (answer == null) {
                retryJoin(failure);
            } else {
                handleJoinResponse(answer, reason);
            }
            answered.complete(null);
        });
    }

    private void handleJoinResponse(JoinGroupResponse answer, String reason) {
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        if (error == ErrorCode.NONE) {
            boolean comesBack =
                    config.instanceId() != null && identity.memberId().isEmpty();
            // Also while it is leaving: it may have to commit, which only members of the new generation can.
            identity = new Identity(answer.generationId(), answer.memberId(), config.instanceId());
            sync(answer, comesBack);
        } else if (error == ErrorCode.MEMBER_ID_REQUIRED) {
            // Also while it is leaving, to give it back.
            identity = new Identity(identity.generation(), answer.memberId(), config.instanceId());
            join(reason);
        } else if (phase == Phase.LEAVING) {
            LOG.log(System.Logger.Level.DEBUG, "Leaving group {0} without having joined: {1}", config.id(), error);
        } else {
            handleJoinError(error);
        }
    }

    /** @param comesBack whether it joined as a static member that the group may know from before */
    private void sync(JoinGroupResponse joined, boolean comesBack) {
        Assignor assignor = Assignor.of(String.valueOf(joined.protocolName()));
        rebalanceRequestInFlight = true;
        ClientLoop.whenDone(
                CompletableFuture.completedFuture(joined)
                        .thenCompose(answer -> computeAssignment(answer, assignor))
                        .thenCompose(shares -> requests.sync(identity, assignor, shares)),
                (answer, failure) -> {
                    rebalanceRequestInFlight = false;
                    if (answer == null) {
                        retryJoin(failure);
                    } else if (phase == Phase.JOINING) {
                        // Who leads again does not know what was divided, and can have it divided anew without a pause.
                        boolean unseen = joined.skipAssignment() && assignor == Assignor.COOPERATIVE_STICKY;
                        handleSyncResponse(answer);
                        if (phase == Phase.MEMBER && (unseen || (comesBack && !coversSubscription(answer)))) {
                            // It got what it had, whatever it wants now and whatever topics have now (KAFKA-12759,
                            // KAFKA-13435).
                            rejoin("it came back to what was divided before");
                        }
                    }
                });
    }

    /** What the members get, if it is for this one to say. */
    private CompletionStage<Map<String, Set<TopicPartition>>> computeAssignment(
            JoinGroupResponse joined, Assignor assignor) {
        if (!joined.leader().equals(joined.memberId())) {
            leader.resign();
            return CompletableFuture.completedFuture(Map.of());
        }
        List<MemberSubscription> members =
                joined.members().stream().map(ConsumerProtocol::member).toList();
        // A leader that comes back as a static member finds all divided (KIP-814), but has to watch the topics.
        return leader.assign(assignor, members).thenApply(shares -> joined.skipAssignment() ? Map.of() : shares);
    }

    /** Whether the member got something of each of its topics, and of no other. */
    private boolean coversSubscription(SyncGroupResponse answer) {
        return ConsumerProtocol.partitions(answer.assignment()).stream()
                .map(TopicPartition::topic)
                .collect(toSet())
                .equals(joinedTopics);
    }

    private void handleSyncResponse(SyncGroupResponse answer) {
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        if (error != ErrorCode.NONE) {
            handleJoinError(error);
            return;
        }
        phase = Phase.MEMBER;
        failures = 0;
        Set<TopicPartition> before = assignment.ids();
        Set<TopicPartition> now = ConsumerProtocol.partitions(answer.assignment()).stream()
                .filter(id -> joinedTopics.contains(id.topic()))
                .collect(toUnmodifiableSet());
        Set<TopicPartition> gone =
                before.stream().filter(id -> !now.contains(id)).collect(toUnmodifiableSet());
        CompletionStage<Void> givenUp = reconciler.revoke(gone);
        reconciler.assign(now.stream()
                .filter(id -> !before.contains(id))
                .collect(toMap(id -> id, id -> StartOffset.committed())));
        if (!gone.isEmpty()) {
            // Only then do others get them.
            ClientLoop.whenDone(givenUp, (nothing, failure) -> rejoin("it has given up partitions"));
        }
        // What changed while it joined was noticed by nobody.
        checkSubscription();
        checkPartitionCounts();
    }

    private void handleJoinError(ErrorCode error) {
        switch (error) {
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> {
                resetGeneration(error);
                join("it was not a member any more");
            }
            case REBALANCE_IN_PROGRESS -> join("others joined meanwhile");
            default -> retryJoin(toException(error));
        }
    }

    private ClientException toException(ErrorCode error) {
        if (error == ErrorCode.FENCED_INSTANCE_ID) {
            // Somebody else goes by the same name, and has them.
            reconciler.loseAll();
        }
        return requests.toException(error);
    }

    private void retryJoin(@Nullable Throwable failure) {
        if (phase != Phase.JOINING) {
            return;
        }
        if (failure instanceof ClientException refusal && !RetriableClientException.isRetriable(failure)) {
            onFatalError.accept(refusal);
            return;
        }
        failures++;
        LOG.log(System.Logger.Level.DEBUG, "Not in group {0} yet: {1}", config.id(), failure);
        loop.schedule(backoff.pause(failures, loop.random()), () -> join("an earlier attempt failed"));
    }

    /** The group knows this member no more, and may have given its partitions to others. */
    private void resetGeneration(ErrorCode error) {
        String memberId = error == ErrorCode.UNKNOWN_MEMBER_ID ? "" : identity.memberId();
        identity = new Identity(Identity.NONE.generation(), memberId, config.instanceId());
        reconciler.loseAll();
    }

    private void scheduleHeartbeat() {
        heartbeat = loop.schedule(config.heartbeatInterval(), () -> {
            scheduleHeartbeat();
            // Who joins is waited for anyway, and its generation may be over before it knows the next one.
            if (phase != Phase.JOINING && identity.generation() >= 0) {
                Identity asked = identity;
                ClientLoop.whenDone(requests.heartbeat(asked), (error, failure) -> {
                    if (error != null && error != ErrorCode.NONE && asked.equals(identity)) {
                        handleGroupError(error);
                    }
                });
            }
        });
    }

    private void handleGroupError(ErrorCode error) {
        if (phase != Phase.MEMBER && phase != Phase.PREPARING) {
            return;
        }
        switch (error) {
            case REBALANCE_IN_PROGRESS -> rejoin("others come or go");
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> {
                resetGeneration(error);
                rejoin("it was not a member any more");
            }
            default -> {
                ClientException refusal = toException(error);
                if (!RetriableClientException.isRetriable(refusal)) {
                    onFatalError.accept(refusal);
                }
            }
        }
    }

    @Override
    public Identity identity() {
        return identity;
    }

    @Override
    public boolean onIdentityRejected(Identity refused, ErrorCode error) {
        boolean another = rebalanceRequestInFlight || !refused.equals(identity);
        if (!another) {
            handleGroupError(error);
        }
        return another || phase != Phase.LEAVING;
    }

    @Override
    public CompletionStage<Void> leave() {
        phase = Phase.LEAVING;
        topics.close();
        cluster.removeListener(metadataChanged);
        return reconciler.revokeAll().thenCompose(nothing -> awaitMemberId()).thenCompose(nothing -> {
            heartbeat.cancel();
            boolean stays = config.instanceId() != null || identity.memberId().isEmpty();
            return stays ? CompletableFuture.completedFuture(null) : sendLeaveGroup();
        });
    }

    /**
     * Completes when there is a member id to give back, or will be none: the group waits for whoever has one. A coordinator that is
     * silent for long is not there any more.
     */
    private CompletionStage<Void> awaitMemberId() {
        CompletableFuture<Void> answered = joinCompleted;
        if (config.instanceId() != null || !identity.memberId().isEmpty() || answered.isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        Scheduler.Timer late = loop.schedule(MEMBER_ID_TIMEOUT, () -> answered.complete(null));
        return answered.thenRun(late::cancel);
    }

    /** Never fails: without this the group finds out by itself, after a while. */
    private CompletionStage<Void> sendLeaveGroup() {
        CompletableFuture<Void> gone = new CompletableFuture<>();
        ClientLoop.whenDone(requests.leave(identity), (error, failure) -> {
            if (error != ErrorCode.NONE) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "Group {0} was not told that a member left: {1}",
                        config.id(),
                        failure == null ? error : failure);
            }
            gone.complete(null);
        });
        return gone;
    }
}
