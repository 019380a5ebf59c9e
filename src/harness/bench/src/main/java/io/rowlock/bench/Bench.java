package io.rowlock.bench;

import io.rowlock.bench.bucket.BucketBenchmark;
import io.rowlock.bench.bucket.TopicRestoreBenchmark;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.cluster.ClusterBenchmark;
import io.rowlock.bench.comparison.ComparisonOptions;
import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.bench.comparison.Tuning;
import io.rowlock.bench.failover.DamageBenchmark;
import io.rowlock.bench.failover.FailoverBenchmark;
import io.rowlock.bench.failover.SickDiskBenchmark;
import io.rowlock.bench.interfaces.InterfacesBenchmark;
import io.rowlock.bench.latency.LatencyBenchmark;
import io.rowlock.bench.latency.VolumeBenchmark;
import io.rowlock.bench.link.LinkBenchmark;
import io.rowlock.bench.outbox.InboxBenchmark;
import io.rowlock.bench.outbox.OutboxBenchmark;
import io.rowlock.bench.outbox.ScheduleBenchmark;
import io.rowlock.bench.outbox.TableBenchmark;
import io.rowlock.bench.queue.QueueBenchmark;
import io.rowlock.bench.release.ExactlyOnceBenchmark;
import io.rowlock.bench.release.ReleaseBenchmark;
import io.rowlock.bench.report.ResultsPage;
import io.rowlock.bench.retained.TerabytesBenchmark;
import io.rowlock.bench.scale.ApplyBenchmark;
import io.rowlock.bench.scale.PartitionScaleBenchmark;
import io.rowlock.bench.schema.ValidationBenchmark;
import io.rowlock.bench.security.SecurityBenchmark;
import io.rowlock.bench.service.ConsumersBenchmark;
import io.rowlock.bench.service.DistanceBenchmark;
import io.rowlock.bench.service.ServiceBenchmark;
import io.rowlock.bench.service.SnapshotBenchmark;
import io.rowlock.bench.startup.StartBenchmark;
import io.rowlock.bench.transaction.TransactionBenchmark;
import java.io.IOException;
import java.util.Arrays;

/**
 * The command line of the benchmarks. The first argument selects a benchmark. Without one, the side-by-side comparison
 * runs.
 */
public final class Bench {
    private Bench() {}

    public static void main(String... arguments) throws IOException {
        String what = arguments.length == 0 ? "" : arguments[0];
        String[] rest = Arrays.copyOfRange(arguments, Math.min(1, arguments.length), arguments.length);
        try {
            if (!what.startsWith("--") && rest.length > 0 && rest[rest.length - 1].equals("--docs")) {
                ResultsPage.writeTable(what, () -> main(Arrays.copyOf(arguments, rest.length)));
                return;
            }
            switch (what) {
                case "apply" -> ApplyBenchmark.run(rest);
                case "topic-restore" -> TopicRestoreBenchmark.run(rest);
                case "bucket" -> BucketBenchmark.run(rest);
                case "cluster" -> ClusterBenchmark.run(rest);
                case "exactly-once" -> ExactlyOnceBenchmark.run(rest);
                case "interfaces" -> InterfacesBenchmark.run();
                case "failover" -> FailoverBenchmark.run(rest);
                case "latency" -> LatencyBenchmark.run(rest);
                case "volume" -> VolumeBenchmark.run(rest);
                case "link" -> LinkBenchmark.run(rest);
                case "outbox" -> OutboxBenchmark.run(rest);
                case "partitions" -> PartitionScaleBenchmark.run(rest);
                case "queues" -> QueueBenchmark.run(rest);
                case "release" -> ReleaseBenchmark.run(rest);
                case "schedule" -> ScheduleBenchmark.run(rest);
                case "security" -> SecurityBenchmark.run();
                case "sick-disk" -> SickDiskBenchmark.run(rest);
                case "damage" -> DamageBenchmark.run();
                case "terabytes" -> TerabytesBenchmark.run();
                case "services" -> ServiceBenchmark.run(rest);
                case "distance" -> DistanceBenchmark.run(rest);
                case "snapshot" -> SnapshotBenchmark.run();
                case "start" -> StartBenchmark.run(rest);
                case "consumers" -> ConsumersBenchmark.run();
                case "inbox" -> InboxBenchmark.run(rest);
                case "table" -> TableBenchmark.run(rest);
                case "transactions" -> TransactionBenchmark.run(rest);
                case "tune" -> Tuning.run(rest);
                case "validation" -> ValidationBenchmark.run(rest);
                case "--help" -> System.out.print(usage());
                default -> SideBySide.run(arguments);
            }
        } catch (UsageException e) {
            System.err.println(e.getMessage() + "\n\n" + usage());
            System.exit(2);
        }
    }

    private static String usage() {
        return String.join(
                "\n",
                ComparisonOptions.USAGE,
                LatencyBenchmark.USAGE,
                VolumeBenchmark.USAGE,
                ReleaseBenchmark.USAGE,
                ExactlyOnceBenchmark.USAGE,
                InterfacesBenchmark.USAGE,
                Tuning.USAGE,
                FailoverBenchmark.USAGE,
                ClusterBenchmark.USAGE,
                PartitionScaleBenchmark.USAGE,
                ApplyBenchmark.USAGE,
                BucketBenchmark.USAGE,
                TopicRestoreBenchmark.USAGE,
                LinkBenchmark.USAGE,
                OutboxBenchmark.USAGE,
                QueueBenchmark.USAGE,
                ScheduleBenchmark.USAGE,
                SecurityBenchmark.USAGE,
                SickDiskBenchmark.USAGE,
                DamageBenchmark.USAGE,
                TerabytesBenchmark.USAGE,
                ServiceBenchmark.USAGE,
                DistanceBenchmark.USAGE,
                SnapshotBenchmark.USAGE,
                StartBenchmark.USAGE,
                InboxBenchmark.USAGE,
                ConsumersBenchmark.USAGE,
                TableBenchmark.USAGE,
                TransactionBenchmark.USAGE,
                ValidationBenchmark.USAGE);
    }
}
