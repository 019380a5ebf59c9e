package io.rowlock.bench.queue;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group with the consumer protocol, on a plain socket. Like Kafka's consumer, it sends heartbeats at the
 * coordinator's interval, acknowledges a new assignment at once, and omits unchanged fields. Not thread-safe.
 */
final class GroupMember {
    private static final RequestHeader HEADER =
            new RequestHeader(ApiKeys.CONSUMER_GROUP_HEARTBEAT, (short) 1, "crowd", 1);
    private static final int REBALANCE_TIMEOUT_MILLIS = 300_000;
    private static final int RETRY_MILLIS = 100;
    private static final int LEAVE_EPOCH = -1;

    private final SocketChannel channel;
    private final String group;
    private final String topic;
    private final String id = Uuid.randomUuid().toString();
    private final ByteBuffer length = ByteBuffer.allocate(4);
    private ByteBuffer request = ByteBuffer.allocate(0);
    private @Nullable ByteBuffer response;
    private List<ConsumerGroupHeartbeatRequestData.TopicPartitions> owned = List.of();
    private boolean acknowledged;
    private boolean inFlight;
    private long due = System.nanoTime();
    private int epoch;
    private boolean left;

    GroupMember(SocketChannel channel, String group, String topic) {
        this.channel = channel;
        this.group = group;
        this.topic = topic;
    }

    /** Sends a heartbeat if one is due, or the rest of the last one. */
    void send(long now, boolean leaving) throws IOException {
        if (!inFlight && !left && (leaving || now - due >= 0)) {
            epoch = leaving ? LEAVE_EPOCH : epoch;
            ConsumerGroupHeartbeatRequestData data = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId(group)
                    .setMemberId(id)
                    .setMemberEpoch(epoch)
                    .setTopicPartitions(acknowledged ? null : owned);
            if (epoch == 0) {
                data.setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MILLIS).setSubscribedTopicNames(List.of(topic));
            }
            ByteBuffer body = new ConsumerGroupHeartbeatRequest(data, HEADER.apiVersion()).serializeWithHeader(HEADER);
            request = ByteBuffer.allocate(4 + body.remaining())
                    .putInt(body.remaining())
                    .put(body)
                    .flip();
            inFlight = true;
        }
        if (request.hasRemaining()) {
            channel.write(request);
        }
    }

    /** Reads the available bytes, and handles the response if it is complete. */
    void receive() throws IOException {
        if (response == null && fill(length)) {
            response = ByteBuffer.allocate(length.getInt(0));
        }
        if (response != null && fill(response)) {
            handle(((ConsumerGroupHeartbeatResponse) AbstractResponse.parseResponse(response.flip(), HEADER)).data());
            response = null;
            length.clear();
            inFlight = false;
        }
    }

    private boolean fill(ByteBuffer buffer) throws IOException {
        if (channel.read(buffer) < 0) {
            throw new EOFException("the broker closed the connection of member " + id);
        }
        return !buffer.hasRemaining();
    }

    private void handle(ConsumerGroupHeartbeatResponseData data) throws IOException {
        Errors error = Errors.forCode(data.errorCode());
        if (error == Errors.COORDINATOR_LOAD_IN_PROGRESS || error == Errors.COORDINATOR_NOT_AVAILABLE) {
            due = System.nanoTime() + RETRY_MILLIS * 1_000_000L;
            return;
        }
        if (error != Errors.NONE) {
            throw new IOException(
                    "the heartbeat of member " + id + " failed with " + error + ": " + data.errorMessage());
        }
        left = epoch == LEAVE_EPOCH;
        epoch = data.memberEpoch();
        List<ConsumerGroupHeartbeatRequestData.TopicPartitions> assigned = data.assignment() == null
                ? owned
                : data.assignment().topicPartitions().stream()
                        .map(each -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                                .setTopicId(each.topicId())
                                .setPartitions(
                                        each.partitions().stream().sorted().toList()))
                        .toList();
        acknowledged = assigned.equals(owned);
        owned = assigned;
        due = System.nanoTime() + (acknowledged ? data.heartbeatIntervalMs() * 1_000_000L : 0);
    }

    /** Returns the partitions of the topic that the member owns, or none until the coordinator has confirmed them. */
    List<Integer> partitions() {
        return acknowledged && !owned.isEmpty() ? owned.get(0).partitions() : List.of();
    }

    int epoch() {
        return epoch;
    }

    boolean hasLeft() {
        return left;
    }
}
