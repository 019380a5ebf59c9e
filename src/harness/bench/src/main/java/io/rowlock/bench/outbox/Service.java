package io.rowlock.bench.outbox;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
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
    private ServiceMode mode;
    private int sent;
    private long lastReceiptNanos = System.nanoTime();
    private long lastBookingNanos;

    Service(Pipeline pipeline, Path jar, ServiceMode mode) throws SQLException {
        this.mode = mode;
        this.pipeline = pipeline;
        Pipeline.execute(pipeline.database(), TABLES);
        command.add("-Xmx1g");
        command.addAll(List.of(
                "-Dkafka.bootstrap.servers=" + pipeline.bootstrap(),
                "-Dquarkus.datasource.jdbc.url=" + pipeline.database().url(),
                "-Dquarkus.datasource.username=" + pipeline.database().user(),
                "-jar",
                jar.toString()));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", pipeline.bootstrap()), new StringSerializer(), new StringSerializer());
        consumer = pipeline.consumer(RECEIPTS);
        process = start();
    }

    private RunningCommand start() {
        List<String> inMode = new ArrayList<>(command);
        inMode.addAll(1, mode.jvmOptions());
        return RunningCommand.start(inMode);
    }

    /** Restarts the service if it has another mode, and waits until it works. */
    void switchTo(ServiceMode wanted) {
        if (!wanted.equals(mode)) {
            process.stop();
            mode = wanted;
            process = start();
        }
        book(2);
    }

    /** Starts a second instance and kills the first. Returns the seconds until payments in all partitions have their receipts. */
    double takeOver() {
        RunningCommand second = start();
        try (RunningCommand first = process;
                Admin admin = Admin.create(Map.of("bootstrap.servers", pipeline.bootstrap()))) {
            process = second;
            Wait.await("both instances have partitions")
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> admin.describeConsumerGroups(List.of("billing")).all().get().values().stream()
                                    .flatMap(group -> group.members().stream())
                                    .filter(member -> !member.assignment()
                                            .topicPartitions()
                                            .isEmpty())
                                    .count()
                            == 2);
            book(100);
            long begin = System.nanoTime();
            first.kill();
            book(100);
            return (System.nanoTime() - begin) / 1e9;
        }
    }

    long pid() {
        return process.pid();
    }

    /** Sends payments at once, and returns when all have their receipts. */
    void book(int payments) {
        for (int i = 0; i < payments; i++) {
            received.set(sent, mode.badEvery() > 0 && (FIRST_NUMBER + sent) % mode.badEvery() == 0);
            long number = FIRST_NUMBER + sent++;
            Future<?> unused = producer.send(
                    new ProducerRecord<>(PAYMENTS, "account-" + number % 1000, "%-256s".formatted(number)));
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
        lastBookingNanos = Long.parseLong(fields[1]);
    }

    /** Books one payment after a time without any, and returns the milliseconds from the end of the method to its receipt. */
    double latencyAfter(Duration quiet) {
        awaitQuiet(quiet);
        book(1);
        return (lastReceiptNanos - lastBookingNanos) / 1e6;
    }

    /** Like {@link #latencyAfter}, from the payment's send to the end of the method. */
    double deliveryAfter(Duration quiet) {
        awaitQuiet(quiet);
        long begin = System.nanoTime();
        book(1);
        return (lastBookingNanos - begin) / 1e6;
    }

    private void awaitQuiet(Duration quiet) {
        SideBySide.sleep(Math.max(
                0, quiet.minusNanos(System.nanoTime() - lastReceiptNanos).toMillis()));
        // A consumer that has not polled for a while has no fetch waiting in the broker.
        if (!consumer.poll(Duration.ofMillis(100)).isEmpty()) {
            throw new IllegalStateException(pipeline.name() + " delivered a receipt without a payment");
        }
    }

    @Override
    public void close() {
        process.close();
        producer.close();
        consumer.close();
    }
}
