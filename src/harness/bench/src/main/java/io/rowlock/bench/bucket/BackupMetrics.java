package io.rowlock.bench.bucket;

import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Reads the backup's metrics from running nodes. */
record BackupMetrics(List<RowlockProcess> nodes) {

    /** Returns once a restore would have everything that was written before the call. */
    void awaitBackup() {
        long begin = System.nanoTime();
        Wait.await("the backup is complete")
                .pollInterval(Duration.ofMillis(750))
                .until(() -> {
                    double waited = (System.nanoTime() - begin) / 1e9;
                    return sum(nodes.get(0), "rowlock_backup_age_seconds") < waited;
                });
    }

    /** The requests of all nodes to the bucket so far. */
    double requests() {
        return nodes.stream()
                .mapToDouble(node -> sum(node, "rowlock_bucket_requests_total"))
                .sum();
    }

    private static double sum(RowlockProcess node, String metric) {
        try (InputStream in = URI.create("http://127.0.0.1:" + node.httpPort() + "/q/metrics")
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(metric))
                    .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                    .reduce(Double::sum)
                    .orElseThrow(() -> new IllegalStateException("the node does not report " + metric));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the node's metrics", e);
        }
    }
}
