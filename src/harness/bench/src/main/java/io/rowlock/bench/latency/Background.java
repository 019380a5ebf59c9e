package io.rowlock.bench.latency;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.bench.measure.PageCache;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/**
 * The work that a node repeats beside a measured load, on a partition with 1 GB of old records. Processes that would have their own
 * machines get only idle CPU time.
 */
enum Background {
    /** Overwrites a few keys in each segment, so that each pass rewrites the whole log. */
    COMPACTION("a compaction", Map.of("log.cleaner.backoff.ms", "100")) {
        @Override
        void prepare(BenchTarget target) {
            target.setTopicConfigs(
                    OLD.topic(), Map.of("min.cleanable.dirty.ratio", "0", "file.delete.delay.ms", "1000"));
            super.prepare(target);
            target.setTopicConfigs(OLD.topic(), Map.of("cleanup.policy", "compact", "segment.ms", "1000"));
        }

        @Override
        void step(BenchTarget target, Admin admin, int number) {
            try (StockProducer producer = new StockProducer(target.bootstrap(), OLD.topic())) {
                producer.sendKeys(number, OLD_RECORDS, OLD_RECORDS / 20, OpenLoop.RECORD_BYTES);
            }
            SideBySide.sleep(5_000);
        }
    },
    /** The node uploads the measured records themselves. */
    BACKUP("backups", Map.of()) {
        @Override
        void prepare(BenchTarget target) {}

        @Override
        void step(BenchTarget target, Admin admin, int number) {
            SideBySide.sleep(1_000);
        }
    },
    REPLAY("a replay", Map.of()) {
        @Override
        void step(BenchTarget target, Admin admin, int number) {
            dropCache(target);
            String server = target.bootstrap();
            run("chrt", "--idle", "0", "kcat", "-b", server, "-t", OLD.topic(), "-C", "-e", "-q", "-f", "");
        }
    },
    SCRUB("a scrub", Map.of("log.scrub.interval.ms", "1000")) {
        @Override
        void step(BenchTarget target, Admin admin, int number) {
            dropCache(target);
            SideBySide.sleep(20_000);
        }
    },
    /** Node 1, which has the measured load, copies the partition from node 2 at the balancer's rate, and deletes it again. */
    NEW_REPLICA("a new replica's copy", Map.of("balancer.enable", "false")) {
        @Override
        int nodes() {
            return 2;
        }

        @Override
        void prepare(BenchTarget target) {
            super.prepare(target);
            leaveIdleTimeTo(target.servers().get(1).pid());
        }

        @Override
        void step(BenchTarget target, Admin admin, int number) {
            move(admin, List.of(2, 1));
            move(admin, List.of(2));
        }
    };

    static final TopicPartition OLD = new TopicPartition("old", 0);

    private static final int OLD_RECORDS = 1_000_000;

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    private final Map<String, String> brokerSettings;

    Background(String title, Map<String, String> brokerSettings) {
        this.title = title;
        this.brokerSettings = brokerSettings;
    }

    String title() {
        return title;
    }

    Map<String, String> brokerSettings() {
        return brokerSettings;
    }

    /** The last node has the old partition. */
    int nodes() {
        return 1;
    }

    /** Fills the old partition. */
    void prepare(BenchTarget target) {
        try (StockProducer producer = new StockProducer(target.bootstrap(), OLD.topic())) {
            producer.sendKeys(0, OLD_RECORDS, 1, OpenLoop.RECORD_BYTES);
        }
    }

    /** Does the work once, or keeps it going for some time. */
    abstract void step(BenchTarget target, Admin admin, int number);

    static void leaveIdleTimeTo(long pid) {
        run("chrt", "--idle", "--all-tasks", "--pid", "0", Long.toString(pid));
    }

    private static void run(String... command) {
        CommandResult.of(List.of(command), "").expectSuccess();
    }

    private static void dropCache(BenchTarget target) {
        PageCache.drop(target.server().partitionDirectory(OLD.topic(), OLD.partition()));
    }

    private static void move(Admin admin, List<Integer> replicas) {
        Wait.result(admin.alterPartitionReassignments(Map.of(OLD, Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .toCompletionStage());
        Wait.await("the partition has moved to " + replicas)
                .pollInterval(Duration.ofMillis(500))
                .until(() ->
                        admin.listPartitionReassignments().reassignments().get().isEmpty());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
