package io.rowlock.connector.commit;

import io.rowlock.client.Consumer;
import io.rowlock.client.IncomingRecord;
import io.rowlock.connector.observability.Blockage;
import io.smallrye.mutiny.Uni;
import java.util.List;

/** Delivers a failed record again, if the record is not at fault. Thread-safe. */
public interface Redelivery {

    /** Leaves every failure to the failure strategy. */
    Redelivery NONE = new Redelivery() {
        @Override
        public boolean takesOver(IncomingRecord record, Throwable reason) {
            return false;
        }

        @Override
        public Uni<Void> retry(Consumer consumer, DeliveredRecord delivery, IncomingRecord record, Throwable reason) {
            return Uni.createFrom().failure(reason);
        }

        @Override
        public List<Blockage> blockages() {
            return List.of();
        }
    };

    /** Whether a failure goes to {@link #retry} instead of the failure strategy. */
    boolean takesOver(IncomingRecord record, Throwable reason);

    /** Completes when later records of the partition are held back. A failure stops the channel. */
    Uni<Void> retry(Consumer consumer, DeliveredRecord delivery, IncomingRecord record, Throwable reason);

    /** Notes a record that is acknowledged or given up. */
    default void passed(DeliveredRecord delivery) {}

    List<Blockage> blockages();
}
