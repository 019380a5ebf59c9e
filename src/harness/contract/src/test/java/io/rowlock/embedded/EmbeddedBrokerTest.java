package io.rowlock.embedded;

import static io.rowlock.embedded.StockClients.consume;
import static io.rowlock.embedded.StockClients.produce;
import static io.rowlock.embedded.StockClients.topics;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** Tests the embedded broker with Kafka's clients in the same process. */
class EmbeddedBrokerTest {

    @Test
    void aGroupReadsProducedRecordsAndResumesAtItsOffset() {
        try (EmbeddedBroker broker = EmbeddedBroker.start()) {
            produce(broker, "greetings", "one", "two");
            assertThat(consume(broker, "readers", "greetings", 2)).containsExactly("one", "two");
            produce(broker, "greetings", "three");
            assertThat(consume(broker, "readers", "greetings", 1)).containsExactly("three");
        }
    }

    @Test
    void brokersInOneProcessAreIndependent() {
        try (EmbeddedBroker one = EmbeddedBroker.builder().topic("a", 1).start();
                EmbeddedBroker other = EmbeddedBroker.builder().topic("b", 1).start()) {
            produce(one, "a", "of one");
            produce(other, "b", "of the other");
            assertThat(topics(one)).containsExactly("a");
            assertThat(topics(other)).containsExactly("b");
            assertThat(consume(one, "group", "a", 1)).containsExactly("of one");
            assertThat(consume(other, "group", "b", 1)).containsExactly("of the other");
        }
    }

    @Test
    void describesItselfLikeAKafkaBroker() throws Exception {
        ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (EmbeddedBroker broker = EmbeddedBroker.start();
                Admin admin = StockClients.admin(broker)) {
            Config config = Objects.requireNonNull(
                    admin.describeConfigs(List.of(node)).all().get().get(node));
            assertThat(config.get("node.id").value()).isEqualTo("1");
            assertThat(config.get("broker.rack").value()).isNull();
            assertThat(config.get("listeners").value()).endsWith(":" + broker.port());
            assertThat(config.get("advertised.listeners").value()).endsWith("://" + broker.bootstrapServers());
            assertThat(Path.of(config.get("log.dirs").value())).isDirectory();
        }
    }
}
