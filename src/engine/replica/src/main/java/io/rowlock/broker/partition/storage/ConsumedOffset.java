package io.rowlock.broker.partition.storage;

import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.log.retention.ConsumerHold;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How far the consumers that a partition's retention waits for have come. Thread-safe. */
public final class ConsumedOffset {

    private record Reading(List<String> names, long offset) {}

    private volatile @Nullable Reading reading;

    /** @param offset these consumers have committed everything below it */
    public void set(RetentionConsumers consumers, long offset) {
        reading = new Reading(consumers.names(), offset);
    }

    public void forget() {
        reading = null;
    }

    /** Holds everything unless the progress of exactly these consumers is known, as after a start or a change of the names. */
    public ConsumerHold holdFor(RetentionConsumers consumers) {
        if (consumers.names().isEmpty()) {
            return ConsumerHold.NONE;
        }
        Reading last = reading;
        long offset = last != null && last.names().equals(consumers.names()) ? last.offset() : 0;
        return new ConsumerHold(offset, consumers.maxMillis());
    }
}
