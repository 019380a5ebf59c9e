package io.rowlock.bench.latency;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.s3.SeaweedServer;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Runs one case on a new broker.
 *
 * @param seconds the measured time
 */
record LatencyTrial(LatencyCase each, int seconds) {
    /** Retention is checked several times in a run. */
    static final Map<String, String> BROKER_SETTINGS = Map.of("log.retention.check.interval.ms", "30000");

    private static final int WARM_UP_SECONDS = 30;
    private static final String TOPIC = "latency";

    LatencyRun onKafka() {
        try (BenchTarget target = BenchTarget.kafka(TOPIC, each.nodes(), BROKER_SETTINGS)) {
            return alone(target);
        }
    }

    LatencyRun onRowlock(Path jar) throws IOException {
        Map<String, String> settings = new HashMap<>(BenchTarget.asNodeSettings(BROKER_SETTINGS));
        Background background = each.background();
        if (background == null) {
            try (BenchTarget target = BenchTarget.rowlock(TOPIC, each.nodes(), jar, settings)) {
                return alone(target);
            }
        }
        settings.putAll(BenchTarget.asNodeSettings(background.brokerSettings()));
        if (background != Background.BACKUP) {
            return during(background, jar, settings);
        }
        // A bucket does not share the node's disk.
        Path memory = Files.createTempDirectory(Path.of("/dev/shm"), "bucket");
        try (SeaweedServer bucket = SeaweedServer.start(memory)) {
            Background.leaveIdleTimeTo(bucket.pid());
            settings.putAll(bucket.nodeSettings());
            settings.put("rowlock.object-storage.backup-interval", "30s");
            return during(background, jar, settings);
        } finally {
            ServerProcess.deleteTree(memory);
        }
    }

    private LatencyRun alone(BenchTarget target) {
        target.createTopic(TOPIC, each.partitions());
        prepare(target);
        LatencyRun run = measure(target);
        target.deleteTopicAndFiles(TOPIC);
        return run;
    }

    private LatencyRun during(Background background, Path jar, Map<String, String> settings) {
        try (BenchTarget target = BenchTarget.rowlock(TOPIC, background.nodes(), jar, settings);
                Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
            Wait.result(admin.createTopics(List.of(
                            topicOn(1, TOPIC, each.partitions()),
                            topicOn(background.nodes(), Background.OLD.topic(), 1)))
                    .all()
                    .toCompletionStage());
            background.prepare(target);
            prepare(target);
            AtomicBoolean measured = new AtomicBoolean();
            CompletableFuture<Void> work = CompletableFuture.runAsync(() -> {
                for (int step = 0; !measured.get(); step++) {
                    background.step(target, admin, step);
                }
            });
            try {
                return measure(target);
            } finally {
                measured.set(true);
                work.join();
            }
        }
    }

    private static NewTopic topicOn(int node, String name, int partitions) {
        return new NewTopic(
                name,
                IntStream.range(0, partitions)
                        .boxed()
                        .collect(Collectors.toMap(Function.identity(), partition -> List.of(node))));
    }

    private void prepare(BenchTarget target) {
        target.writeToEach(TOPIC, each.partitions());
        target.setTopicConfigs(TOPIC, each.topicConfigs());
        target.syncFileSystem();
    }

    private LatencyRun measure(BenchTarget target) {
        int rate = each.recordsPerSecond();
        return LatencyRun.of(OpenLoop.latencies(
                target.bootstrap(),
                TOPIC,
                rate,
                rate * WARM_UP_SECONDS,
                Math.multiplyExact(rate, WARM_UP_SECONDS + seconds),
                each.nodes() == 1 ? 0 : 1));
    }
}
