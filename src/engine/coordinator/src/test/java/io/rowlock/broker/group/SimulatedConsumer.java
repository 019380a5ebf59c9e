package io.rowlock.broker.group;

import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.group.classic.JoinCommand;
import io.rowlock.broker.group.classic.JoinResult;
import io.rowlock.broker.group.classic.LeavingMember;
import io.rowlock.broker.group.classic.SyncCommand;
import io.rowlock.broker.group.classic.SyncResult;
import io.rowlock.broker.group.consumer.HeartbeatCommand;
import io.rowlock.broker.group.consumer.HeartbeatResult;
import io.rowlock.broker.group.consumer.TopicMatcher;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A consumer in a {@link ConsumerGroupSimulation}. It has one request in flight, and takes a while to revoke partitions. */
final class SimulatedConsumer {

    enum Protocol {
        CONSUMER,
        EAGER,
        COOPERATIVE
    }

    private static final String GROUP = ConsumerGroupSimulation.GROUP;
    private static final int SESSION_TIMEOUT_MS = 45_000;
    private static final int REBALANCE_TIMEOUT_MS = 60_000;
    private static final int REQUEST_TIMEOUT_MS = 30_000;

    final Protocol protocol;
    final @Nullable String instanceId;
    final Set<TopicPartition> owned = new HashSet<>();
    Set<String> topics;
    String id;

    private final ConsumerGroupSimulation world;
    private final SimRandom random;
    private int epoch;
    /** With the consumer protocol, the owned partitions with their topic ids, and the last assignment. */
    private Set<AssignedPartition> acknowledged = Set.of();

    private Set<AssignedPartition> assignment = Set.of();
    private boolean sendAll = true;
    private boolean mustJoin = true;
    /** The assignments for the next SyncGroup, which are empty for a follower. */
    private @Nullable Map<String, Bytes> toSync;
    /** The partitions that the last JoinGroup claimed. */
    private Set<TopicPartition> claimed = Set.of();

    private @Nullable Object request;
    private long nextMs;
    private long sessionEndMs;

    SimulatedConsumer(
            ConsumerGroupSimulation world,
            SimRandom random,
            Protocol protocol,
            String id,
            @Nullable String instanceId,
            Set<String> topics) {
        this.world = world;
        this.random = random;
        this.protocol = protocol;
        this.id = protocol == Protocol.CONSUMER ? id : "";
        this.instanceId = instanceId;
        this.topics = topics;
    }

    /** A null {@code topics} or {@code owned} is unchanged. */
    static HeartbeatCommand command(
            String id,
            @Nullable String instanceId,
            int epoch,
            int rebalanceTimeoutMs,
            @Nullable Set<String> topics,
            @Nullable Set<AssignedPartition> owned) {
        TopicMatcher unused = new TopicMatcher() {
            @Override
            public Object version() {
                throw new AssertionError("The member has no pattern");
            }

            @Override
            public CompletionStage<SortedSet<String>> match(String regex) {
                throw new AssertionError("The member has no pattern");
            }
        };
        return new HeartbeatCommand(
                id,
                epoch,
                instanceId,
                null,
                "client",
                "/127.0.0.1",
                rebalanceTimeoutMs,
                topics == null ? null : new TreeSet<>(topics),
                null,
                null,
                owned == null
                        ? null
                        : owned.stream()
                                .collect(Collectors.groupingBy(
                                        AssignedPartition::topicId,
                                        Collectors.mapping(AssignedPartition::index, Collectors.toSet()))),
                unused);
    }

    static TopicPartition named(AssignedPartition partition) {
        return new TopicPartition(partition.name(), partition.index());
    }

    /** Whether the coordinator cannot have expired this member's session yet. */
    boolean hasSession() {
        return world.nowMs() < sessionEndMs;
    }

    /** Sends nothing for longer than the session timeout. */
    void stall() {
        request = null;
        onDisconnect();
        nextMs = world.nowMs() + SESSION_TIMEOUT_MS + 20_000;
    }

    boolean isRevoking() {
        return acknowledged.size() > assignment.size();
    }

    void subscribe(Set<String> next) {
        topics = next;
        sendAll = true;
        mustJoin = true;
    }

