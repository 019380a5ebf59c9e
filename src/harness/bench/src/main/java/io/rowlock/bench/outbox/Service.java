package io.rowlock.bench.outbox;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The running Quarkus service of one pipeline, a stock producer of its payments, and a stock consumer that receives each receipt once. */
final class Service implements AutoCloseable {
    static final String PAYMENTS = "payments";
    static final String RECEIPTS = "receipts";

    private static final String TABLES = """
            CREATE TABLE account (id bigint PRIMARY KEY, balance bigint NOT NULL);
            INSERT INTO account SELECT id, 0 FROM generate_series(0, 999) AS id;
            CREATE TABLE processed (id bigint PRIMARY KEY)""";

    /** Debezium's outbox also has the ids of a {@link Load}. */
    private static final long FIRST_NUMBER = 1L << 32;

    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    private final Pipeline pipeline;
    private final List<String> command = new ArrayList<>(List.of(ServerProcess.java()));
    private final Producer<String, String> producer;
    private final Consumer<byte[], byte[]> consumer;
    private final BitSet received = new BitSet();
    private RunningCommand process;
    private int badEvery;
    private int sent;
    private long lastReceiptNanos = System.nanoTime();
    private double lastLatencyMillis;

    /** @param unusedChannels those of the other connector, such as {@code incoming.payments} */
    Service(Pipeline pipeline, Path jar, List<String> unusedChannels) throws SQLException {
        this.pipeline = pipeline;
        Pipeline.execute(pipeline.database(), TABLES);
        command.add("-Xmx1g");
        unusedChannels.forEach(channel -> command.add("-Dmp.messaging." + channel + ".enabled=false"));
        command.addAll(List.of(
                "-Dkafka.bootstrap.servers=" + pipeline.bootstrap(),
                "-Dquarkus.datasource.jdbc.url=" + pipeline.database().url(),
                "-Dquarkus.datasource.username=" + pipeline.database().user(),
                "-jar",
                jar.toString()));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", pipeline.bootstrap()), new StringSerializer(), new StringSerializer());
        consumer = pipeline.consumer(RECEIPTS);
        process = RunningCommand.start(command);
    }

    /** @param newBadEvery one in this many payments fails, and becomes a dead letter. With 0, none does */
    void restartWithGroups(int newBadEvery) {
        badEvery = newBadEvery;
        process.stop();
        List<String> grouped = new ArrayList<>(command);
        grouped.addAll(
                1,
                List.of(
                        "-Dmp.messaging.incoming.payments.records-per-transaction=64",
                        "-Dmp.messaging.incoming.payments.failure-strategy=dead-letter-queue",
                        "-Dbilling.bad-every=" + badEvery));
        process = RunningCommand.start(grouped);
        book(2);
    }

    long pid() {
        return process.pid();
    }

    /** Sends payments at once, and returns when all have their receipts. */
    void book(int payments) {
        for (int i = 0; i < payments; i++) {
            received.set(sent, badEvery > 0 && (FIRST_NUMBER + sent) % badEvery == 0);
            String number = Long.toString(FIRST_NUMBER + sent++);
            Future<?> unused = producer.send(new ProducerRecord<>(PAYMENTS, number, "%-256s".formatted(number)));
        }
        producer.flush();
        for (long heard = System.nanoTime(); received.cardinality() < sent; ) {
            for (ConsumerRecord<byte[], byte[]> receipt : consumer.poll(Duration.ofSeconds(1))) {
                heard = System.nanoTime();
                receive(new String(receipt.value(), US_ASCII).split(" ", -1), heard);
            }
            if (!process.isAlive() || System.nanoTime() - heard > SILENCE_MAX.toNanos()) {
                throw new IllegalStateException(pipeline.name() + " delivered only " + received.cardinality() + " of "
                        + sent + " receipts. The service: " + process);
            }
        }
    }

    private void receive(String[] fields, long now) {
        int index = Math.toIntExact(Long.parseLong(fields[0]) - FIRST_NUMBER);
        if (received.get(index)) {
            throw new IllegalStateException(pipeline.name() + " delivered receipt " + fields[0] + " twice");
        }
        received.set(index);
        lastReceiptNanos = now;
        lastLatencyMillis = (now - Long.parseLong(fields[1])) / 1e6;
    }

    /** Books one payment after a time without any, and returns the milliseconds from the end of the method to its receipt. */
    double latencyAfter(Duration quiet) {
        SideBySide.sleep(Math.max(
                0, quiet.minusNanos(System.nanoTime() - lastReceiptNanos).toMillis()));
        // A consumer that has not polled for a while has no fetch waiting in the broker.
        if (!consumer.poll(Duration.ofMillis(100)).isEmpty()) {
            throw new IllegalStateException(pipeline.name() + " delivered a receipt without a payment");
        }
        book(1);
        return lastLatencyMillis;
    }

    @Override
    public void close() {
        process.close();
        producer.close();
        consumer.close();
    }
}
