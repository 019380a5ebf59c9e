package io.rowlock.broker.outbox.source;

import io.rowlock.broker.access.Principal;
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
        Mode mode,
        Target target,
        Principal principal,
        long token,
        @Nullable UUID topicId,
        Map<Integer, Position> positions,
        @Nullable String problem,
        boolean hasParked,
        boolean hasDueRetries,
        InboxStatus inbox) {
    /**
     * What the database knows about a sink's table or target topic.
     *
     * @param topic where an intake delivers, an inbox's name after the word "inbox", or null
     * @param hasBinaryKeys whether the table takes each key as it is, without decoding it
     * @param writer the role whose login must write the table, or null for the source's
     * @param problem why the table may not be the one that applications read, or null
     */
    public record Target(
            @Nullable String topic,
            boolean hasBinaryKeys,
            @Nullable String writer,
            @Nullable String problem) {}

    /** What becomes of the records. */
    public enum Mode {
        /** They schedule and cancel records. */
        INTAKE,
        /** A table has a row for each key. */
        LATEST,
        /** A table has a row for each record. */
        ALL,
        /** Workers take them. */
        INBOX
    }

    /**
     * The progress in one partition.
     *
     * @param nextOffset -1 if the table's rows must be replaced, from the log start offset on
     * @param leaderEpoch that of the record before {@code nextOffset}, as a {@link PositionEpoch}
     * @param endOffset the last stable offset at the time of the read
     */
    public record Position(long nextOffset, int leaderEpoch, long endOffset) {}

    /** The same sink with other positions. */
    public Sink at(long newToken, UUID newTopicId, Map<Integer, Position> newPositions) {
        return new Sink(
                id,
                topic,
                mode,
                target,
                principal,
                newToken,
                newTopicId,
                newPositions,
                problem,
                hasParked,
                hasDueRetries,
                inbox);
    }
}
