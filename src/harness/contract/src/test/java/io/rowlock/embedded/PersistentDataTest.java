package io.rowlock.embedded;

import static io.rowlock.embedded.StockClients.consume;
import static io.rowlock.embedded.StockClients.produce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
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
