package io.rowlock.broker.outbox.source;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.security.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code rowlock.produce}.
 *
 * @param lane null in the main queue
 * @param timestamp the time of the call, in epoch milliseconds
 * @param principal the identity whose ACLs and quotas apply
 * @param partition null to partition by key
 * @param size the bytes that count towards the limit of a read
 */
@SuppressWarnings("ArrayRecordComponent") // Rows are identified by their id, and their bytes are never changed.
public record OutboxRow(
        long id,
        @Nullable PartitionId lane,
        long timestamp,
        Principal principal,
        String topic,
        @Nullable Integer partition,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers,
        int size) {
    /** A record header. */
    public record Header(String key, byte @Nullable [] value) {}
}
