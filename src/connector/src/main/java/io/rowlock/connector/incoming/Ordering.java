package io.rowlock.connector.incoming;

import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.RowlockIncomingConfiguration;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which records of a channel are processed one after the other, where a method takes several at a time.
 *
 * @param byKey those with the same key, and not only those of one partition
 * @param maxConcurrency how many may be in process at a time
 */
record Ordering(boolean byKey, int maxConcurrency) {

    /**
     * As the attributes have it; null for nothing of the kind.
     *
     * @throws IllegalArgumentException if they cannot be so
     */
    static @Nullable Ordering of(RowlockIncomingConfiguration config, Map<String, String> attributes) {
        String order = attributes.get("ordered");
        boolean hasState =
                config.getCommitStrategy().filter("checkpoint"::equals).isPresent();
        if (hasState && (config.getBatch() || "key".equals(order))) {
            throw new IllegalArgumentException(
                    "commit-strategy=checkpoint has a state for each record in the order of the partition, which batch"
                            + " and ordered=key do not have");
        }
        if (order == null) {
            return null;
        }
        if (!order.equals("key") && !order.equals("partition")) {
            throw new IllegalArgumentException("ordered is key or partition, not " + order);
        }
        if (config.getBatch() || config.getEnableAutoCommit()) {
            throw new IllegalArgumentException(
                    "ordered has each record wait for an acknowledgment, which batch and enable.auto.commit do not have");
        }
        String lanesMax = attributes.get("ordered.max-concurrency");
        int lanes = lanesMax == null ? config.getMaxPollRecords() : Integer.parseInt(lanesMax);
        if (lanes < 1) {
            throw new IllegalArgumentException("ordered.max-concurrency is at least 1, not " + lanes);
        }
        return new Ordering(order.equals("key"), lanes);
    }

    /** Equal for records that wait for each other; those without a key wait for nobody. */
    Object orderingKey(IncomingRecord record) {
        byte[] key = record.key();
        if (!byKey) {
            return record.topicPartition();
        }
        return key == null ? record : List.of(record.topic(), ByteBuffer.wrap(key));
    }
}
