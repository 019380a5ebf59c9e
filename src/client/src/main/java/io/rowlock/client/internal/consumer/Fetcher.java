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
            FetchResponseHandler outcomes,
            Runnable wake) {
        this.config = config.fetch();
        this.isolation = config.isolationLevel();
        this.client = client;
        this.cluster = cluster;
        this.loop = loop;
        this.assignment = assignment;
        this.responses = outcomes;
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
        LeaderState target = targets.computeIfAbsent(
                node, id -> new LeaderState(new FetchSessionHandler(config.partitionMaxBytes()), now));
        int enough = config.partitionMaxBytes() / 2;
        if (!target.canFetch(now) || partitions.stream().anyMatch(each -> each.fetchedBytes() > enough)) {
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
            FetchRequest request = target.session
                    .buildRequest(wanted)
                    .setMaxWaitMs((int) config.maxWait().toMillis())
                    .setMinBytes(config.minBytes())
                    .setMaxBytes(bytesMax)
                    .setIsolationLevel(OffsetLookup.isolationCode(isolation));
            target.requestInFlight = true;
            Duration limit = client.requestTimeout().plus(config.maxWait());
            ClientLoop.whenDone(
                    broker.send(ClientApi.FETCH, request, FetchResponse.class, limit),
                    (answer, failure) -> handleResponse(target, answer, failure));
        }
    }

    private void handleResponse(LeaderState target, @Nullable FetchResponse answer, @Nullable Throwable failure) {
        target.requestInFlight = false;
        if (answer == null) {
            target.session.reset();
            cluster.refresh();
            backOff(target, ++target.failures);
            if (failure instanceof ClientException refusal) {
                responses.fail(refusal);
            }
        } else {
            boolean refused = answer.errorCode() != ErrorCode.NONE.code();
            target.session.handleResponse(answer);
            try {
                answer.responses().forEach(topic -> handleResponse(target.session, topic, answer));
            } finally {
                ReceivedRecords.release(answer);
            }
            // A session that the broker has evicted is re-created without backoff.
            target.failures = refused ? target.failures + 1 : 0;
            backOff(target, Math.max(0, target.failures - 1));
            delay(target, Duration.ofMillis(answer.throttleTimeMs()));
        }
        wake.run();
    }

    private void handleResponse(FetchSessionHandler session, FetchableTopicResponse topic, FetchResponse answer) {
        String name = session.topicName(topic.topicId());
        for (PartitionData data : topic.partitions()) {
            TopicPartition id = new TopicPartition(String.valueOf(name), data.partitionIndex());
            AssignedPartition partition = assignment.get(id);
            RequestedPartition asked = session.lastRequested(id);
            // Ignore data that was requested before a seek.
            if (partition != null && asked != null && asked.from().equals(partition.fetchPosition())) {
                responses.handlePartition(partition, asked.topicId(), data, answer.nodeEndpoints());
            }
        }
    }

    private void backOff(LeaderState target, int failures) {
        delay(target, backoff.pause(failures, loop.random()));
    }

    private void delay(LeaderState target, Duration pause) {
        long until = loop.now() + pause.toNanos();
        if (until - target.notBeforeNanos > 0) {
            target.notBeforeNanos = until;
            if (!pause.isZero()) {
                loop.schedule(pause, wake);
            }
        }
    }

    void close() {
        cluster.close(tag);
    }
}
