package io.rowlock.broker.outbox.leader;

import io.rowlock.broker.partition.Partition;
import io.rowlock.broker.partition.PartitionListener;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.SinkWakeUpRequest;
import io.rowlock.protocol.message.SinkWakeUpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends a SinkWakeUp to each node whose idle sinks wait for a partition, once per request. The sinks also poll, so a lost one only delays
 * them. A SinkRead could not wait instead, because it would hold back the later responses on its connection. Thread-safe.
 */
final class SinkWakeUps {
    private static final System.Logger LOG = System.getLogger(SinkWakeUps.class.getName());

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private record Wait(Partition partition, int nodeId) {}

    private final PeerRequests peers;
    private final Set<Wait> waits = ConcurrentHashMap.newKeySet();

    SinkWakeUps(PeerRequests peers) {
        this.peers = peers;
    }

    /** Wakes the node when the partition's last stable offset differs from this one, or its leader has changed. */
    void add(Partition partition, UUID topicId, int nodeId, int leaderEpoch, long lastStableOffset) {
        Wait wait = new Wait(partition, nodeId);
        if (!waits.add(wait)) {
            return;
        }
        AtomicBoolean hasEnded = new AtomicBoolean();
        PartitionListener listener = new PartitionListener() {
            @Override
            public void changed(Partition changed) {
                PartitionView view = changed.view();
                if ((view.checkLeader(leaderEpoch) != ErrorCode.NONE || view.lastStableOffset() != lastStableOffset)
                        && !hasEnded.getAndSet(true)) {
                    changed.unsubscribe(this);
                    waits.remove(wait);
                    send(nodeId, topicId);
                }
            }
        };
        partition.subscribe(listener);
        listener.changed(partition);
    }

    private void send(int nodeId, UUID topicId) {
        SinkWakeUpRequest request = new SinkWakeUpRequest().setTopicId(topicId);
        Stages.call(() -> peers.send(nodeId, ApiKey.SINK_WAKE_UP, request, SinkWakeUpResponse.class, TIMEOUT))
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        LOG.log(System.Logger.Level.DEBUG, "Cannot wake the sinks of node " + nodeId, failure);
                    }
                });
    }
}
