package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.FetchConfig;
import io.rowlock.client.IsolationLevel;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.consumer.FetchSessionHandler.RequestedPartition;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.OffsetLookup;
import io.rowlock.client.internal.metadata.TopicLeaders;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.net.peer.ReceivedRecords;
import io.rowlock.ports.Backoff;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the records of the assigned partitions, with one request in flight per node. That is a partition's leader, or
 * one of the {@link ReadReplicas}.
 *
 * <p>A node is skipped while one of its partitions has enough buffered records. A request for only its other
 * partitions could wait at the broker and delay the next fetch. Confined to the client's event loop.
 *
 * <p>Half of the buffer holds received records, and half is reserved for requested ones. Only a single oversized batch
 * can exceed it.
 */
final class Fetcher {

    /** The fetch state of one node. */
    private static final class NodeState {
        final FetchSessionHandler session;
        boolean requestInFlight;
        int failures;
        long notBeforeNanos;

        NodeState(FetchSessionHandler session, long nowNanos) {
            this.session = session;
            this.notBeforeNanos = nowNanos;
        }

        boolean canFetch(long nowNanos) {
            return !requestInFlight && nowNanos - notBeforeNanos >= 0;
        }
    }

    private final FetchConfig config;
    private final IsolationLevel isolation;
    private final ClientConfig client;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ConsumerAssignment assignment;
    private final FetchResponseHandler responses;
    private final ReadReplicas replicas;
    private final AwaitedTransactions transactions;
    private final Runnable wake;
    private final Backoff backoff;
    private final ConnectionTag tag = new ConnectionTag();
    private final Map<Integer, NodeState> targets = new HashMap<>();

    /** @param wake runs when {@link #fetch} should be called again */
    Fetcher(
            ConsumerConfig config,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop,
            ConsumerAssignment assignment,
            FetchResponseHandler responses,
            Runnable wake) {
        this.config = config.fetch();
        this.isolation = config.isolationLevel();
        this.client = client;
        this.cluster = cluster;
        this.loop = loop;
        this.assignment = assignment;
        this.responses = responses;
        this.replicas = new ReadReplicas(cluster, loop, client.metadataAgeMax());
        this.transactions = new AwaitedTransactions(client, cluster, loop, assignment);
        this.wake = wake;
        this.backoff = new Backoff(client.retryBackoff(), client.retryBackoffMax());
    }

    /** Thread-safe. */
    List<String> awaitedTransactions() {
        return transactions.descriptions();
    }

    void setRack(String rack) {
        replicas.setRack(rack);
    }

    /** Sends a request to every node that is ready for one. */
    void fetch() {
        // Half of the buffer is for fetched records, and half for requests in flight.
        long half = config.bufferBytes() / 2;
        if (assignment.fetchedBytes() >= half) {
            // Paused partitions could hold their records indefinitely.
            assignment.all().stream().filter(AssignedPartition::isPaused).forEach(AssignedPartition::discardFetched);
        }
        if (assignment.fetchedBytes() >= half) {
            return;
        }
        replicas.retainOnly(assignment.ids());
        Map<Integer, List<AssignedPartition>> byNode = new LinkedHashMap<>();
        for (AssignedPartition partition : assignment.all()) {
            if (partition.isActive()) {
                int node = replicas.nodeFor(partition.id());
                if (cluster.node(node) == null) {
                    cluster.refresh();
                } else {
                    byNode.computeIfAbsent(node, id -> new ArrayList<>()).add(partition);
                }
            }
        }
        long each = Math.max(1, half / Math.max(1, byNode.size()));
        byNode.forEach((node, partitions) -> fetch(node, partitions, (int) Math.min(config.maxBytes(), each)));
    }

