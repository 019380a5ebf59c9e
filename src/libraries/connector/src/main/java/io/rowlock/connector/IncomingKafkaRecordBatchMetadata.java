package io.rowlock.connector;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Metadata of a batch message: one entry for each record, in the order of the payload list. Immutable. */
public final class IncomingKafkaRecordBatchMetadata<K extends @Nullable Object, T extends @Nullable Object> {

    private final List<IncomingKafkaRecordMetadata<K, T>> records;

    IncomingKafkaRecordBatchMetadata(List<IncomingKafkaRecordMetadata<K, T>> records) {
        this.records = List.copyOf(records);
    }

    public List<IncomingKafkaRecordMetadata<K, T>> getRecords() {
        return records;
    }
}
