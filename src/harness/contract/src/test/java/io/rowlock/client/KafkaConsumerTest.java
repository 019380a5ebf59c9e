package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Runs the contract against Apache Kafka, and tests features that only Kafka has. */
@LongTier
class KafkaConsumerTest extends ConsumerContract {

    @Override
    TestServer start(Path home) {
        return TestServer.kafka();
    }

    @Test
    void onlyCommittedTransactionsAreRead() throws Exception {
        create(1, Map.of());
        try (StockProducer producer = producer(Map.of("transactional.id", topic))) {
            producer.transactions().initTransactions();
            for (int i = 0; i < 30; i++) {
                producer.transactions().beginTransaction();
                producer.send(new ProducerRecord<>(topic, 0, null, bytes(i)));
                producer.send(new ProducerRecord<>(topic, 0, null, bytes(i)));
                if (i % 3 == 0) {
                    // Otherwise the records might never reach the broker.
                    producer.flush();
                    producer.transactions().abortTransaction();
                } else {
                    producer.transactions().commitTransaction();
                }
            }
            producer.transactions().beginTransaction();
            producer.send(new ProducerRecord<>(topic, 0, null, bytes("open")));
            producer.flush();
            Subscription all = Subscription.partitions(Map.of(partition(0), StartOffset.earliest()));
            ConsumerConfig uncommitted = ConsumerConfig.defaults().withIsolationLevel(IsolationLevel.READ_UNCOMMITTED);
            Consumer strict = client.consumer(ConsumerConfig.defaults(), all);
            Consumer lenient = client.consumer(uncommitted, all);
            List<IncomingRecord> everything = new Received(lenient).await(61);
            assertThat(everything).hasSize(61);
            List<IncomingRecord> valid = new Received(strict).await(40);
            // The last commit marker follows the records, and the open transaction is not read.
            Map<TopicPartition, Long> end =
                    Map.of(partition(0), everything.get(60).offset());
            Wait.until(
                    "the marker is passed",
                    () -> strict.positions().await().atMost(PATIENCE).equals(end));
            assertThat(valid)
                    .hasSize(40)
                    .extracting(IncomingRecord::value)
                    .doesNotContain(bytes(0), bytes(3), bytes("open"));
            producer.transactions().abortTransaction();
            strict.close(PATIENCE).await().atMost(PATIENCE);
            lenient.close(PATIENCE).await().atMost(PATIENCE);
        }
    }
}