    private void fetch(int node, List<AssignedPartition> partitions, int bytesMax) {
        long now = loop.now();
        NodeState state = targets.computeIfAbsent(
                node, id -> new NodeState(new FetchSessionHandler(config.partitionMaxBytes()), now));
        int enough = config.partitionMaxBytes() / 2;
        if (!state.canFetch(now) || partitions.stream().anyMatch(each -> each.fetchedBytes() > enough)) {
            return;
        }
        Map<TopicPartition, RequestedPartition> wanted = new LinkedHashMap<>();
        Set<TopicPartition> followed = new HashSet<>();
        for (AssignedPartition partition : partitions) {
            TopicLeaders topic = cluster.topic(partition.id().topic());
            if (topic != null && partition.isBackoffOver(now)) {
                Leader leader = cluster.leader(partition.id());
                if (leader.nodeId() != node) {
                    followed.add(partition.id());
                }
                wanted.put(
                        partition.id(), new RequestedPartition(topic.id(), leader.epoch(), partition.fetchPosition()));
            }
        }
        BrokerConnection broker = cluster.node(node, tag);
        if (!wanted.isEmpty() && broker != null) {
            FetchRequest request = state.session
                    .buildRequest(wanted)
                    .setMaxWaitMs((int) config.maxWait().toMillis())
                    .setMinBytes(config.minBytes())
                    .setMaxBytes(bytesMax)
                    .setRackId(replicas.rack())
                    .setIsolationLevel(OffsetLookup.isolationCode(isolation));
            state.requestInFlight = true;
            Duration limit = client.requestTimeout().plus(config.maxWait());
            ClientLoop.whenDone(
                    broker.send(ClientApi.FETCH, request, FetchResponse.class, limit),
                    (response, failure) -> handleResponse(state, followed, response, failure));
        }
    }

    /** @param followed the requested partitions of which the node is a follower */
    private void handleResponse(
            NodeState state,
            Set<TopicPartition> followed,
            @Nullable FetchResponse response,
            @Nullable Throwable failure) {
        state.requestInFlight = false;
        if (response == null) {
            state.session.reset();
            if (!followed.isEmpty()) {
                replicas.suspend();
            }
            cluster.refresh();
            backOff(state, ++state.failures);
            if (failure instanceof ClientException rejection) {
                responses.fail(rejection);
            } else if (failure instanceof Error || (failure != null && failure.getCause() instanceof Error)) {
                responses.failUnexpectedly(failure);
            }
        } else {
            boolean failed = response.errorCode() != ErrorCode.NONE.code();
            state.session.handleResponse(response);
            try {
                response.responses().forEach(topic -> handleResponse(state.session, followed, topic, response));
            } catch (RuntimeException | Error e) {
                responses.failUnexpectedly(e);
            } finally {
                ReceivedRecords.release(response);
            }
            // A session that the broker has evicted is re-created without backoff.
            state.failures = failed ? state.failures + 1 : 0;
            backOff(state, Math.max(0, state.failures - 1));
            delay(state, Duration.ofMillis(response.throttleTimeMs()));
        }
        wake.run();
    }

    private void handleResponse(
            FetchSessionHandler session,
            Set<TopicPartition> followed,
            FetchableTopicResponse topic,
            FetchResponse response) {
        String name = session.topicName(topic.topicId());
        for (PartitionData data : topic.partitions()) {
            TopicPartition id = new TopicPartition(String.valueOf(name), data.partitionIndex());
            AssignedPartition partition = assignment.get(id);
            RequestedPartition requested = session.lastRequested(id);
            // Ignore data that was requested before a seek.
            if (partition != null
                    && requested != null
                    && requested.from().equals(partition.fetchPosition())
                    && !replicas.handle(partition, requested.topicId(), data, followed.contains(id))) {
                responses.handlePartition(partition, requested.topicId(), data, response.nodeEndpoints());
                if (isolation == IsolationLevel.READ_COMMITTED && data.errorCode() == ErrorCode.NONE.code()) {
                    transactions.update(id, data);
                }
            }
        }
    }

    private void backOff(NodeState state, int failures) {
        delay(state, backoff.pause(failures, loop.random()));
    }

    private void delay(NodeState state, Duration pause) {
        long until = loop.now() + pause.toNanos();
        if (until - state.notBeforeNanos > 0) {
            state.notBeforeNanos = until;
            if (!pause.isZero()) {
                loop.schedule(pause, wake);
            }
        }
    }

    void close() {
        transactions.close();
        cluster.close(tag);
    }
}
