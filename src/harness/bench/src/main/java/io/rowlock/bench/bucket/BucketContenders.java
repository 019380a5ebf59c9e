package io.rowlock.bench.bucket;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.Build;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.comparison.Contender;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.s3.MinioServer;
import io.rowlock.testkit.s3.S3Server;
import io.rowlock.testkit.s3.SeaweedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** For each build, a node with a bucket and one without, whose CPU time for the same writes is compared. */
public final class BucketContenders implements AutoCloseable {

    public static final List<String> MEASURES =
            List.of("CPU without, s per GB", "CPU with, s per GB", "CPU with, to that without");

    private static final int RECORDS = 300_000;
    private static final String TOPIC = "writes";

    private final Path home = BenchTarget.freshHome("release-bucket");
    private final List<Build> builds;
    private final List<BenchTarget> nodes = new ArrayList<>();
    private final S3Server server;

    /** @param confirmsCrc whether to use MinIO, which confirms a CRC32C, instead of SeaweedFS, which checks only an MD5 */
    public BucketContenders(List<Build> builds, boolean confirmsCrc) throws IOException {
        this.builds = builds;
        if (confirmsCrc) {
            Files.createDirectories(home.resolve("data").resolve(S3Server.BUCKET));
        }
        this.server = confirmsCrc ? MinioServer.start(home) : SeaweedServer.start(home);
    }

    /** Starts the nodes. */
    public List<Contender> contenders() {
        List<Contender> contenders = new ArrayList<>();
        for (Build build : builds) {
            Map<String, String> settings = new HashMap<>(server.nodeSettings());
            settings.put("rowlock.object-storage.url", server.url() + "/" + build.id());
            settings.put("rowlock.object-storage.backup-interval", "3s");
            BenchTarget without = start("release-without-bucket", build, Map.of());
            BenchTarget with = start("release-with-bucket", build, settings);
            BackupMetrics metrics = new BackupMetrics(List.of((RowlockProcess) with.server()));
            contenders.add(Contender.of(with, () -> {
                double alone = cpuSecondsPerGb(without, () -> {});
                double uploading = cpuSecondsPerGb(with, metrics::awaitBackup);
                return new double[] {alone, uploading, uploading / alone};
            }));
        }
        return contenders;
    }

    private BenchTarget start(String name, Build build, Map<String, String> settings) {
        BenchTarget node = BenchTarget.rowlock(name, build, settings);
        nodes.add(node);
        node.createTopic(TOPIC, 12);
        return node;
    }

    /** @param awaitUpload returns once the bucket, if there is one, has all records */
    private static double cpuSecondsPerGb(BenchTarget target, Runnable awaitUpload) {
        try (StockProducer producer = new StockProducer(target.bootstrap(), TOPIC)) {
            target.syncFileSystem();
            double before = cpuSeconds(target);
            producer.send(RECORDS, OpenLoop.RECORD_BYTES);
            awaitUpload.run();
            return (cpuSeconds(target) - before) / (RECORDS * (OpenLoop.RECORD_BYTES / 1e9));
        }
    }

    private static double cpuSeconds(BenchTarget target) {
        return target.brokerCpuSeconds() - target.jitCpuSeconds() + target.postgresCpuSeconds();
    }

    @Override
    public void close() {
        nodes.forEach(BenchTarget::close);
        server.close();
        ServerProcess.deleteTree(home);
    }
}
