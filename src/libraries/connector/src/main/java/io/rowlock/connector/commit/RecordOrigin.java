package io.rowlock.connector.commit;

import io.rowlock.client.IncomingRecord;
import java.util.Objects;

/**
 * What tells a record from another one that has its offset, in a copy of the topic or after the log has lost records.
 *
 * @param topicHash the hash of the topic's id
 */
record RecordOrigin(int topicHash, int leaderEpoch, long timestampMillis) {

    static final RecordOrigin NONE = new RecordOrigin(0, -1, -1);

    static RecordOrigin of(IncomingRecord record) {
        return new RecordOrigin(Objects.hashCode(record.topicId()), record.leaderEpoch(), record.timestampMillis());
    }

    /** Returns the lowest origin that {@link #covers} this one and the next, or the next if it is of another topic. */
    RecordOrigin with(RecordOrigin next) {
        return topicHash != next.topicHash
                ? next
                : new RecordOrigin(
                        topicHash,
                        Math.max(leaderEpoch, next.leaderEpoch),
                        Math.max(timestampMillis, next.timestampMillis));
    }

    /** False for a record that is of another topic, or was written later. */
    boolean covers(RecordOrigin other) {
        return topicHash == other.topicHash
                && leaderEpoch >= other.leaderEpoch
                && timestampMillis >= other.timestampMillis;
    }
}
