package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ReportFailureRequest;
import io.rowlock.protocol.message.ReportFailureResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Tells the leaders which records a consumer keeps failing on. Confined to the client's event loop. */
final class FailureReports {
    private static final System.Logger LOG = System.getLogger(FailureReports.class.getName());

    /** A third of the time for which a leader keeps a report. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final int CAUSE_CHARS_MAX = 500;

    private record Sent(long offset, long atNanos) {}

    private final String group;
    private final ClientConfig client;
    private final ClientMetadata cluster;
    private final Clock clock;
    private final ConnectionTag tag = new ConnectionTag();
    private final Map<TopicPartition, Sent> recent = new HashMap<>();

    FailureReports(String group, ClientConfig client, ClientMetadata cluster, Clock clock) {
        this.group = group;
        this.client = client;
        this.cluster = cluster;
        this.clock = clock;
    }

    void report(TopicPartition id, long offset, Instant since, String cause) {
        long now = clock.monotonicNanos();
        recent.values().removeIf(sent -> now - sent.atNanos() > INTERVAL.toNanos());
        Sent last = recent.get(id);
        BrokerConnection leader = cluster.node(cluster.leader(id).nodeId(), tag);
        if (leader == null || (last != null && last.offset() == offset)) {
            return;
        }
        recent.put(id, new Sent(offset, now));
        ReportFailureRequest request = new ReportFailureRequest()
                .setGroupId(group)
                .setTopic(id.topic())
                .setIndex(id.partition())
                .setOffset(offset)
                .setSinceMs(since.toEpochMilli())
                .setCause(cause.substring(0, Math.min(cause.length(), CAUSE_CHARS_MAX)));
        ClientLoop.whenDone(
                leader.send(
                        ClientApi.versionsOf(request), request, ReportFailureResponse.class, client.requestTimeout()),
                (response, failure) -> {
                    // Apache Kafka lacks the API, and the caller has its own log.
                    if (failure != null || response.errorCode() != 0) {
                        LOG.log(
                                System.Logger.Level.DEBUG,
                                "Cannot report the failure in {0}: {1}",
                                id,
                                failure != null ? failure : ErrorCode.forCode(response.errorCode()));
                    }
                });
    }

    void close() {
        cluster.close(tag);
    }
}
