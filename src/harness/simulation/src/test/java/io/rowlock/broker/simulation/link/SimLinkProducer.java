package io.rowlock.broker.simulation.link;

import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps trying to produce to one linked partition. Its first batch has the id and the sequence of a producer of the source. */
final class SimLinkProducer {

    private static final int PRODUCE_VERSION = 9;
    private static final int PAUSE_MILLIS_MAX = 1_000;
    private static final int TIMEOUT_MILLIS = 2_000;

    /** The offset of each value. After a loss, two values may have the same one. */
    final Map<String, Long> acknowledged = new TreeMap<>();

    final Map<String, Long> firstSentMillis = new HashMap<>();

    private final SimWorld world;
    private final SimClient client;
    private final int partition;

    SimLinkProducer(SimCluster cluster, int partition) {
        this.world = cluster.world;
        this.client = new SimClient(world, "producer-" + partition, cluster.nodes.size(), cluster.topic);
        this.partition = partition;
    }

    void produce() {
        client.learn();
        client.later(PAUSE_MILLIS_MAX, client.leader(partition) < 0 ? this::produce : this::send);
    }

    private void send() {
        String value = LinkInvariants.LOCAL_PREFIX + acknowledged.size();
        firstSentMillis.putIfAbsent(value, world.nowMillis());
        RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE)
                .add(world.clock.wallMillis(), null, value.getBytes(StandardCharsets.UTF_8));
        if (acknowledged.isEmpty()) {
            batch.producer(SimSourceLog.COLLIDING_PRODUCER, (short) 0, 0);
        }
        ProduceRequest request = new ProduceRequest()
                .setAcks((short) -1)
                .setTimeoutMs(TIMEOUT_MILLIS)
                .setTopicData(List.of(new TopicProduceData()
                        .setName(client.topic().name())
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(new BufferRecords(batch.build()))))));
        client.ask(Math.max(1, client.leader(partition)), ApiKey.PRODUCE, PRODUCE_VERSION, request, message -> {
            if (message instanceof ProduceResponse response) {
                var result = response.responses().get(0).partitionResponses().get(0);
                world.events.count("produce: " + ErrorCode.forCode(result.errorCode()));
                if (result.errorCode() == 0) {
                    acknowledged.put(value, result.baseOffset());
                }
            }
            produce();
        });
    }
}
