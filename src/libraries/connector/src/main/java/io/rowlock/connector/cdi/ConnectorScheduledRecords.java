package io.rowlock.connector.cdi;

import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.connector.ScheduledRecords;
import io.rowlock.connector.outgoing.OutboxChannel;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Passes each cancellation to its channel. */
@ApplicationScoped
public class ConnectorScheduledRecords implements ScheduledRecords {

    @Inject
    @Any
    RowlockConnector connector;

    @Inject
    InMemoryChannels inMemory;

    @Override
    public boolean cancel(String channel, String id) {
        return inMemory.has(channel)
                ? inMemory.cancel(checked(id))
                : outbox(channel).cancel(checked(id));
    }

    @Override
    public Uni<Boolean> cancelReactive(String channel, String id) {
        return Uni.createFrom()
                .deferred(() -> inMemory.has(channel)
                        ? Uni.createFrom().item(inMemory.cancel(checked(id)))
                        : outbox(channel).cancelReactive(checked(id)));
    }

    @Override
    public CompletionStage<Void> sendCancellation(String channel, @Nullable Object key, String id) {
        if (inMemory.has(channel)) {
            inMemory.cancel(checked(id));
            return CompletableFuture.completedFuture(null);
        }
        return connector
                .outgoingChannel(channel)
                .orElseThrow(() -> connector.outboxChannel(channel).isPresent()
                        ? new IllegalArgumentException("Channel " + channel
                                + " schedules its records in SQL. Call cancel or cancelReactive in a transaction")
                        : unknown(channel))
                .sendCancellation(key, checked(id))
                .subscribeAsCompletionStage();
    }

    private OutboxChannel outbox(String channel) {
        return connector
                .outboxChannel(channel)
                .orElseThrow(() -> connector.outgoingChannel(channel).isPresent()
                        ? new IllegalArgumentException("Channel " + channel
                                + " cannot cancel a record in a transaction. Set outbox=true, or call sendCancellation")
                        : unknown(channel));
    }

    private static IllegalArgumentException unknown(String channel) {
        return new IllegalArgumentException("The connector has no outgoing channel " + channel
                + ". Name the channel that has scheduled the record");
    }

    /** Applies the rules for the id of a scheduled record. */
    private static String checked(String id) {
        ScheduledDelivery.at(Instant.EPOCH).withId(id);
        return id;
    }
}
