package io.rowlock.broker.simulation;

import io.netty.buffer.ByteBuf;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An idempotent producer of one partition, with several batches in flight that it retries in order. A batch
 * acknowledged with {@code acks=1} may be lost at the durability {@code async}. The producer then continues under a new id, as Kafka's does.
 */
public final class SimProducer {
    private static final short PRODUCE_VERSION = 13;
    private static final int IN_FLIGHT_MAX = 3;
    private static final int RECORDS_MAX = 3;
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int AGAIN_MILLIS_MAX = 500;

    private final SimCluster cluster;
    private final SimWorld world;
    private final ClientHistory history;
    private final SimClient client;
    private final String name;
    private final int partition;
    private final boolean acksAll;
    private final int pauseMillisMax;
    /** Neither acknowledged nor given up, in order. */
    private final List<Batch> open = new ArrayList<>();

    private long producerId;
    private int nextSequence;
    private int nextNumber;
    private long lastBatchMillis;
    private int underWay;
    private boolean failed;
    private boolean filling = true;

    private static final class Batch {
        private final int sequence;
        private final List<String> values;
        /** When the batch before this one was created. */
        private final long previousMillis;

        private boolean sent;

        Batch(int sequence, List<String> values, long previousMillis) {
            this.previousMillis = previousMillis;
            this.sequence = sequence;
            this.values = values;
        }
    }

    public SimProducer(
            SimCluster cluster,
            ClientHistory history,
            SimClient client,
            String name,
            int partition,
            boolean acksAll,
            int pauseMillisMax) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.history = history;
        this.client = client;
        this.name = name;
        this.partition = partition;
        this.acksAll = acksAll;
        this.pauseMillisMax = pauseMillisMax;
        this.producerId = newId();
    }

    /** The producer picks its own ids. Other tests cover their allocation. */
    private long newId() {
        return world.store.allocateProducerIds(1).toCompletableFuture().join();
    }

    public void start() {
        client.learn();
        client.later(pauseMillisMax, this::produce);
    }

    public int partition() {
        return partition;
    }

    private boolean isReplicated() {
        return acksAll || !world.wasEverAsync();
    }

    /** Stops retrying its open batches. */
    public void giveUp() {
        open.clear();
    }

    /** Produces nothing new. */
    public void finish() {
        filling = false;
    }

    /** Whether everything was acknowledged or given up. */
    public boolean isDone() {
        return open.isEmpty();
    }

    private void produce() {
        if (!filling) {
            return;
        }
        if (open.size() < IN_FLIGHT_MAX) {
            List<String> values = new ArrayList<>();
            for (int i = 1 + client.random.nextInt(RECORDS_MAX); i > 0; i--) {
                values.add(name + "-" + partition + "-" + nextNumber++);
            }
            values.forEach(history::created);
            open.add(new Batch(nextSequence, values, lastBatchMillis));
            lastBatchMillis = world.nowMillis();
            nextSequence += values.size();
            pump();
        }
        client.later(pauseMillisMax, this::produce);
    }

    private void pump() {
        if (failed) {
            if (underWay == 0) {
                failed = false;
                open.forEach(batch -> batch.sent = false);
                client.learn();
                client.later(AGAIN_MILLIS_MAX, this::pump);
            }
            return;
        }
        int leader = client.leader(partition);
        if (leader < 0) {
            client.learn();
            client.later(AGAIN_MILLIS_MAX, this::pump);
            return;
        }
        for (Batch batch : open) {
            if (!batch.sent) {
                batch.sent = true;
                underWay++;
                client.ask(
                        leader,
                        ApiKey.PRODUCE,
                        PRODUCE_VERSION,
                        request(batch),
                        answer -> answered(batch, leader, answer));
            }
        }
    }

    private ProduceRequest request(Batch batch) {
        RecordBatchBuilder records =
                new RecordBatchBuilder(CompressionType.NONE).producer(producerId, (short) 0, batch.sequence);
        for (String value : batch.values) {
            records.add(world.clock.wallMillis(), null, value.getBytes(StandardCharsets.UTF_8));
        }
        ByteBuf bytes = records.build();
        return new ProduceRequest()
                .setTransactionalId(null)
                .setAcks((short) (acksAll ? -1 : 1))
                .setTimeoutMs(TIMEOUT_MILLIS)
                .setTopicData(List.of(new TopicProduceData()
                        .setTopicId(client.topic().id())
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(new BufferRecords(bytes))))));
    }

    private void answered(Batch batch, int node, @Nullable ApiMessage answer) {
        underWay--;
        if (!open.contains(batch)) {
            // Given up meanwhile, together with its producer id.
            pump();
            return;
        }
        if (answer == null) {
            world.events.count("produce requests without an answer");
            failed = true;
        } else {
            ProduceResponse.PartitionProduceResponse one = ((ProduceResponse) answer)
                    .responses()
                    .get(0)
                    .partitionResponses()
                    .get(0);
            accept(batch, node, ErrorCode.forCode(one.errorCode()), one.baseOffset());
        }
        pump();
    }

    private void accept(Batch batch, int node, ErrorCode error, long baseOffset) {
        world.events.count("produce: " + error);
        switch (error) {
            case NONE, DUPLICATE_SEQUENCE_NUMBER -> {
                open.remove(batch);
                for (int i = 0; i < batch.values.size(); i++) {
                    if (isReplicated()) {
                        long offset = error == ErrorCode.NONE ? baseOffset + i : -1;
                        history.acknowledgedByAll(partition, batch.values.get(i), offset);
                    } else {
                        history.acknowledgedByLeader();
                    }
                }
            }
            case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH -> {
                failed = true;
                // A leader that does not know yet that it is fenced may lack newer records.
                if (open.indexOf(batch) == 0
                        && (!isReplicated()
                                || cluster.topicInfo()
                                                .partitions()
                                                .get(partition)
                                                .leader()
                                        == node)) {
                    lost(batch, error);
                }
            }
            case NOT_LEADER_OR_FOLLOWER,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    REQUEST_TIMED_OUT,
                    UNKNOWN_TOPIC_ID,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    KAFKA_STORAGE_ERROR,
                    LEADER_NOT_AVAILABLE,
                    FENCED_LEADER_EPOCH -> failed = true;
            default -> throw new AssertionError("a producer is told " + error);
        }
    }

    /** The leader lacks batches that were acknowledged before the first open one. */
    private void lost(Batch batch, ErrorCode error) {
        if (isReplicated() && !cluster.losses.anySince(partition, batch.previousMillis)) {
            throw new ClientHistory.Violation(
                    1,
                    name + " is told " + error + " at sequence " + batch.sequence + " of partition " + partition
                            + ", before which all was acknowledged");
        }
        world.events.count("producers that lost what a leader alone had acknowledged");
        producerId = newId();
        nextSequence = 0;
        open.clear();
    }
}
