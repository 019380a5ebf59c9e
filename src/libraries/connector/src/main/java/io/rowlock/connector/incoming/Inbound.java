package io.rowlock.connector.incoming;

import io.rowlock.client.Admin;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelHealth;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Message;

/** An incoming channel, of a consumer group, a share group or an inbox. */
public interface Inbound {

    /** Returns the channel's messages, for one subscriber. Consumption starts on subscription. Only {@link #close} may complete the stream. */
    Multi<? extends Message<?>> messages();

    /** Returns the admin client of the channel's own connection. */
    Admin admin();

    ChannelHealth health();

    /** Returns the records that the channel retries, and that their partitions wait for. */
    default List<Blockage> blockages() {
        return List.of();
    }

    /** Completes when the broker has the outcome of the messages in process, or after the revoke timeout. */
    Uni<Void> close();
}
