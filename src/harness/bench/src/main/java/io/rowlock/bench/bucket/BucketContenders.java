package io.rowlock.bench.bucket;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.Build;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.client.StockProducer;
import io.rowlock.bench.comparison.Contender;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.s3.SeaweedServer;
import java.io.IOException;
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
    private final List<BenchTarget> withoutBucket;
    private final List<BenchTarget> withBucket = new ArrayList<>();
    private final SeaweedServer server;

    /** @param withoutBucket a running node of each build */
    public BucketContenders(List<Build> builds, List<BenchTarget> withoutBucket) throws IOException {
        this.builds = builds;
        this.withoutBucket = withoutBucket;
        this.server = SeaweedServer.start(home);
    }

    /** Starts the nodes that have a bucket. */
    public List<Contender> contenders() {
        List<Contender> contenders = new ArrayList<>();
        for (Build build : builds) {
            Map<String, String> settings = new HashMap<>(server.nodeSettings());
            settings.put("rowlock.object-storage.url", server.url() + "/" + build.id());
            settings.put("rowlock.object-storage.backup-interval", "3s");
            BenchTarget without = withoutBucket.get(withBucket.size());
            BenchTarget with = BenchTarget.rowlock("release-bucket", build, settings);
            withBucket.add(with);
            with.createTopic(TOPIC, 12);
            without.createTopic(TOPIC, 12);
            BackupMetrics metrics = new BackupMetrics(List.of((RowlockProcess) with.server()));
            contenders.add(Contender.of(with, () -> {
                double alone = cpuSecondsPerGb(without, () -> {});
                double uploading = cpuSecondsPerGb(with, metrics::awaitBackup);
                return new double[] {alone, uploading, uploading / alone};
            }));
        }
        return contenders;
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
        withBucket.forEach(BenchTarget::close);
        server.close();
        ServerProcess.deleteTree(home);
    }
}
