package io.rowlock.client.internal.metadata;

import static java.util.stream.Collectors.toMap;

import io.rowlock.client.AuthenticationException;
import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Caches the metadata of brokers, topics and partition leaders.
 *
 * <p>The cache is refreshed when a caller needs an unknown topic, when a caller finds it stale, and periodically. At
 * most one refresh is in flight. After a failure or a useless response, the next refresh goes to another broker.
 * Confined to the client's event loop.
 */
public final class ClientMetadata {

    private static final System.Logger LOG = System.getLogger(ClientMetadata.class.getName());

    /** Delays the first refresh until a caller needs metadata. */
    private static final long NEVER_NANOS = Long.MAX_VALUE / 2;

    /**
     * How long an unused topic stays in Metadata requests, on top of the refresh interval. Kafka's clients have the
     * same limit. Requesting a topic forever would re-create it after its deletion.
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
    /** The time of each topic's last lookup. */
    private final Map<String, Long> lastUsedNanos = new HashMap<>();
    /** The topics that are requested with auto-creation allowed. */
    private final Set<String> toCreate = new HashSet<>();
    /** Like {@link #toCreate}, but only until the broker denies such a request. */
    private final Set<String> toCreateIfAllowed = new HashSet<>();
    /** The topics that have left {@link #toCreateIfAllowed} since the last response for them. */
    private final Set<String> creationDenied = new HashSet<>();

    private final List<Runnable> listeners = new ArrayList<>();
    private int failures;
    private boolean requestInFlight;
    /** The broker that got the last request. */
    private @Nullable BrokerConnection lastBroker;
    /** Whether the last response was missing, incomplete or stale. */
    private boolean lastResponseSuspect;

    /** Whether a topic is needed that the request in flight does not name. */
    private boolean hasNewTopic;

