package io.rowlock.connector.commit;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.positions.SqlFailures;
import io.smallrye.mutiny.Uni;
import java.util.List;

/**
 * Stops a channel at an outage of its database, so that it does not give up its whole backlog. It is for channels that {@link
 * OutageRedelivery} cannot rewind, because a handler or a transaction owns their progress, or because they track no acks.
 */
public final class OutageStop implements Redelivery {

    /** A timeout can be the record's own, and would then stop the channel after each start. */
    @Override
    public boolean takesOver(IncomingRecord record, Throwable reason) {
        return SqlFailures.isTransient(reason);
    }

    @Override
    public Uni<Void> retry(Consumer consumer, DeliveredRecord delivery, IncomingRecord record, Throwable reason) {
        return Uni.createFrom().failure(reason);
    }

    @Override
    public List<Blockage> blockages() {
        return List.of();
    }
}
