package io.rowlock.connector;

import io.rowlock.testkit.tier.LongTier;
import jakarta.enterprise.context.ApplicationScoped;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Runs the contract on SmallRye's Kafka connector. */
@LongTier
class SmallRyeKafkaRecordTypesTest extends RecordTypesContract {

    SmallRyeKafkaRecordTypesTest() {
        super(new SmallRyeKafkaDialect());
    }

    @ApplicationScoped
    static class Records extends Seen {

        @Incoming("in")
        void read(ConsumerRecord<String, String> record) {
            add(record.topic() + "-" + record.partition() + "@" + record.offset() + " " + record.key() + "="
                    + record.value());
        }
    }

    @Override
    Class<? extends Seen> takesRecords() {
        return Records.class;
    }

    @ApplicationScoped
    static class Batches extends Seen {

        @Incoming("in")
        void read(ConsumerRecords<String, String> records) {
            for (ConsumerRecord<String, String> record : records) {
                add(record.topic() + "-" + record.partition() + "@" + record.offset() + " " + record.key() + "="
                        + record.value() + " of " + records.partitions().size());
            }
        }
    }

    @Override
    Class<? extends Seen> takesBatches() {
        return Batches.class;
    }
}
