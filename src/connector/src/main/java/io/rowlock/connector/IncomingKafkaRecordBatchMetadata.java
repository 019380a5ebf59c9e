package io.rowlock.connector;

import java.util.List;

/** Where the records of a message with several of them come from, in the order of its payload. Immutable. */
public final class IncomingKafkaRecordBatchMetadata<K, T> {

    private final List<IncomingKafkaRecordMetadata<K, T>> records;

    public IncomingKafkaRecordBatchMetadata(List<IncomingKafkaRecordMetadata<K, T>> records) {
        this.records = List.copyOf(records);
    }

    public List<IncomingKafkaRecordMetadata<K, T>> getRecords() {
        return records;
    }
}
