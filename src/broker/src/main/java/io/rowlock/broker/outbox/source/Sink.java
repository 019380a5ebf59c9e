package io.rowlock.broker.outbox.source;

import io.rowlock.broker.security.Principal;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A topic that the nodes copy into a source, and how far they have come.
 *
 * @param principal needs READ on the topic
 * @param token changes with each write
 * @param topicId the topic that the positions refer to, or null before the first write
 * @param positions by partition index
 * @param problem the last one that a node has reported
 */
public record Sink(
        long id,
        String topic,
        Principal principal,
        long token,
        @Nullable UUID topicId,
        Map<Integer, Position> positions,
        @Nullable String problem) {

    /**
     * The progress in one partition.
     *
     * @param leaderEpoch that of the record before {@code nextOffset}, or -1
     * @param endOffset the last stable offset at the time of the read
     */
    public record Position(long nextOffset, int leaderEpoch, long endOffset) {}

    /** The same sink with other positions. */
    public Sink at(long newToken, UUID newTopicId, Map<Integer, Position> newPositions) {
        return new Sink(id, topic, principal, newToken, newTopicId, newPositions, problem);
    }
}
