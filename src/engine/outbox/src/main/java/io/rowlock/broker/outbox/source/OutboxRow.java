package io.rowlock.broker.outbox.source;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.PartitionId;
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
 * @param defect null unless the source has withheld the row's content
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
        int size,
        @Nullable Defect defect) {
    /** An estimate of the heap that the objects of a row or of a header need, without their content. */
    public static final int OBJECT_BYTES = 128;

    /** Why a row cannot be relayed. */
    public record Defect(ParkReason reason, String message) {}

    /** A record header. */
    public record Header(String key, byte @Nullable [] value) {}

    /** An estimate of the heap that the rows need. An empty header has 2 bytes in a batch, but many more as objects. */
    public static long memoryBytes(List<OutboxRow> rows) {
        return rows.stream()
                .mapToLong(row -> row.size + OBJECT_BYTES * (1L + row.headers.size()))
                .sum();
    }
}
