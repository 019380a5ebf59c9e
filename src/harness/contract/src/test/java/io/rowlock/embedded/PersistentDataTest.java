package io.rowlock.embedded;

import static io.rowlock.embedded.StockClients.consume;
import static io.rowlock.embedded.StockClients.produce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PersistentDataTest {

    @TempDir
    private Path directory;

    private EmbeddedBrokerBuilder keeping(Path where) {
        return EmbeddedBroker.builder().dataDirectory(where).topic("table", 2, Map.of("cleanup.policy", "compact"));
    }

    @Test
    void recordsTopicsAndCommittedOffsetsAreThereAfterARestart() {
        Path data = directory.resolve("data");
        try (EmbeddedBroker broker = keeping(data).start()) {
            produce(broker, "greetings", "one", "two");
            assertThat(consume(broker, "readers", "greetings", 2)).containsExactly("one", "two");
            produce(broker, "greetings", "three");
            assertThatThrownBy(() -> keeping(data).start())
                    .isInstanceOf(EmbeddedBrokerException.class)
                    .hasMessageContaining("in use");
        }
        try (EmbeddedBroker broker = keeping(data).start()) {
            assertThat(StockClients.config(broker, "table", "cleanup.policy")).isEqualTo("compact");
            produce(broker, "greetings", "four");
            assertThat(consume(broker, "readers", "greetings", 2)).containsExactly("three", "four");
        }
        // Restart again, to read the files of a broker that itself started from existing data.
        try (EmbeddedBroker broker = keeping(data).start()) {
            produce(broker, "greetings", "five");
            assertThat(consume(broker, "readers", "greetings", 1)).containsExactly("five");
            assertThat(consume(broker, "others", "greetings", 5))
                    .containsExactly("one", "two", "three", "four", "five");
        }
    }

    /** A killed process leaves its files in the state of an arbitrary moment. */
    @Test
    void aShareGroupAndItsSettingsAreThereAfterARestart() throws Exception {
        Path data = directory.resolve("data");
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        ConfigEntry earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
        try (EmbeddedBroker broker = keeping(data).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            produce(broker, "greetings", "one");
            assertThat(accept(broker, "workers", "greetings")).containsExactly("one");
            produce(broker, "greetings", "two");
        }
        try (EmbeddedBroker broker = keeping(data).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            assertThat(admin.listGroups(ListGroupsOptions.forShareGroups())
                            .all()
                            .get())
                    .extracting(GroupListing::groupId)
                    .containsExactly("workers");
            assertThat(admin.listConfigResources().all().get()).contains(group);
            assertThat(accept(broker, "workers", "greetings")).containsExactly("two");
        }
    }

    /** Returns the values of a share consumer's first records, and accepts them. */
    private static List<String> accept(EmbeddedBroker broker, String group, String topic) {
        Map<String, Object> config = Map.of("bootstrap.servers", broker.bootstrapServers(), "group.id", group);
        try (ShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            List<String> values = new ArrayList<>();
            consumer.poll(Duration.ofMinutes(1)).forEach(record -> values.add(record.value()));
            assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
            return values;
        }
    }

    @Test
    void recoversTheDataOfAKilledProcess() throws IOException {
        Path killed = directory.resolve("killed");
        try (EmbeddedBroker broker = keeping(directory.resolve("data")).start()) {
            produce(broker, "greetings", "one", "two");
            assertThat(consume(broker, "readers", "greetings", 2)).hasSize(2);
            produce(broker, "greetings", "three");
            copy(directory.resolve("data"), killed);
        }
        try (EmbeddedBroker broker = keeping(killed).start()) {
            assertThat(consume(broker, "readers", "greetings", 1)).containsExactly("three");
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }
}
