package io.rowlock.broker.simulation;

import io.rowlock.net.peer.ReceivedRecords;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.record.RecordBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A consumer of one partition, which sometimes starts over and must then read the same records. */
final class SimConsumer {
    private static final short FETCH_VERSION = 17;
    private static final int WAIT_MILLIS = 500;
    private static final int AGAIN_MILLIS_MAX = 500;
    private static final int PARTITION_BYTES = 1_000;

    private final SimWorld world;
    private final ClientHistory history;
    private final SimClient client;
    private final int partition;
    private long position;
    private boolean finishing;

    SimConsumer(SimWorld world, ClientHistory history, SimClient client, int partition) {
        this.world = world;
        this.history = history;
        this.client = client;
        this.partition = partition;
    }

    void start() {
        client.learn();
        client.later(500, this::fetch);
    }

    /** Reads everything once more. */
    void reset() {
        position = 0;
    }

    /** Starts over no more, or it might never reach the end of a long log. */
    void finish() {
        finishing = true;
    }

    private void fetch() {
        int leader = client.leader(partition);
        if (leader < 0) {
            client.learn();
            client.later(AGAIN_MILLIS_MAX, this::fetch);
            return;
        }
        if (client.random.chance(10) && !finishing) {
            position = 0;
        }
        FetchRequest request = new FetchRequest()
                .setSessionEpoch(-1)
                .setMaxWaitMs(WAIT_MILLIS)
                .setMinBytes(1)
                .setTopics(List.of(new FetchRequest.FetchTopic()
                        .setTopicId(client.topic().id())
                        .setPartitions(List.of(new FetchRequest.FetchPartition()
                                .setPartition(partition)
                                .setCurrentLeaderEpoch(client.leaderEpoch(partition))
                                .setFetchOffset(position)
                                .setPartitionMaxBytes(PARTITION_BYTES)))));
        long offset = position;
        client.ask(leader, ApiKey.FETCH, FETCH_VERSION, request, answer -> answered(offset, answer));
    }

    /** @param fetchOffset differs from the position after a {@link #reset} */
    private void answered(long fetchOffset, @Nullable ApiMessage answer) {
        if (answer == null) {
            client.learn();
            client.later(AGAIN_MILLIS_MAX, this::fetch);
            return;
        }
        FetchResponse response = (FetchResponse) answer;
        PartitionData data = response.responses().isEmpty()
                ? new PartitionData().setErrorCode(response.errorCode())
                : response.responses().get(0).partitions().get(0);
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        if (error == ErrorCode.NONE) {
            take(data, fetchOffset);
            client.later(100, this::fetch);
        } else {
            world.events.count("fetch: " + error);
            if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
                history.outOfRange(partition, fetchOffset);
                position = 0;
            }
            client.learn();
            client.later(AGAIN_MILLIS_MAX, this::fetch);
        }
        ReceivedRecords.release(answer);
    }

    private void take(PartitionData data, long fetchOffset) {
        if (data.records() instanceof BufferRecords records) {
            Records.forEachBatch(records.buffer(), batch -> take(batch, data, fetchOffset));
        }
    }

    private void take(RecordBatch batch, PartitionData data, long fetchOffset) {
        if (batch.count() == 0 && batch.baseOffset() <= Math.max(position, fetchOffset)) {
            history.passedGap(partition, batch);
            position = Math.max(position, batch.nextOffset());
        } else {
            Records.forEach(batch, (offset, value) -> {
                long expected = Math.max(position, fetchOffset);
                if (offset > expected) {
                    history.skipped(partition, expected, offset);
                }
                // A batch begins before the position if the fetch started inside it.
                if (offset >= position) {
                    history.read(partition, offset, value, data.highWatermark());
                    position = offset + 1;
                }
            });
        }
    }
}
