package io.rowlock.embedded;

import static io.rowlock.embedded.StockClients.consume;
import static io.rowlock.embedded.StockClients.consumer;
import static io.rowlock.embedded.StockClients.groups;
import static io.rowlock.embedded.StockClients.next;
import static io.rowlock.embedded.StockClients.produce;
import static io.rowlock.embedded.StockClients.topics;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrokerResetTest {

    private final EmbeddedBroker broker =
            EmbeddedBroker.builder().topic("orders", 1).start();

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void leavesOnlyEmptyDeclaredTopics() {
        produce(broker, "orders", "one");
        produce(broker, "others", "two");
        consume(broker, "readers", "orders", 1);
        assertThat(groups(broker)).containsExactly("readers");

        broker.reset();

        assertThat(topics(broker)).containsExactly("orders");
        assertThat(groups(broker)).isEmpty();
        produce(broker, "orders", "three");
        assertThat(consume(broker, "readers", "orders", 1)).containsExactly("three");
    }

    @Test
    void aProducerRecreatesADeletedTopicAsItWasUntilAReset() {
        broker.createTopic("ledger", 3, Map.of("retention.ms", "-1"));
        StockClients.delete(broker, "ledger");
        produce(broker, "ledger", "one");
        assertThat(StockClients.config(broker, "ledger", "retention.ms")).isEqualTo("-1");
        try (KafkaConsumer<String, String> consumer = consumer(broker, "idle", "ledger")) {
            assertThat(consumer.partitionsFor("ledger")).hasSize(3);
        }

        broker.reset();

        produce(broker, "ledger", "two");
        assertThat(StockClients.config(broker, "ledger", "retention.ms")).isEqualTo("604800000");
        try (KafkaConsumer<String, String> consumer = consumer(broker, "idle", "ledger")) {
            TopicPartition partition = new TopicPartition("ledger", 0);
            assertThat(consumer.partitionsFor("ledger")).hasSize(1);
            assertThat(consumer.endOffsets(List.of(partition))).isEqualTo(Map.of(partition, 1L));
        }
    }

    /** Simulates an application that keeps running across tests. */
    @Test
    void anActiveConsumerContinues() {
        try (KafkaConsumer<String, String> consumer = consumer(broker, "application", "orders")) {
            produce(broker, "orders", "one", "two");
            assertThat(next(consumer, 1)).contains("one");

            broker.reset();

            produce(broker, "orders", "three");
            assertThat(next(consumer, 1)).last().isEqualTo("three");
            assertThat(groups(broker)).containsExactly("application");
            TopicPartition partition = new TopicPartition("orders", 0);
            assertThat(consumer.beginningOffsets(List.of(partition))).isEqualTo(Map.of(partition, 2L));
        }
    }

    @Test
    void restoresADeclaredTopicThatAClientIsWaitingFor() {
        try (EmbeddedBroker strict = EmbeddedBroker.builder()
                        .setting("auto.create.topics.enable", "false")
                        .topic("orders", 1)
                        .start();
                KafkaConsumer<String, String> consumer = consumer(strict, "application", "orders")) {
            produce(strict, "orders", "one");
            assertThat(next(consumer, 1)).containsExactly("one");
            StockClients.delete(strict, "orders");
            strict.reset();
            assertThat(topics(strict)).containsExactly("orders");
        }
    }

    /** The topic has its own settings. */
    @Test
    void declaredTopicsKeepTheirSettings() {
        try (EmbeddedBroker compacting = EmbeddedBroker.builder()
                .topic("table", 3, Map.of("cleanup.policy", "compact", "deletion.protection", "true"))
                .start()) {
            compacting.reset();
            assertThat(StockClients.config(compacting, "table", "cleanup.policy"))
                    .isEqualTo("compact");
        }
    }
}
