package io.rowlock.connector.incoming;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Metadata;
import org.jspecify.annotations.Nullable;

/** What the ack and the nack of one record's message do. */
interface Settlement {

    CompletionStage<Void> ack();

    CompletionStage<Void> nack(Throwable reason, @Nullable Metadata metadata);

    /** What it adds to the message. */
    default List<Object> metadata() {
        return List.of();
    }
}
