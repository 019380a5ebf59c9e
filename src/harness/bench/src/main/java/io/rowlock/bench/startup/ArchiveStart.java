package io.rowlock.bench.startup;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.Build;
import io.rowlock.bench.broker.InstalledNode;
import io.rowlock.bench.comparison.Contender;
import io.rowlock.systemtest.process.PostgresServer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** For each build, an empty node that its archive's launcher starts, and a PostgreSQL that is already running. */
public final class ArchiveStart implements AutoCloseable {

    public static final List<String> MEASURES =
            List.of("from the launch to the first Metadata response, s", "`rowlock topic list`, s");

    private final List<Build> builds;
    private final Deque<Runnable> closers = new ArrayDeque<>();

    public ArchiveStart(List<Build> builds) {
        this.builds = builds;
    }

    /** The first run of each creates the schema, and the launcher's class-data archives. */
    public List<Contender> contenders() {
        return builds.stream().map(this::install).toList();
    }

    private Contender install(Build build) {
        Path home = BenchTarget.freshHome("release-start-" + build.id());
        PostgresServer postgres = PostgresServer.start(home.resolve("postgres"));
        closers.push(postgres::close);
        InstalledNode node = InstalledNode.archive(home.resolve("node"), build, postgres.access());
        closers.push(node::close);
        return new Contender(List.of(), () -> {
            StartBenchmark.StartMeasurement measured = StartBenchmark.measureOnce(node);
            return new double[] {measured.startSeconds(), measured.commandMillis() / 1_000};
        });
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
