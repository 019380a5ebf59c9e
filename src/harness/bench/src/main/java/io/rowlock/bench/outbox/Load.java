package io.rowlock.bench.outbox;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** An application that commits numbered records on 4 connections, and a stock consumer that receives each of them once. */
final class Load implements AutoCloseable {
    private static final int WRITERS = 4;
    private static final int BURST_TRANSACTION_RECORDS = 100;
    private static final int NUMBER_DIGITS_MAX = 10;
    private static final Duration SILENCE_MAX = Duration.ofMinutes(1);

    /**
     * @param recordsPerSecond from the start to the last record's arrival
     * @param p99Millis from the return of a record's commit to its arrival
     */
    record Result(int records, double recordsPerSecond, double p99Millis, double p50Millis) {}

    final Pipeline pipeline;

    private final List<Connection> connections = new ArrayList<>();
    private final ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
    private final Consumer<byte[], byte[]> consumer;
    private int nextNumber;

    Load(Pipeline pipeline) throws SQLException {
        this.pipeline = pipeline;
        for (int i = 0; i < WRITERS; i++) {
            connections.add(pipeline.database().connect());
        }
        consumer = pipeline.consumer(Pipeline.TOPIC);
    }

    /** Commits transactions of 100 records as fast as possible. */
    Result burst(int records) throws ExecutionException, InterruptedException {
        return run(pipeline.emitMany(), Math.max(1, records / BURST_TRANSACTION_RECORDS), BURST_TRANSACTION_RECORDS, 0);
    }

    /** Commits transactions of 1 record at a fixed rate. */
    Result steady(int rate, int seconds) throws ExecutionException, InterruptedException {
        return run(pipeline.emitOne(), rate * seconds, 1, 1_000_000_000L / rate);
    }

    private Result run(String sql, int transactions, int size, long nanosBetween)
            throws ExecutionException, InterruptedException {
        int records = transactions * size;
        int first = nextNumber;
        nextNumber = Math.addExact(first, records);
        long parameters = sql.chars().filter(c -> c == '?').count();
        long[] committed = new long[transactions];
        AtomicInteger next = new AtomicInteger();
        long begin = System.nanoTime();
        List<Future<?>> writing = new ArrayList<>();
        for (Connection connection : connections) {
            writing.add(writers.submit(() -> {
                try (PreparedStatement statement = connection.prepareStatement(sql)) {
                    for (int i = next.getAndIncrement(); i < transactions; i = next.getAndIncrement()) {
                        LockSupport.parkNanos(begin + i * nanosBetween - System.nanoTime());
                        for (int parameter = 0; parameter < parameters; parameter++) {
                            statement.setInt(parameter + 1, first + i * size + parameter % 2 * (size - 1));
                        }
                        statement.execute();
                        committed[i] = System.nanoTime();
                    }
                }
                return null;
            }));
        }
        long[] arrived = receive(first, records, writing);
        double seconds = (System.nanoTime() - begin) / 1e9;
        for (Future<?> each : writing) {
            each.get();
        }
        long[] latencies = IntStream.range(0, records)
                .mapToLong(i -> arrived[i] - committed[i / size])
                .sorted()
                .toArray();
        return new Result(
                records, records / seconds, latencies[(int) (records * 0.99)] / 1e6, latencies[records / 2] / 1e6);
    }

    /** Returns each record's time of arrival. */
    private long[] receive(int first, int records, List<Future<?>> writing)
            throws ExecutionException, InterruptedException {
        long[] arrived = new long[records];
        long last = System.nanoTime();
        for (int received = 0; received < records; ) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                int number = Integer.parseInt(
                        new String(record.value(), 0, NUMBER_DIGITS_MAX, StandardCharsets.US_ASCII).strip());
                if (number < first || arrived[number - first] != 0) {
                    throw new IllegalStateException(pipeline.name() + " delivered record " + number + " twice");
                }
                last = System.nanoTime();
                arrived[number - first] = last;
                received++;
            }
            for (Future<?> each : writing) {
                if (each.isDone()) {
                    each.get();
                }
            }
            if (System.nanoTime() - last > SILENCE_MAX.toNanos()) {
                throw new IllegalStateException(
                        pipeline.name() + " delivered only " + received + " of " + records + " records");
            }
        }
        return arrived;
    }

    @Override
    public void close() throws SQLException {
        writers.shutdownNow();
        consumer.close();
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
