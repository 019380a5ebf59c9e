package io.rowlock.broker.partition.storage;

import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.log.retention.ConsumerHold;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How far the consumers that a partition's retention waits for have come. Thread-safe. */
public final class ConsumedOffset {

    private record Reading(List<String> names, long ofNamed, long ofAll) {}

    private volatile @Nullable Reading reading;
    private volatile boolean released;

    /**
     * @param ofNamed the named consumers have committed everything below it
     * @param ofAll so have all consumers, including the named ones
     */
    public void set(RetentionConsumers consumers, long ofNamed, long ofAll) {
        reading = new Reading(consumers.names(), ofNamed, ofAll);
        released = false;
    }

    /** Also ends a release, or records would no longer wait for as long as the progress is unknown. */
    public void forget() {
        reading = null;
        released = false;
    }

    /** Lets records wait only for the named consumers, until the next attempt to read the progress. */
    public void release() {
        released = true;
    }

    public ConsumerHold ofRecords(RetentionConsumers consumers) {
        return hold(consumers, consumers.allDelayRecords() && !released);
    }

    public ConsumerHold ofTombstones(RetentionConsumers consumers) {
        return hold(consumers, consumers.allDelayTombstones());
    }

    /** Holds everything unless the progress of exactly these consumers is known, as after a start or a change of the names. */
    private ConsumerHold hold(RetentionConsumers consumers, boolean forAll) {
        if (!forAll && consumers.names().isEmpty()) {
            return ConsumerHold.NONE;
        }
        Reading last = reading;
        if (last == null || !last.names().equals(consumers.names())) {
            return new ConsumerHold(0, consumers.maxMillis());
        }
        return new ConsumerHold(forAll ? last.ofAll() : last.ofNamed(), consumers.maxMillis());
    }
}