    private @Nullable Throwable lastFailure;
    private Scheduler.Timer next = () -> false;
    private long nextAtNanos;
    /** The earliest time of the next refresh for the same topics. */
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
        // Reconnects an idle client as soon as a broker is back.
        connections.onDisconnect(() -> refreshAt(notBeforeNanos));
    }

    /** Adds a listener that runs after every refresh, and on close. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /**
     * Returns a topic, or null while it is unknown. An unknown topic is requested, and the listeners run after the
     * response.
     */
    public @Nullable TopicLeaders topic(String name) {
        loop.assertOwned();
        if (lastUsedNanos.put(name, loop.now()) == null) {
            hasNewTopic = true;
            refreshAt(failures == 0 ? loop.now() : notBeforeNanos);
        }
        return topics.get(name);
    }

    /** Allows auto-creation when the topic is requested. */
    public void createIfMissing(String topic) {
        toCreate.add(topic);
    }

    /** Like {@link #createIfMissing}, but a client without the right to create the topic waits for it, and gets no access failure. */
    public void createIfAllowed(String topic) {
        toCreateIfAllowed.add(topic);
    }

    private boolean allowsCreation(String topic) {
        return toCreate.contains(topic) || toCreateIfAllowed.contains(topic);
    }

    /** Stops requesting a topic until its next lookup. */
    public void forget(String topic) {
        loop.assertOwned();
        lastUsedNanos.remove(topic);
        toCreate.remove(topic);
        toCreateIfAllowed.remove(topic);
        creationDenied.remove(topic);
    }

    /**
     * Returns whether the cluster has described the topic or returned an error for it. Otherwise requests the topic.
     */
    public boolean isResolved(String topic) {
        return topic(topic) != null || error(topic) != null;
    }

    /** Returns the topic's error in the last response, or null if it had none. */
    public @Nullable ErrorCode error(String topic) {
        return errors.get(topic);
    }

    /** Returns the failure of the last refresh, or null if a broker responded. */
    public @Nullable Throwable lastFailure() {
        return lastFailure;
    }

    /** Returns the rejected handshake or login that failed the last refresh, or null. Refreshes continue with backoff. */
    public @Nullable AuthenticationException authenticationFailure() {
        return lastFailure instanceof AuthenticationException rejection ? rejection : null;
    }

    /** Returns why the last refresh was denied access to the cluster or to the topic, or null. */
    public @Nullable ClientException accessFailure(String topic) {
        ErrorCode denied = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        return lastFailure == null && error(topic) == denied
                ? ApiAccess.get().refused(denied, "topic " + topic + ": " + denied + ", " + denied.defaultMessage())
                : authenticationFailure();
    }

    /** Like {@link #accessFailure(String)}, for the first of several topics that has a failure. */
    public @Nullable ClientException accessFailure(Set<String> names) {
        return names.stream()
                .map(this::accessFailure)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(authenticationFailure());
    }

    /** Returns a partition's leader. Its id is {@link Leader#NO_LEADER} while it is unknown. */
    public Leader leader(TopicPartition partition) {
        TopicLeaders topic = topic(partition.topic());
        return topic == null || partition.partition() >= topic.partitions().size()
                ? UNKNOWN_LEADER
                : topic.partitions().get(partition.partition());
    }

    /** Returns null if the broker is not in the cluster. */
    public @Nullable BrokerConnection node(int id) {
        return node(id, ConnectionTag.SHARED);
    }

    public @Nullable BrokerConnection node(int id, ConnectionTag tag) {
        return brokers.get(id, tag);
    }

    /** Returns the connection to an address from a broker's response. */
    public BrokerConnection connection(BrokerAddress address, ConnectionTag tag) {
        return connections.get(address, tag);
    }

    /** Closes the connections with this tag. */
    public void close(ConnectionTag tag) {
        connections.close(tag);
    }

    /** See {@link BrokerDirectory#any}. */
    public BrokerConnection anyNode() {
        return brokers.any();
    }

    /** See {@link BrokerDirectory#avoid}. */
    public void avoid(BrokerConnection useless) {
        brokers.avoid(useless);
    }

    /** Schedules a refresh, because the cached metadata is stale. */
    public void refresh() {
        loop.assertOwned();
        lastResponseSuspect = true;
        refreshAt(notBeforeNanos);
    }

    /** Schedules a refresh at the given time, unless one is due sooner. */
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

    /** Schedules the refresh that follows a response or a failure. */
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
                lastUsedNanos.keySet().stream().filter(this::allowsCreation).toList();
        List<String> others = lastUsedNanos.keySet().stream()
                .filter(name -> !allowsCreation(name))
                .toList();
        CompletionStage<MetadataResponse> responding =
                missing.isEmpty() ? requestMetadata(broker, others, false) : requestMetadata(broker, missing, true);
        if (!missing.isEmpty() && !others.isEmpty()) {
            responding = responding.thenCombine(requestMetadata(broker, others, false), (one, other) -> {
                one.topics().addAll(other.topics());
                return one;
            });
        }
        ClientLoop.whenDone(responding, (response, failure) -> {
            requestInFlight = false;
            if (failure != null) {
                handleFailure(failure);
            } else {
                update(response);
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

    /** Rejects the whole response unless each topic's partitions are numbered from 0 without gaps. */
    private static MetadataResponse validate(MetadataResponse response) {
        for (MetadataResponseTopic topic : response.topics()) {
            int count = topic.partitions().size();
            long different = topic.partitions().stream()
                    .mapToInt(MetadataResponsePartition::partitionIndex)
                    .filter(index -> index >= 0 && index < count)
                    .distinct()
                    .count();
            if (different != count) {
                throw ApiAccess.get().failure("the metadata of topic " + topic.name() + " has missing partitions");
            }
        }
        return response;
    }

    private void handleFailure(Throwable failure) {
        loop.assertOwned();
        lastResponseSuspect = true;
        failures++;
        lastFailure = failure;
        LOG.log(System.Logger.Level.DEBUG, "Metadata request failed: {0}", failure.getMessage());
        scheduleNext(Duration.ZERO);
    }

    private void update(MetadataResponse response) {
        lastFailure = null;
        brokers.replaceAll(response.brokers().stream()
                .collect(toMap(MetadataResponseBroker::nodeId, ClientMetadata::address, (one, other) -> other)));
        errors.clear();
        boolean complete = true;
        for (MetadataResponseTopic topic : response.topics()) {
            complete &= update(topic);
        }
        // Another broker may have more recent metadata.
        lastResponseSuspect |= !complete;
        failures = complete ? 0 : failures + 1;
        scheduleNext(hasNewTopic ? Duration.ZERO : config.metadataAgeMax());
    }

    static BrokerAddress address(MetadataResponseBroker node) {
        return new BrokerAddress(node.host(), node.port());
    }

    /** Returns whether the topic's metadata is complete, so that it needs no retry. */
    private boolean update(MetadataResponseTopic response) {
        String name = String.valueOf(response.name());
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                && toCreateIfAllowed.remove(name)
                && !toCreate.contains(name)) {
            // The broker returns the same error for a missing topic that the client may read but not create.
            // The next request, without auto-creation, tells the two cases apart.
            creationDenied.add(name);
            return false;
        }
        if (creationDenied.remove(name) && error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Topic {0} does not exist, and the client may not create it. The consumer waits until it is created.",
                    name);
        }
        if (error != ErrorCode.NONE) {
            errors.put(name, error);
            if (error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                topics.remove(name);
            }
            return !error.isRetriable();
        }
        Leader[] leaders = new Leader[response.partitions().size()];
        for (MetadataResponsePartition partition : response.partitions()) {
            leaders[partition.partitionIndex()] = new Leader(partition.leaderId(), partition.leaderEpoch());
        }
        TopicLeaders reported = new TopicLeaders(name, response.topicId(), List.of(leaders));
        TopicLeaders known = topics.get(name);
        TopicLeaders newest = known == null ? reported : reported.keepNewerLeaders(known);
        topics.put(name, newest);
        return newest.partitions().stream().allMatch(Leader::isKnown);
    }

    /**
     * Applies the leader hint from a former leader's response (KIP-951).
     *
     * @param address the new leader's address; null if the response did not include it
     * @return whether the hint was newer than the cache, which makes a refresh unnecessary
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

    /** Stops refreshing, and runs the listeners. */
    public void close() {
        closed = true;
        next.cancel();
        List.copyOf(listeners).forEach(Runnable::run);
    }
}
