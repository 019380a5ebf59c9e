package io.rowlock.bench.failover;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.systemtest.process.KafkaCluster;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.SickDisk;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The latency of a stock producer while the disk of one of three nodes is slow or hangs, on Rowlock and on Apache Kafka. */
public final class SickDiskBenchmark {
    public static final String USAGE = """
            sick-disk         measures writes on Rowlock and Kafka while one of three disks is slow or hangs
              --seconds 40    how long each fault lasts
            """;

    private static final String TOPIC = "sick-disk";
    private static final int PARTITIONS = 12;
    private static final Duration SLOW = Duration.ofMillis(500);
    private static final Duration BETWEEN_RECORDS = Duration.ofMillis(10);
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    /** A write that takes longer counts as delayed. */
    private static final Duration NORMAL = Duration.ofMillis(250);

    private static final Map<String, String> MIN_ISR = Map.of("min.insync.replicas", "2");

    private record Trial(String title, Duration sync, Duration write) {}

    /** @param dueNanos since the start of the fault */
    private record Write(long dueNanos, long tookNanos, boolean failed) {}

    private SickDiskBenchmark() {}

    public static void run(String... arguments) {
        Duration length = Duration.ofSeconds(
                NumberOptions.parse(Map.of("--seconds", 40.0), arguments).integer("--seconds"));
        if (!SickDisk.isSupported()) {
            throw new UsageException("sick-disk needs Linux and cc");
        }
        System.out.println("| on one node, for " + length.toSeconds() + " s | broker | longest write | writes over "
                + NORMAL.toMillis() + " ms | the last of them began after | failed writes |");
        System.out.println("| --- | --- | --- | --- | --- | --- |");
        for (Trial trial : List.of(
                new Trial("syncs take 500 ms", SLOW, Duration.ZERO),
                new Trial("syncs and writes take 500 ms", SLOW, SLOW),
                new Trial("syncs hang", SickDisk.HANG, Duration.ZERO),
                new Trial("syncs and writes hang", SickDisk.HANG, SickDisk.HANG))) {
            onBothBrokers(target -> measure(target, trial, length));
        }
    }

    /** Passes a new cluster of each broker, which is not started yet. */
    static void onBothBrokers(Consumer<BenchTarget> trial) {
        RowlockCluster rowlock =
                RowlockCluster.direct(BenchTarget.freshHome("sick-disk-rowlock"), 3, BenchTarget.HEAP, id -> Map.of());
        try (BenchTarget target =
                new BenchTarget("Rowlock", rowlock.nodes(), Optional::empty, MIN_ISR, rowlock::close)) {
            trial.accept(target);
        }
        KafkaCluster kafka = KafkaCluster.in(BenchTarget.freshHome("sick-disk-kafka"), 3, BenchTarget.HEAP, Map.of());
        try (BenchTarget target = new BenchTarget("Kafka", kafka.nodes(), Optional::empty, MIN_ISR, kafka::close)) {
            trial.accept(target);
        }
    }

    private static void measure(BenchTarget target, Trial trial, Duration length) {

        SickDisk disk = new SickDisk(target.server());
        target.servers().forEach(ServerProcess::launch);
        target.servers().forEach(ServerProcess::awaitServing);
        target.createTopic(TOPIC, PARTITIONS);
        target.writeToEach(TOPIC, PARTITIONS);
        Queue<Write> writes = new ConcurrentLinkedQueue<>();
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", target.bootstrap()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            produce(producer, WARM_UP, new ConcurrentLinkedQueue<>());
            producer.flush();
            disk.delay(trial.sync(), trial.write());
            produce(producer, length, writes);
            disk.heal();
        }
        List<Write> delayed = writes.stream()
                .filter(write -> write.tookNanos() > NORMAL.toNanos())
                .toList();
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %.2f s | %.0f %% | %.1f s | %d |%n",
                trial.title(),
                target.name(),
                writes.stream().mapToLong(Write::tookNanos).max().orElse(0) / 1e9,
                100.0 * delayed.size() / writes.size(),
                delayed.stream().mapToLong(Write::dueNanos).max().orElse(0) / 1e9,
                writes.stream().filter(Write::failed).count());
    }

    /** Times each write from when it was due, so that a blocked producer hides nothing. */
    private static void produce(Producer<byte[], byte[]> producer, Duration length, Queue<Write> writes) {
        long begin = System.nanoTime();
        for (int i = 0; i < length.dividedBy(BETWEEN_RECORDS); i++) {
            long due = i * BETWEEN_RECORDS.toNanos();
            LockSupport.parkNanos(begin + due - System.nanoTime());
            var unused = producer.send(
                    new ProducerRecord<>(TOPIC, i % PARTITIONS, null, new byte[OpenLoop.RECORD_BYTES]),
                    (metadata, failure) ->
                            writes.add(new Write(due, System.nanoTime() - begin - due, failure != null)));
        }
    }
}
