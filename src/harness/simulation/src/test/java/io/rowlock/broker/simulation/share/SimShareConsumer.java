package io.rowlock.broker.simulation.share;

import io.rowlock.broker.share.records.Acknowledgement;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.net.peer.ReceivedRecords;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareFetchRequest;
import io.rowlock.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import io.rowlock.protocol.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** A member of a share group on one partition. It is sometimes slow, and sometimes returns to a former leader. */
final class SimShareConsumer {
    private static final int VERSION = 2;

    private record Decision(String value, Acknowledgement.Type type) {}

    private final SimWorld world;
    private final ShareWorkload workload;
    private final SimClient client;
    private final String name;
    private final int partition;

    /** The acquired records, by offset. */
    private final TreeMap<Long, String> held = new TreeMap<>();

    private int node = -1;
    private int epoch;

    SimShareConsumer(SimCluster cluster, ShareWorkload workload, String name, int partition) {
        this.world = cluster.world;
        this.workload = workload;
        this.client = new SimClient(world, name, cluster.nodes.size(), cluster.topic);
        this.name = name;
        this.partition = partition;
    }

    void start() {
        epoch = 0;
        held.clear();
        client.learn();
        client.later(300, () -> {
            node = node > 0 && client.random.chance(300) ? node : client.leader(partition);
            if (node < 0) {
                start();
            } else {
                fetch();
            }
        });
    }

    /** Sends the first fetch to this node, whether or not it leads. */
    void startAt(int nodeId) {
        node = nodeId;
        fetch();
    }

    private void fetch() {
        TreeMap<Long, Decision> decisions = new TreeMap<>();
        held.forEach((offset, value) -> decisions.put(offset, new Decision(value, decide())));
        held.clear();
        List<AcknowledgementBatch> batches = new ArrayList<>();
        decisions.forEach((offset, decision) -> {
            workload.onAcknowledging(decision.value(), decision.type());
            batches.add(new AcknowledgementBatch()
                    .setFirstOffset(offset)
                    .setLastOffset(offset)
                    .setAcknowledgeTypes(List.of(decision.type().id())));
        });
        ShareFetchRequest request = new ShareFetchRequest()
                .setGroupId(ShareWorkload.GROUP)
                .setMemberId(name)
                .setShareSessionEpoch(epoch++)
                .setMaxWaitMs(300)
                .setMaxRecords(1 + client.random.nextInt(3))
                .setShareAcquireMode((byte) client.random.nextInt(2))
                .setTopics(List.of(new ShareFetchRequest.FetchTopic()
                        .setTopicId(client.topic().id())
                        .setPartitions(List.of(new ShareFetchRequest.FetchPartition()
                                .setPartitionIndex(partition)
                                .setAcknowledgementBatches(batches)))));
        long sentAt = world.nowMillis();
        client.ask(node, ApiKey.SHARE_FETCH, VERSION, request, response -> {
            if (response instanceof ShareFetchResponse fetched && fetched.errorCode() == 0) {
                onResponse(fetched.responses().get(0).partitions().get(0), decisions.values(), sentAt);
                ReceivedRecords.release(response);
            } else {
                world.events.count("share sessions lost");
                start();
            }
        });
    }

    private Acknowledgement.Type decide() {
        if (client.random.chance(200)) {
            return Acknowledgement.Type.RELEASE;
        }
        return client.random.chance(150) ? Acknowledgement.Type.REJECT : Acknowledgement.Type.ACCEPT;
    }

    private void onResponse(ShareFetchResponse.PartitionData data, Collection<Decision> decisions, long sentAt) {
        if (data.acknowledgeErrorCode() == 0) {
            decisions.forEach(decision -> workload.onConfirmed(decision.value(), decision.type()));
        } else {
            world.events.count("acknowledgement: " + ErrorCode.forCode(data.acknowledgeErrorCode()));
        }
        if (data.errorCode() != 0) {
            start();
            return;
        }
        TreeMap<Long, String> received = new TreeMap<>();
        if (data.records() instanceof BufferRecords records) {
            Records.forEach(records.buffer(), received::put);
        }
        for (ShareFetchResponse.AcquiredRecords range : data.acquiredRecords()) {
            held.putAll(received.subMap(range.firstOffset(), true, range.lastOffset(), true));
            world.events.count(range.deliveryCount() > 1 ? "redeliveries" : "first deliveries");
        }
        held.values().forEach(value -> workload.onDelivered(partition, value, sentAt));
        client.later(workload.isFinishing() ? 20 : client.random.chance(30) ? 3_000 : 400, this::fetch);
    }
}
