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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the records of the assigned partitions, with one request in flight per leader.
 *
 * <p>A leader is skipped while one of its partitions has enough buffered records. A request for only its other
 * partitions could wait at the broker and delay the next fetch. Confined to the client's event loop.
 */
final class Fetcher {

    /** The fetch state of one leader. */
    private static final class LeaderState {
        final FetchSessionHandler session;
        boolean requestInFlight;
        int failures;
        long notBeforeNanos;

        LeaderState(FetchSessionHandler session, long nowNanos) {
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
    private final Runnable wake;
    private final Backoff backoff;
    private final ConnectionTag tag = new ConnectionTag();
    private final Map<Integer, LeaderState> targets = new HashMap<>();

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
        this.wake = wake;
        this.backoff = new Backoff(client.retryBackoff(), client.retryBackoffMax());
    }

    /** Sends a request to every leader that is ready for one. */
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
        Map<Integer, List<AssignedPartition>> byLeader = new LinkedHashMap<>();
        for (AssignedPartition partition : assignment.all()) {
            if (partition.isActive()) {
                Leader leader = cluster.leader(partition.id());
                if (cluster.node(leader.nodeId()) == null) {
                    cluster.refresh();
                } else {
                    byLeader.computeIfAbsent(leader.nodeId(), id -> new ArrayList<>())
                            .add(partition);
                }
            }
        }
        long each = Math.max(1, half / Math.max(1, byLeader.size()));
        byLeader.forEach((node, partitions) -> fetch(node, partitions, (int) Math.min(config.maxBytes(), each)));
    }

    private void fetch(int node, List<AssignedPartition> partitions, int bytesMax) {
        long now = loop.now();
        LeaderState state = targets.computeIfAbsent(
                node, id -> new LeaderState(new FetchSessionHandler(config.partitionMaxBytes()), now));
        int enough = config.partitionMaxBytes() / 2;
        if (!state.canFetch(now) || partitions.stream().anyMatch(each -> each.fetchedBytes() > enough)) {
            return;
        }
        Map<TopicPartition, RequestedPartition> wanted = new LinkedHashMap<>();
        for (AssignedPartition partition : partitions) {
            TopicLeaders topic = cluster.topic(partition.id().topic());
            if (topic != null && partition.isBackoffOver(now)) {
                int epoch = cluster.leader(partition.id()).epoch();
                wanted.put(partition.id(), new RequestedPartition(topic.id(), epoch, partition.fetchPosition()));
            }
        }
        BrokerConnection broker = cluster.node(node, tag);
        if (!wanted.isEmpty() && broker != null) {
            FetchRequest request = state.session
                    .buildRequest(wanted)
                    .setMaxWaitMs((int) config.maxWait().toMillis())
                    .setMinBytes(config.minBytes())
                    .setMaxBytes(bytesMax)
                    .setIsolationLevel(OffsetLookup.isolationCode(isolation));
            state.requestInFlight = true;
            Duration limit = client.requestTimeout().plus(config.maxWait());
            ClientLoop.whenDone(
                    broker.send(ClientApi.FETCH, request, FetchResponse.class, limit),
                    (response, failure) -> handleResponse(state, response, failure));
        }
    }

    private void handleResponse(LeaderState state, @Nullable FetchResponse response, @Nullable Throwable failure) {
        state.requestInFlight = false;
        if (response == null) {
            state.session.reset();
            cluster.refresh();
            backOff(state, ++state.failures);
            if (failure instanceof ClientException rejection) {
                responses.fail(rejection);
            }
        } else {
            boolean failed = response.errorCode() != ErrorCode.NONE.code();
            state.session.handleResponse(response);
            try {
                response.responses().forEach(topic -> handleResponse(state.session, topic, response));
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

    private void handleResponse(FetchSessionHandler session, FetchableTopicResponse topic, FetchResponse response) {
        String name = session.topicName(topic.topicId());
        for (PartitionData data : topic.partitions()) {
            TopicPartition id = new TopicPartition(String.valueOf(name), data.partitionIndex());
            AssignedPartition partition = assignment.get(id);
            RequestedPartition requested = session.lastRequested(id);
            // Ignore data that was requested before a seek.
            if (partition != null && requested != null && requested.from().equals(partition.fetchPosition())) {
                responses.handlePartition(partition, requested.topicId(), data, response.nodeEndpoints());
            }
        }
    }

    private void backOff(LeaderState state, int failures) {
        delay(state, backoff.pause(failures, loop.random()));
    }

    private void delay(LeaderState state, Duration pause) {
        long until = loop.now() + pause.toNanos();
        if (until - state.notBeforeNanos > 0) {
            state.notBeforeNanos = until;
            if (!pause.isZero()) {
                loop.schedule(pause, wake);
            }
        }
    }

    void close() {
        cluster.close(tag);
    }
}
