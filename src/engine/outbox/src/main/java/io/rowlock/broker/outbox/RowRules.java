package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.image.TopicNames;
import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxRow.Defect;
import io.rowlock.broker.outbox.source.ParkReason;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The checks of a row that come before those of its record, which {@link BatchEncoder#check} makes. */
final class RowRules {
    private RowRules() {}

    /** Returns why the row cannot be written to the topic of this name, or null. */
    static @Nullable Defect check(OutboxRow row, String name, @Nullable TopicInfo topic, BooleanSupplier mayWrite) {
        Integer explicit = row.partition();
        if (row.defect() != null) {
            return row.defect();
        }
        if (!mayWrite.getAsBoolean()) {
            return new Defect(ParkReason.DENIED, row.principal() + " has no WRITE permission on topic " + name);
        }
        if (TopicNames.isInternal(name)) {
            return new Defect(ParkReason.INVALID, "Cannot append to internal topic " + name);
        }
        if (topic == null) {
            return new Defect(ParkReason.UNKNOWN_TOPIC, "Topic " + name + " does not exist");
        }
        return row.lane() == null && explicit != null && topic.partition(explicit) == null
                ? new Defect(ParkReason.UNKNOWN_PARTITION, "Topic " + name + " has no partition " + explicit)
                : null;
    }
}
