package io.rowlock.client.internal.metadata;

import static java.util.stream.Collectors.toMap;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.client.internal.network.BrokerAddress;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.network.ConnectionPool;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.ports.Backoff;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * What the client knows of brokers, topics and leaders. It is asked for when somebody needs a topic that is not known or found
 * it to be out of date, and now and then; at most one question is under way. Another broker is asked after a failure, and when what
 * one said was of no use. Confined.
 */
public final class ClientMetadata {

    private static final System.Logger LOG = System.getLogger(ClientMetadata.class.getName());

    /** Nobody asks before somebody wants a topic. */
    private static final long NEVER_NANOS = Long.MAX_VALUE / 2;

    /**
     * How long a topic is asked for that nobody looks up any more, beyond the time between two answers, after which its users do. As
     * with Kafka's clients; asking for ever would create a deleted topic again.
     */
    private static final Duration TOPIC_IDLE_MAX = Duration.ofMinutes(5);

    private static final Leader UNKNOWN_LEADER = new Leader(Leader.NO_LEADER, -1);

    private final ClientConfig config;
    private final ConnectionPool connections;
    private final BrokerDirectory brokers;
    private final ClientLoop loop;
    private final Backoff backoff;
    private final Map<String, TopicLeaders> topics = new HashMap<>();
    private final Map<String, ErrorCode> errors = new HashMap<>();
    /** When each was looked up last. */
    private final Map<String, Long> lastUsedNanos = new HashMap<>();
    /** Those of them that brokers are to create, if they do that for anybody. */
    private final Set<String> toCreate = new HashSet<>();

    private final List<Runnable> listeners = new ArrayList<>();
    private int failures;
    private boolean requestInFlight;
    /** Who was asked last. */
    private @Nullable BrokerConnection lastBroker;
    /** Whether what it said is of no use, as far as anybody could find out. */
    private boolean lastResponseSuspect;

    /** Whether there is a topic that the question under way does not name. */
    private boolean hasNewTopic;

    private @Nullable Throwable lastFailure;
    private Scheduler.Timer next = () -> false;
    private long nextAtNanos;
    /** So that no two questions for the same follow each other at once. */
    private long notBeforeNanos;

    private boolean closed;

    public ClientMetadata(ClientConfig config, ConnectionPool connections, ClientLoop loop) {
        this.config = config;
        this.connections = connections;
        this.brokers = new BrokerDirectory(config, connections);
        this.loop = loop;
        this.backoff = new Backoff(config.retryBackoff(), config.retryBackoffMax());
        this.notBeforeNanos = loop.now();
        this.nextAtNanos = loop.now() + NEVER_NANOS;
        // Who sends nothing at the moment is to be ready nevertheless once a broker is back.
        connections.onDisconnect(() -> refreshAt(notBeforeNanos));
    }

    /** Has {@code listener} run after every answer and every hint. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Null while it is not known; then it is asked for, and the listeners hear of it. */
    public @Nullable TopicLeaders topic(String name) {
        if (lastUsedNanos.put(name, loop.now()) == null) {
            hasNewTopic = true;
            refreshAt(failures == 0 ? loop.now() : notBeforeNanos);
        }
        return topics.get(name);
    }

    /** Has it created when it is asked for, where brokers do that. */
    public void createIfMissing(String topic) {
        toCreate.add(topic);
    }

    /** Asks no more for a topic, until somebody wants it again. */
    public void forget(String topic) {
        lastUsedNanos.remove(topic);
        toCreate.remove(topic);
    }

    /** Whether the cluster has said what there is to know of a topic, or that there is none; otherwise it is asked for. */
    public boolean isResolved(String topic) {
        return topic(topic) != null || error(topic) != null;
    }

    /** Why a topic is not known, as the cluster said; null if it said nothing. */
    public @Nullable ErrorCode error(String topic) {
        return errors.get(topic);
    }

    /** Why no broker could be asked the last time; null if one answered. */
    public @Nullable Throwable lastFailure() {
        return lastFailure;
    }

    /** {@link Leader#NO_LEADER} while it is not known. */
    public Leader leader(TopicPartition partition) {
        TopicLeaders topic = topic(partition.topic());
        return topic == null || partition.partition() >= topic.partitions().size()
                ? UNKNOWN_LEADER
                : topic.partitions().get(partition.partition());
    }

    /** Null for a node that is not in the cluster (any more). */
    public @Nullable BrokerConnection node(int id) {
        return node(id, ConnectionTag.SHARED);
    }

    public @Nullable BrokerConnection node(int id, ConnectionTag lane) {
        return brokers.get(id, lane);
    }

    /** Where a broker said that there is one. */
    public BrokerConnection connection(BrokerAddress address, ConnectionTag lane) {
        return connections.get(address, lane);
    }

    /** Closes the connections of a lane that nobody uses any more. */
    public void close(ConnectionTag lane) {
        connections.close(lane);
    }

    /** As {@link BrokerDirectory#any} does. */
    public BrokerConnection anyNode() {
        return brokers.any();
    }

    /** As {@link BrokerDirectory#avoid} does. */
    public void avoid(BrokerConnection useless) {
        brokers.avoid(useless);
    }

    /** Asks anew, because what is known turned out to be wrong. */
    public void refresh() {
        lastResponseSuspect = true;
        refreshAt(notBeforeNanos);
    }

    /** Asks then, unless that is to happen sooner anyway. */
    private void refreshAt(long nanos) {
        if (!requestInFlight && !closed && nanos - nextAtNanos < 0) {
            schedule(Duration.ofNanos(nanos - loop.now()));
        }
    }

    private void schedule(Duration delay) {
        next.cancel();
        nextAtNanos = loop.now() + delay.toNanos();
        next = loop.schedule(delay, this::requestMetadata);
    }

