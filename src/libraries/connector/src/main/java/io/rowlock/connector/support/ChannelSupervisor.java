package io.rowlock.connector.support;

import io.rowlock.client.IncomingRecord;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Watches and steers the incoming channels of an application under test. Only tests have such a bean. Thread-safe. */
public interface ChannelSupervisor {

    ChannelSupervisor NONE = new ChannelSupervisor() {};

    /** Whether channels pass this record without calling their method. */
    default boolean drops(IncomingRecord record) {
        return false;
    }

    /** A channel has begun to process a record. */
    default void started(String channel) {}

    /** @param failure why the record was nacked or is unreadable, or null after an ack */
    default void ended(String channel, IncomingRecord record, @Nullable Throwable failure) {}

    /**
     * Decides about a channel that its failure strategy stops. If the result completes, the channel continues after the record. A
     * stream that has failed could not do that.
     */
    default Uni<Void> stopped(String channel, Throwable failure) {
        return Uni.createFrom().failure(failure);
    }

    /** Returns the failures of the channels for which {@link #stopped} has not decided yet. */
    default Map<String, Throwable> stoppedChannels() {
        return Map.of();
    }
}
