package io.rowlock.systemtest.release;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TestServers;
import io.rowlock.testkit.project.Release;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Today's node, not yet started, on a copy of the data directory that a release wrote. Its database is empty until it is loaded. */
final class RecordedNode implements AutoCloseable {
    private final Release release;
    private final PostgresServer postgres = PostgresServer.start(TestServers.freshHome("released-database"));
    private final RowlockProcess process =
            TestServers.node("released-data", postgres.access().nodeSettings());
    private final Path volumes = TestServers.freshHome("released-volumes");
    private @Nullable SampleLinks links;

    RecordedNode(Release release) {
        this.release = release;
        SampleData.BROKER_SETTINGS.forEach((name, value) -> process.set("rowlock.broker." + name, value));
    }

    RowlockProcess process() {
        return process;
    }

    RecordedNode withDirectory() throws IOException {
        unzip(release.file("node-data.zip"), process.dataDirectory());
        // Otherwise the machine that made the record would be the only one on which the page cache counts as intact.
        Files.writeString(process.dataDirectory().resolve("page-cache-id"), "before-a-reboot\n");
        if (release.isAtLeast(Release.THIRD)) {
            unzip(release.file("journal-data.zip"), volumes.resolve("journal"));
            process.set(SampleJournal.DIRECTORY, volumes.resolve("journal").toString());
            withBucket();
        }
        return this;
    }

    /** Gives the node a copy of the release's bucket, and starts the source of the links that the backup has. */
    RecordedNode withBucket() throws IOException {
        unzip(release.file("bucket-data.zip"), bucketDirectory());
        SampleBucket.nodeSettings(bucketDirectory()).forEach(process::set);
        unzip(release.file("link-source-data.zip"), volumes.resolve("link-source"));
        links = new SampleLinks(volumes.resolve("link-source"));
        return this;
    }

    Path bucketDirectory() {
        return volumes.resolve("bucket");
    }

    SampleBucket bucket() {
        return new SampleBucket(process, postgres.access());
    }

    SampleLinks links() {
        return Objects.requireNonNull(links, "the links' source has not started");
    }

    /** Loads the cluster's database and the application's, and gives the node the settings that the release ran with. */
    RecordedNode withDatabases() throws IOException {
        if (release.isAtLeast(Release.SECOND)) {
            SampleOutbox.createRolesAndDatabase(postgres.access());
            OutboxDatabase.run(
                    applicationDatabase().owner(), Files.readString(release.file("application-database.sql")));
            SampleState.nodeSettings().forEach(process::set);
            SampleState.outboxSettings(applicationDatabase()).forEach(process::set);
        }
        loadClusterDatabase(postgres.access(), release, "database.sql");
        return this;
    }

    /**
     * An upgrade keeps its PostgreSQL server, so the dump gets the identity of the one that loads it. The node would otherwise
     * detect a restore, and abort the sample's open transaction.
     */
    static void loadClusterDatabase(PostgresAccess database, Release release, String dump) throws IOException {
        OutboxDatabase.run(database, Files.readString(release.file(dump)));
        if (release.isAtLeast(Release.FOURTH)) {
            OutboxDatabase.run(database, """
                    UPDATE rowlock.roll_call
                    SET (origin, wal_timeline, started_at) = (SELECT origin, wal_timeline, started_at FROM rowlock.incarnation())
                    """);
        }
    }

    OutboxDatabase clusterDatabase() {
        return SampleOutbox.clusterDatabase(postgres.access());
    }

    OutboxDatabase applicationDatabase() {
        return SampleOutbox.applicationDatabase(postgres.access());
    }

    /** The warnings and errors in the node's log, except those that a busy machine or the sample's open transaction causes. */
    List<String> warnings() {
        return process.standardOutput()
                .lines()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
                .filter(line -> !line.contains("Groups are still loading") && !line.contains("[SlowDiskReporter]"))
                .filter(line -> !line.contains("its upload is under way, or waits for an open transaction"))
                .toList();
    }

    static void unzip(Path archive, Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive);
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.toList()) {
                Path target = directory.resolve(entry.toString().substring(1));
                if (Files.isDirectory(entry)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(entry, target);
                }
            }
        }
    }

    @Override
    public void close() {
        process.close();
        postgres.close();
        if (links != null) {
            links.close();
        }
        ServerProcess.deleteTree(volumes);
    }
}
