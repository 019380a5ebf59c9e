package io.rowlock.broker.partition.metrics;

import static io.rowlock.broker.partition.metrics.TopicWriter.OTHERS;
import static io.rowlock.broker.partition.metrics.TopicWriter.OUTBOX;
import static io.rowlock.broker.partition.metrics.TopicWriter.client;
import static io.rowlock.broker.partition.metrics.TopicWriters.CLIENTS_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicWritersTest {

    private final TopicWriters writers = new TopicWriters();

    private void pass(int intervals) {
        for (int i = 0; i < intervals; i++) {
            writers.sample(5);
        }
    }

    private void writeFrom(int clients) {
        for (int i = 0; i < clients; i++) {
            writers.record(client("app-" + i), 5);
        }
    }

    @Test
    void aRateFallsToZeroAndThenItsWriterIsForgotten() {
        writers.record(client("shop"), 50);
        pass(2);
        assertThat(writers.rates()).containsOnly(entry(client("shop"), 5.0));
        pass(TopicWriters.IDLE_INTERVALS_MAX - 2);
        assertThat(writers.rates()).containsOnly(entry(client("shop"), 0.0));
        pass(1);
        assertThat(writers.rates()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {CLIENTS_MAX - 1, CLIENTS_MAX, CLIENTS_MAX + 1, 1000})
    void clientsAboveTheLimitCountAsOthers(int clients) {
        writeFrom(clients);
        writers.record(OUTBOX, 10);
        pass(1);

        assertThat(writers.rates().keySet()).filteredOn(TopicWriter::isClient).hasSize(Math.min(clients, CLIENTS_MAX));
        assertThat(writers.rates().getOrDefault(OTHERS, 0.0)).isEqualTo(Math.max(0, clients - CLIENTS_MAX));
        assertThat(writers.rates()).containsEntry(OUTBOX, 2.0);
    }

    @Test
    void idleClientsMakeRoomForAWaitingOne() {
        writeFrom(CLIENTS_MAX);
        for (int i = 0; i < TopicWriters.RATE_INTERVALS + 2; i++) {
            writers.record(client("late"), 5);
            pass(1);
        }

        assertThat(writers.rates()).containsOnlyKeys(client("late"), OTHERS);
    }

    @Test
    void aClientIdMayBeLongOrMissing() {
        assertThat(client(null)).isEqualTo(client(""));
        assertThat(client("x".repeat(30_000)).clientId()).hasSize(TopicWriter.CLIENT_ID_LENGTH_MAX);
    }
}