    void step() {
        if (!owned.isEmpty() && !hasSession()) {
            loseAll();
        }
        if (world.nowMs() < nextMs) {
            return;
        }
        if (request != null) {
            onDisconnect();
        }
        if (protocol == Protocol.CONSUMER) {
            heartbeat();
        } else if (mustJoin) {
            join();
        } else if (toSync != null) {
            sync(toSync);
        } else {
            CoordinatorFixture node = world.coordinator();
            Consumer<ErrorCode> reply = expect(this::onClassicError, Function.identity());
            node.coordinator()
                    .onGroupImmediately(
                            GROUP, Runnable::run, (group, now) -> group.heartbeat(claim(), now, reply), reply);
        }
    }

    void leave() {
        request = null;
        if (protocol == Protocol.CONSUMER) {
            world.coordinator()
                    .heartbeat(
                            GROUP, command(id, instanceId, instanceId == null ? -1 : -2, -1, null, null), result -> {});
        } else {
            List<LeavingMember> leaving = List.of(new LeavingMember(id, null, null));
            world.coordinator()
                    .coordinator()
                    .onGroup(
                            GROUP,
                            false,
                            Runnable::run,
                            (group, now) -> group.leave(leaving, now, result -> {}),
                            error -> {});
        }
    }

    /** Returns the callback of a new request, which can lose its response. */
    private <R> Consumer<R> expect(Consumer<R> handler, Function<R, ErrorCode> errorOf) {
        Object mine = new Object();
        long sentMs = world.nowMs();
        request = mine;
        nextMs = sentMs
                + (protocol != Protocol.CONSUMER && mustJoin ? REBALANCE_TIMEOUT_MS + 5_000 : REQUEST_TIMEOUT_MS);
        return result -> {
            if (request != mine) {
                return;
            }
            request = null;
            nextMs = world.nowMs() + random.nextInt(2_000);
            if (world.losesResponse()) {
                onDisconnect();
                return;
            }
            ErrorCode error = errorOf.apply(result);
            world.errors.add(error);
            if (error == ErrorCode.NONE) {
                sessionEndMs = sentMs + SESSION_TIMEOUT_MS;
            }
            handler.accept(result);
        };
    }

    private void onDisconnect() {
        sendAll = true;
        mustJoin |= toSync != null;
    }

    private void loseAll() {
        owned.clear();
        acknowledged = Set.of();
        assignment = Set.of();
        mustJoin = true;
        if (protocol == Protocol.CONSUMER) {
            epoch = 0;
            request = null;
        }
    }

    private void own(Collection<TopicPartition> partitions) {
        owned.retainAll(Set.copyOf(partitions));
        partitions.stream().filter(owned::add).forEach(partition -> world.onAcquired(this, partition));
    }

    // The consumer protocol

    private void heartbeat() {
        boolean changed = !acknowledged.equals(assignment) && random.chance(500);
        if (changed) {
            acknowledged = assignment;
            own(assignment.stream().map(SimulatedConsumer::named).toList());
        }
        boolean full = sendAll || epoch == 0;
        sendAll = false;
        Set<AssignedPartition> reported =
                world.bug == ConsumerGroupSimulation.Bug.REVOCATION_NOT_AWAITED ? assignment : acknowledged;
        HeartbeatCommand command = command(
                id,
                instanceId,
                epoch,
                full ? REBALANCE_TIMEOUT_MS : -1,
                full ? topics : null,
                full || changed ? reported : null);
        world.coordinator().heartbeat(GROUP, command, expect(this::onHeartbeat, HeartbeatResult::error));
    }

    private void onHeartbeat(HeartbeatResult result) {
        if (result.error() != ErrorCode.NONE) {
            sendAll = true;
            if (result.error() == ErrorCode.UNKNOWN_MEMBER_ID || result.error() == ErrorCode.FENCED_MEMBER_EPOCH) {
                loseAll();
            }
            return;
        }
        epoch = result.epoch();
        world.onEpoch(id, epoch);
        if (result.assignment() != null) {
            assignment = result.assignment();
            // New partitions are taken at once, and revoked ones are given up later.
            Set<AssignedPartition> all = new TreeSet<>(acknowledged);
            sendAll |= all.addAll(assignment);
            acknowledged = all;
            own(all.stream().map(SimulatedConsumer::named).toList());
        }
    }

    // The classic protocol

    private MemberClaim claim() {
        return new MemberClaim(id, null, epoch);
    }

