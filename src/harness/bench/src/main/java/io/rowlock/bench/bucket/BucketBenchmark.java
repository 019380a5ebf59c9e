package io.rowlock.bench.bucket;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockCluster;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.s3.SeaweedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;

/** Compares nodes with and without a bucket on a local S3 server. */
public final class BucketBenchmark {

    public static final String USAGE = """
            bucket [--megabytes 2000] [--partitions 1000]  measures the cost of uploads, reads of evicted records, and a new replica
            """;

    private static final int BACKUPS_PER_DAY = 24 * 60 / 5;
    private static final int IDLE_BACKUPS = 3;
    private static final long SEGMENT_BYTES_MIN = 1 << 20;

    private final MarkdownTable table = new MarkdownTable("measure", "with a bucket", "without", "ratio");
    private final Path home;
    private final Map<String, String> settings;
    private final int records;

    private BucketBenchmark(Path home, SeaweedServer bucket, double megabytes) {
        this.home = home;
        this.records = (int) Math.ceil(megabytes * 1e6 / OpenLoop.RECORD_BYTES);
        this.settings = new HashMap<>(bucket.nodeSettings());
        settings.put("rowlock.object-storage.backup-interval", "3s");
        settings.put("rowlock.broker.log.initial.task.delay.ms", "0");
        settings.put("rowlock.broker.log.retention.check.interval.ms", "1000");
    }

    public static void run(String... arguments) throws IOException {
        NumberOptions options = NumberOptions.parse(Map.of("--megabytes", 2_000.0, "--partitions", 1_000.0), arguments);
        Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/bucket");
        ServerProcess.deleteTree(home);
        try (SeaweedServer bucket = SeaweedServer.start(home.resolve("seaweed"))) {
            BucketBenchmark benchmark = new BucketBenchmark(home, bucket, options.number("--megabytes"));
            benchmark.measureOneNode(options.integer("--partitions"));
            benchmark.measureTiering();
            System.out.print(benchmark.table);
        }
        ServerProcess.deleteTree(home);
    }

    private void measureOneNode(int partitions) {
        try (BenchTarget target = start()) {
            BackupMetrics metrics = new BackupMetrics(List.of((RowlockProcess) target.server()));
            countRequests(target, metrics, partitions);
        }
        ServerProcess.deleteTree(home.resolve("with"));
    }

    private BenchTarget start() {
        RowlockProcess node = RowlockProcess.in(home.resolve("with"), BenchTarget.HEAP, settings);
        node.start();
        return new BenchTarget("Rowlock", List.of(node), node::postmaster, Map.of(), node::close);
    }

    private void countRequests(BenchTarget target, BackupMetrics metrics, int partitions) {
        target.createTopic("wide", partitions);
        metrics.awaitBackup();
        double before = metrics.requests();
        target.writeToEach("wide", partitions);
        metrics.awaitBackup();
        double written = metrics.requests();
        IntStream.range(0, IDLE_BACKUPS).forEach(each -> metrics.awaitBackup());
        double idle = (metrics.requests() - written) / IDLE_BACKUPS;
        String label = "requests per day, " + partitions;
        table.row(label + " active partitions", Spread.number((written - before) * BACKUPS_PER_DAY), "", "");
        table.row(label + " idle partitions", Spread.number(idle * BACKUPS_PER_DAY), "", "");
    }

    /** The tiered partition keeps at most 1 % of its records on disk. The other one is not uploaded. */
    private void measureTiering() {
        long segmentBytes = Math.max(SEGMENT_BYTES_MIN, (long) records * OpenLoop.RECORD_BYTES / 1_000);
        try (RowlockCluster cluster =
                RowlockCluster.direct(home.resolve("cluster"), 2, BenchTarget.HEAP, id -> settings)) {
            cluster.start();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                LargePartition warmUp =
                        new LargePartition(admin, cluster.bootstrap(), "warm-up", Math.max(1, records / 20));
                warmUp.fill(Map.of("remote.log.copy.disable", "true"));
                LargePartition tiered = new LargePartition(admin, cluster.bootstrap(), "tiered", records);
                tiered.fill(Map.of(
                        "remote.storage.enable",
                        "true",
                        "segment.bytes",
                        Long.toString(segmentBytes),
                        "local.retention.bytes",
                        Long.toString(9 * segmentBytes)));
                tiered.awaitEviction(10 * segmentBytes);
                LargePartition local = new LargePartition(admin, cluster.bootstrap(), "local", records);
                local.fill(Map.of("remote.log.copy.disable", "true"));
                warmUp.addReplica();
                warmUp.readMegabytesPerSecond();

                compare("reading old records, MB/s", tiered.readMegabytesPerSecond(), local.readMegabytesPerSecond());
                long megabytes = Math.round(records * (OpenLoop.RECORD_BYTES / 1e6));
                compare(
                        "new replica of " + megabytes + " MB joins the ISR, s",
                        tiered.addReplica(),
                        local.addReplica());
            }
        }
    }

    private void compare(String measure, double with, double without) {
        table.row(measure, Spread.number(with), Spread.number(without), Spread.number(with / without));
    }
}
