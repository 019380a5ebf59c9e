package io.rowlock.bench.release;

import io.rowlock.bench.broker.Build;
import io.rowlock.bench.bucket.BucketContenders;
import io.rowlock.bench.machine.WarmMemory;
import io.rowlock.bench.outbox.SqlContenders;
import io.rowlock.bench.startup.ArchiveStart;
import io.rowlock.testkit.project.Release;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** The command that compares this build with the previous release and with Apache Kafka. */
public final class ReleaseBenchmark {

    public static final String USAGE = """
            release [work]... compares this build with the previous release and with Kafka, in about 15 minutes.
                              The default is all of %s
              --minio         uses MinIO for the bucket, instead of SeaweedFS
              --no-previous   leaves out the previous release
              --profile       prints this build's CPU profiles for each kind of work
            """.formatted(Work.OF_RELEASE);

    /** Covers the heaps, and the page cache of a run. */
    private static final long WARM_MEBIBYTES = 5_120;

    private final Set<Work> selected;
    private final List<Build> builds;
    private final Turns turns;

    private ReleaseBenchmark(Set<Work> selected, List<Build> builds, boolean profiles) {
        this.selected = selected;
        this.builds = builds;
        this.turns = new Turns(new ReleaseTable(builds.size()), profiles);
    }

    public static void run(String... arguments) throws IOException {
        List<String> names = new ArrayList<>(List.of(arguments));
        boolean profiles = names.remove("--profile");
        boolean confirmsCrc = names.remove("--minio");
        boolean withPrevious = !names.remove("--no-previous");
        Set<Work> selected = Work.select(names, Work.OF_RELEASE);
        ReleaseBenchmark benchmark = new ReleaseBenchmark(
                selected,
                withPrevious ? List.of(Build.packaged(), Build.of(Release.newest())) : List.of(Build.packaged()),
                profiles);
        try (WarmMemory memory = WarmMemory.of(WARM_MEBIBYTES)) {
            BrokerWork.measure(selected, benchmark.builds, benchmark.turns);
            benchmark.measureBucket(confirmsCrc);
            benchmark.measureSql();
            benchmark.measureStart();
        } catch (SQLException e) {
            throw new IllegalStateException("A SQL statement failed", e);
        } finally {
            System.out.print(benchmark.turns.table());
        }
    }

    private void measureBucket(boolean confirmsCrc) throws IOException {
        if (selected.contains(Work.BUCKET)) {
            try (BucketContenders buckets = new BucketContenders(builds, confirmsCrc)) {
                String title = "1 KiB to 12 partitions, and a bucket";
                turns.compare(Work.BUCKET, title, BucketContenders.MEASURES, buckets.contenders(), 1, 3);
            }
        }
    }

    private void measureSql() throws IOException, SQLException {
        if (Collections.disjoint(selected, Set.of(Work.RELAY, Work.QUIET))) {
            return;
        }
        try (SqlContenders sql = new SqlContenders(builds, false)) {
            if (selected.contains(Work.RELAY)) {
                String title = "from a SQL commit to the consumer, at 1,000 records/s";
                turns.compare(Work.RELAY, title, SqlContenders.RELAY_MEASURES, sql.relays(), 3, 5);
            }
            if (selected.contains(Work.QUIET)) {
                String title = "from the service to the consumer, after a quiet minute";
                turns.compare(Work.QUIET, title, SqlContenders.QUIET_MEASURES, sql.quietServices(), 0, 2);
            }
        }
    }

    private void measureStart() {
        if (selected.contains(Work.START)) {
            try (ArchiveStart archives = new ArchiveStart(builds)) {
                turns.compare(Work.START, "the archive", ArchiveStart.MEASURES, archives.contenders(), 1, 3);
            }
        }
    }
}
