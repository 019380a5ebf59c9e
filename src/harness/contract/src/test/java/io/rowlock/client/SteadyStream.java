package io.rowlock.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Multi;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Sends consecutive numbers to the partitions in turn, while a test disturbs the brokers. */
final class SteadyStream {

    /** Covers a broker restart, which takes minutes on a busy machine. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final int ROUND = 300;

    private final Producer producer;
    private final String topic;
    private final int partitions;
    private final AtomicInteger delivered = new AtomicInteger();
    private final AtomicBoolean enough = new AtomicBoolean();
    private final CompletableFuture<Void> sending;

    SteadyStream(Producer producer, String topic, int partitions) {
        this.producer = producer;
        this.topic = topic;
        this.partitions = partitions;
        this.sending = CompletableFuture.runAsync(this::send);
    }

    private void send() {
        while (!enough.get()) {
            int from = delivered.get();
            producer.sendAll(Multi.createFrom().range(from, from + ROUND).map(this::numbered))
                    .collect()
                    .last()
                    .await()
                    .atMost(PATIENCE);
            delivered.addAndGet(ROUND);
        }
    }

    private OutgoingRecord numbered(int number) {
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        return new OutgoingRecord(topic, number % partitions, null, null, value, List.of());
    }

    /** Waits until the records now in flight, and some more, are delivered. */
    void awaitFurther() {
        int before = delivered.get();
        Wait.await("records are delivered")
                .atMost(PATIENCE)
                .until(() -> sending.isDone() || delivered.get() >= before + 3 * ROUND);
        assertThat(sending).isNotCompletedExceptionally();
    }

    /** Stops sending, and waits until all records are delivered. */
    void end() {
        enough.set(true);
        sending.join();
    }

    /** Returns the expected content of a partition: each number once, in order. */
    List<Integer> sentTo(int partition) {
        return IntStream.range(0, delivered.get())
                .filter(number -> number % partitions == partition)
                .boxed()
                .toList();
    }
}