    /** After an answer, or none. */
    private void scheduleNext(Duration delay) {
        Duration pause = backoff.pause(Math.max(1, failures), loop.random());
        notBeforeNanos = loop.now() + pause.toNanos();
        schedule(failures > 0 ? pause : delay);
    }

    private void requestMetadata() {
        if (requestInFlight || closed) {
            return;
        }
        requestInFlight = true;
        hasNewTopic = false;
        if (lastResponseSuspect && lastBroker != null) {
            brokers.avoid(lastBroker);
        }
        lastResponseSuspect = false;
        BrokerConnection broker = brokers.any();
        lastBroker = broker;
        forgetUnused();
        List<String> missing =
                lastUsedNanos.keySet().stream().filter(toCreate::contains).toList();
        List<String> others = lastUsedNanos.keySet().stream()
                .filter(name -> !toCreate.contains(name))
                .toList();
        CompletionStage<MetadataResponse> answering =
                missing.isEmpty() ? requestMetadata(broker, others, false) : requestMetadata(broker, missing, true);
        if (!missing.isEmpty() && !others.isEmpty()) {
            answering = answering.thenCombine(requestMetadata(broker, others, false), (one, other) -> {
                one.topics().addAll(other.topics());
                return one;
            });
        }
        ClientLoop.whenDone(answering, (answer, failure) -> {
            requestInFlight = false;
            if (failure != null) {
                handleFailure(failure);
            } else {
                update(answer);
            }
            List.copyOf(listeners).forEach(Runnable::run);
        });
    }

    private void forgetUnused() {
        long limit = config.metadataAgeMax().plus(TOPIC_IDLE_MAX).toNanos();
        long now = loop.now();
        List<String> unused = lastUsedNanos.entrySet().stream()
                .filter(topic -> now - topic.getValue() > limit)
                .map(Map.Entry::getKey)
                .toList();
        unused.forEach(this::forget);
        unused.forEach(topics::remove);
    }

    private CompletionStage<MetadataResponse> requestMetadata(
            BrokerConnection broker, List<String> names, boolean create) {
        MetadataRequest request = new MetadataRequest()
                .setAllowAutoTopicCreation(create)
                .setTopics(names.stream()
                        .sorted()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList());
        return broker.send(ClientApi.METADATA, request, MetadataResponse.class, config.requestTimeout())
                .thenApply(ClientMetadata::validate);
    }

    /** Partitions count from 0 on without gaps, or nothing of the answer can be believed. */
    private static MetadataResponse validate(MetadataResponse answer) {
        for (MetadataResponseTopic topic : answer.topics()) {
            int count = topic.partitions().size();
            long different = topic.partitions().stream()
                    .mapToInt(MetadataResponsePartition::partitionIndex)
                    .filter(index -> index >= 0 && index < count)
                    .distinct()
                    .count();
            if (different != count) {
                throw new ClientException("a broker describes topic " + topic.name() + " with partitions missing");
            }
        }
        return answer;
    }

    private void handleFailure(Throwable failure) {
        lastResponseSuspect = true;
        failures++;
        lastFailure = failure;
        LOG.log(System.Logger.Level.DEBUG, "No metadata: {0}", failure.getMessage());
        scheduleNext(Duration.ZERO);
    }

    private void update(MetadataResponse answer) {
        lastFailure = null;
        brokers.replaceAll(answer.brokers().stream()
                .collect(toMap(MetadataResponseBroker::nodeId, ClientMetadata::address, (one, other) -> other)));
        errors.clear();
        boolean complete = true;
        for (MetadataResponseTopic topic : answer.topics()) {
            complete &= update(topic);
        }
        // Others may know more.
        lastResponseSuspect |= !complete;
        failures = complete ? 0 : failures + 1;
        scheduleNext(hasNewTopic ? Duration.ZERO : config.metadataAgeMax());
    }

    private static BrokerAddress address(MetadataResponseBroker node) {
        return new BrokerAddress(node.host(), node.port());
    }

    /** Returns whether it has all that can be wanted to know. */
    private boolean update(MetadataResponseTopic answer) {
        String name = String.valueOf(answer.name());
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        if (error != ErrorCode.NONE) {
            errors.put(name, error);
            if (error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                topics.remove(name);
            }
            return !error.isRetriable();
        }
        Leader[] leaders = new Leader[answer.partitions().size()];
        for (MetadataResponsePartition partition : answer.partitions()) {
            leaders[partition.partitionIndex()] = new Leader(partition.leaderId(), partition.leaderEpoch());
        }
        TopicLeaders told = new TopicLeaders(name, answer.topicId(), List.of(leaders));
        TopicLeaders known = topics.get(name);
        TopicLeaders newest = known == null ? told : told.keepNewerLeaders(known);
        topics.put(name, newest);
        return newest.partitions().stream().allMatch(Leader::isKnown);
    }

    /**
     * Takes in what a broker said that is not the leader any more (KIP-951). Returns whether that was news, so that nobody has to
     * be asked.
     *
     * @param address of the new leader; null if the broker did not tell, and it is known already
     */
    public boolean applyLeaderHint(String topic, int partition, Leader leader, @Nullable BrokerAddress address) {
        TopicLeaders known = topics.get(topic);
        if (address != null) {
            brokers.add(leader.nodeId(), address);
        }
        if (known == null
                || partition >= known.partitions().size()
                || !brokers.contains(leader.nodeId())
                || leader.epoch() <= known.partitions().get(partition).epoch()) {
            return false;
        }
        topics.put(topic, known.withLeader(partition, leader));
        return true;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Tells the listeners, too. */
    public void close() {
        closed = true;
        next.cancel();
        List.copyOf(listeners).forEach(Runnable::run);
    }
}
