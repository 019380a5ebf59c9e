package io.rowlock.bench.bucket;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.s3.SeaweedServer;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** Deletes and restores one large partition, on a node with the smallest heap that a bucket allows. */
public final class TopicRestoreBenchmark {
    public static final String USAGE = """
            topic-restore [--megabytes 1000] [--runs 3]  measures rowlock topic restore from a local S3 server
            """;

    private TopicRestoreBenchmark() {}

    public static void run(String... arguments) throws IOException {
        NumberOptions options = NumberOptions.parse(Map.of("--megabytes", 1_000.0, "--runs", 3.0), arguments);
        Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/topic-restore");
        ServerProcess.deleteTree(home);
        try (SeaweedServer bucket = SeaweedServer.start(home.resolve("seaweed"));
                RowlockProcess node =
                        RowlockProcess.in(home.resolve("node"), List.of("-Xmx256m"), bucket.nodeSettings())) {
            node.set("rowlock.object-storage.backup-interval", "30s");
            node.start();
            RowlockProcess command =
                    RowlockProcess.in(home.resolve("command"), List.of("-XX:TieredStopAtLevel=1"), Map.of());
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
                LargePartition topic = new LargePartition(admin, node.bootstrap(), "orders", (int)
                        Math.ceil(options.number("--megabytes") * 1e6 / OpenLoop.RECORD_BYTES));
                topic.fill(Map.of());
                new BackupMetrics(List.of(node)).awaitBackup();
                MarkdownTable table = new MarkdownTable("deletion, s", "restore, s", "reading it, MB/s");
                for (int run = 0; run < options.integer("--runs"); run++) {
                    table.row(
                            seconds(() -> Wait.result(
                                    admin.deleteTopics(List.of("orders")).all().toCompletionStage())),
                            seconds(() -> command.run(
                                            "topic",
                                            "restore",
                                            "orders",
                                            "--yes",
                                            "--bootstrap-server",
                                            node.bootstrap())
                                    .expectSuccess()),
                            Spread.number(topic.readMegabytesPerSecond()));
                }
                System.out.print(table);
            }
        }
        ServerProcess.deleteTree(home);
    }

    private static String seconds(Runnable work) {
        long begin = System.nanoTime();
        work.run();
        return Spread.number((System.nanoTime() - begin) / 1e9);
    }
}