    private void join() {
        if (protocol == Protocol.EAGER) {
            owned.clear();
        }
        claimed = Set.copyOf(owned);
        Set<String> sent = topics;
        Bytes metadata = bytes(ConsumerProtocol.serializeSubscription(
                new Subscription(new ArrayList<>(sent), null, new ArrayList<>(owned))));
        JoinCommand command = new JoinCommand(
                id,
                null,
                "client",
                "/127.0.0.1",
                SESSION_TIMEOUT_MS,
                REBALANCE_TIMEOUT_MS,
                "consumer",
                List.of(new JoinProtocol("sticky", metadata)),
                null,
                true,
                true);
        Consumer<JoinResult> reply = expect(result -> onJoined(result, sent), JoinResult::error);
        world.coordinator()
                .coordinator()
                .onGroup(
                        GROUP,
                        id.isEmpty(),
                        Runnable::run,
                        (group, now) -> group.join(command, now, reply),
                        error -> reply.accept(JoinResult.failure(error, "")));
    }

    private void onJoined(JoinResult result, Set<String> sent) {
        if (result.error() == ErrorCode.MEMBER_ID_REQUIRED) {
            id = result.memberId();
        } else if (result.error() == ErrorCode.NONE) {
            epoch = result.generation();
            mustJoin = !sent.equals(topics);
            toSync = assignAsLeader(result.members());
        } else {
            onClassicError(result.error());
        }
    }

    /** Assigns round robin, and withholds a partition that another member still claims. */
    private Map<String, Bytes> assignAsLeader(List<JoinResult.JoinedMember> members) {
        Map<String, Subscription> subscriptions = new TreeMap<>();
        members.forEach(member -> subscriptions.put(
                member.memberId(),
                ConsumerProtocol.deserializeSubscription(
                        ByteBuffer.wrap(member.metadata().array()))));
        Map<String, Bytes> assignments = new HashMap<>();
        subscriptions.forEach((member, subscription) -> {
            List<TopicPartition> partitions = new ArrayList<>();
            Set<TopicPartition> ofOthers = subscriptions.entrySet().stream()
                    .filter(other -> !other.getKey().equals(member))
                    .flatMap(other -> other.getValue().ownedPartitions().stream())
                    .collect(Collectors.toSet());
            for (String topic : subscription.topics()) {
                List<String> subscribers = subscriptions.entrySet().stream()
                        .filter(each -> each.getValue().topics().contains(topic))
                        .map(Map.Entry::getKey)
                        .toList();
                TestTopics.partitions(world.image, List.of(topic)).stream()
                        .map(SimulatedConsumer::named)
                        .filter(each -> subscribers
                                        .get(each.partition() % subscribers.size())
                                        .equals(member)
                                && !ofOthers.contains(each))
                        .forEach(partitions::add);
            }
            assignments.put(member, bytes(ConsumerProtocol.serializeAssignment(new Assignment(partitions))));
        });
        return assignments;
    }

    private void sync(Map<String, Bytes> assignments) {
        SyncCommand command = new SyncCommand(claim(), "consumer", "sticky", assignments);
        Consumer<SyncResult> reply = expect(this::onSynced, SyncResult::error);
        world.coordinator()
                .coordinator()
                .onGroup(
                        GROUP,
                        false,
                        Runnable::run,
                        (group, now) -> group.sync(command, now, reply),
                        error -> reply.accept(SyncResult.failure(error)));
    }

    private void onSynced(SyncResult result) {
        toSync = null;
        if (result.error() != ErrorCode.NONE) {
            mustJoin = true;
            onClassicError(result.error());
            return;
        }
        own(ConsumerProtocol.deserializeAssignment(
                        ByteBuffer.wrap(result.assignment().array()))
                .partitions());
        mustJoin |= !owned.containsAll(claimed);
    }

    private void onClassicError(ErrorCode error) {
        if (error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.GROUP_ID_NOT_FOUND) {
            id = "";
            loseAll();
        } else if (error == ErrorCode.ILLEGAL_GENERATION) {
            loseAll();
        } else if (error == ErrorCode.REBALANCE_IN_PROGRESS) {
            mustJoin = true;
        }
    }

    static Bytes bytes(ByteBuffer buffer) {
        byte[] content = new byte[buffer.remaining()];
        buffer.get(content);
        return Bytes.of(content);
    }
}
