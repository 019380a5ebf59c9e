package io.rowlock.client.share;

import io.rowlock.client.RefusedException;
import io.rowlock.client.TopicPartition;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads topics as a queue. The members of a share group read the same partitions, and the broker locks each record for one member at a
 * time. Needs Rowlock, or Kafka 4.2 or newer.
 *
 * <p>Records and results arrive on the client's event loop, which must not be blocked. Thread-safe and non-blocking.
 */
public interface ShareConsumer {

    /**
     * Returns the stream of records, in no guaranteed order. Acknowledge each of them.
     *
     * <p>The consumer acquires as many records as the subscriber requests. For a fast subscriber it also acquires about 100 ms of work in
     * advance. {@link ShareConsumerConfig#acquiredMax} and the fetch settings' {@code bufferBytes} limit the total.
     *
     * <p>A consumer allows one subscription, either to this stream or to {@link #batches}. The stream completes when the consumer is
     * closed. It fails only with errors that a retry cannot fix, such as a {@link RefusedException}. The consumer then closes itself.
     */
    Multi<AcquiredRecord> records();

    /** Like {@link #records}, but emits lists of the 1 to {@code recordsMax} records that are available at each request. */
    Multi<List<AcquiredRecord>> batches(int recordsMax);

    /**
     * Emits records again after a delay, for a failure that is not theirs, such as an unavailable database. They stay locked for this
     * consumer, so no attempt is used up. {@link #batches} emits them without other records. Ignores those that are no longer locked.
     *
     * <p>The default implementation releases the records instead.
     */
    default Uni<Void> postpone(List<AcquiredRecord> records, Duration delay) {
        return Multi.createFrom()
                .iterable(records)
                .onItem()
                .transformToUniAndMerge(AcquiredRecord::release)
                .onItem()
                .ignoreAsUni();
    }

    /** Looks up the group's progress, without joining it. Partitions that the group has not started are left out. */
    Uni<Map<TopicPartition, ShareOffset>> offsets(Set<TopicPartition> partitions);

    /**
     * Stops delivery, and waits up to {@code grace} for the acknowledgements of delivered records. Then returns all other records, which is no attempt, leaves
     * the group and completes the stream. Those last requests get 10 seconds more. A second call waits for the first.
     */
    Uni<Void> close(Duration grace);
}
