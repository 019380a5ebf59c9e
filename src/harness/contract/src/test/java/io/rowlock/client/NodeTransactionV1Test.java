package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.StoredLevels;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.tier.LongTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Runs the contract against a Rowlock node, with the transaction protocol V1. */
@LongTier
class NodeTransactionV1Test extends TransactionContract {

    @Override
    TestServer start(Path home) {
        RowlockProcess node = TestServers.node("contract-v1", Map.of());
        TestServer server = TestServer.process(node);
        Runnable lowerLevel = () -> {
            StoredLevels.forget(node, "transaction.version");
            withProtocolV1(server, UpgradeType.UPGRADE);
        };
        lowerLevel.run();
        return new TestServer() {
            @Override
            public String bootstrap() {
                return server.bootstrap();
            }

            /** The node raises the level again when it registers. */
            @Override
            public void restart() {
                server.restart();
                lowerLevel.run();
            }

            @Override
            public void close() {
                server.close();
            }
        };
    }

    @Test
    void aStockProducerCommitsAndAbortsWithinOneEpoch() throws ExecutionException, InterruptedException {
        create(1, Map.of());
        var partition = new org.apache.kafka.common.TopicPartition(topic, 0);
        try (Admin admin = admin();
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrap(), "transactional.id", topic),
                        new StringSerializer(),
                        new StringSerializer());
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", bootstrap(), "group.id", topic),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            producer.initTransactions();
            for (int i = 0; i < 4; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, "value-" + i)).get();
                producer.sendOffsetsToTransaction(
                        Map.of(partition, new OffsetAndMetadata(i)), consumer.groupMetadata());
                if (i % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }

            assertThat(committedValues(0)).containsExactly("value-0", "value-2");
            assertThat(consumer.committed(Set.of(partition))).containsEntry(partition, new OffsetAndMetadata(2));
            assertThat(admin.describeTransactions(List.of(topic))
                            .description(topic)
                            .get()
                            .producerEpoch())
                    .isZero();
        }
    }
}
