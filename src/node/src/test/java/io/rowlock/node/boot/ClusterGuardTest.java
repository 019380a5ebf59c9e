package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rowlock.broker.cluster.store.TimelinePosition;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.ports.RealDisk;
import io.rowlock.store.jdbc.DatabaseContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterGuardTest {

    private static final TimelinePosition MEMBER = new TimelinePosition("ours", new UUID(1, 1), 7, new UUID(2, 2));
    private static final DatabaseContents EMPTY = database(null, 0);

    @TempDir
    Path directory;

    private static DatabaseContents database(@Nullable String clusterId, int topics) {
        return new DatabaseContents(clusterId, topics, List.of(), false);
    }

    private ClusterGuard guard(@Nullable TimelinePosition seen) throws IOException {
        return ClusterGuard.of(new RealDisk(), directory, 1, seen);
    }

    private static void assertRejected(ThrowingCallable start, String... parts) {
        assertThatExceptionOfType(StartupException.class)
                .isThrownBy(start)
                .withMessageContainingAll(parts)
                .withMessageNotContaining("delete")
                .matches(failure -> failure.exitCode() == ExitCode.DATABASE);
    }

    @Test
    void aNewDirectoryInitializesOrJoinsAnyDatabase() throws IOException {
        Files.createDirectory(directory.resolve("backup-1"));
        Files.createFile(directory.resolve("notes-2"));
        ClusterGuard guard = guard(null);
        assertThatCode(() -> {
                    guard.checkEmbedded();
                    guard.check(EMPTY);
                    guard.check(database("other", 3));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void aMemberAcceptsOnlyItsOwnCluster() throws IOException {
        ClusterGuard guard = guard(MEMBER);
        assertThatCode(() -> guard.check(database("ours", 0))).doesNotThrowAnyException();
        assertRejected(() -> guard.check(EMPTY), "cluster ours", "is empty", "jdbc.url", "backup", "rebuild");
        assertRejected(() -> guard.check(database("fresh", 0)), "cluster ours", "cluster fresh", "backup", "rebuild");
        assertRejected(() -> guard.check(database("other", 3)), "cluster ours", "another cluster, other", "jdbc.url");
    }

    @Test
    void aMemberDoesNotCreateAnEmbeddedDatabase() throws IOException {
        ClusterGuard guard = guard(MEMBER);
        assertRejected(guard::checkEmbedded, "no embedded PostgreSQL", "jdbc.url", "backup", "rebuild");
        assertThat(directory).isEmptyDirectory();
        Path global = Files.createDirectories(directory.resolve("postgresql/data/global"));
        assertRejected(guard::checkEmbedded, "no embedded PostgreSQL");
        Files.createFile(global.resolve("pg_control"));
        assertThatCode(guard::checkEmbedded).doesNotThrowAnyException();
    }

    @Test
    void partitionsMakeADirectoryAMemberThoughItNamesNoCluster() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("orders-0")).resolve("partition.metadata"));
        ClusterGuard guard = guard(null);
        assertRejected(guard::checkEmbedded, "holds partitions");
        assertRejected(() -> guard.check(EMPTY), "holds partitions", "is empty");
        assertRejected(() -> guard.check(database("fresh", 0)), "holds partitions", "has no topics");
        assertThatCode(() -> guard.check(database("ours", 3))).doesNotThrowAnyException();
    }

    @Test
    void theOwnerFileNamesTheClusterIfNoVersionIsRecorded() throws IOException {
        new DirectoryOwner("ours", 1, new UUID(3, 3)).store(new RealDisk(), directory);
        ClusterGuard guard = guard(null);
        assertRejected(() -> guard.check(EMPTY), "cluster ours", "is empty");
    }

    @Test
    void noNodeStartsDuringARebuild() throws IOException {
        DatabaseContents rebuilding = new DatabaseContents("fresh", 0, List.of(), true);
        for (ClusterGuard guard : List.of(guard(null), guard(MEMBER))) {
            assertRejected(() -> guard.check(rebuilding), "rebuild of the database is incomplete");
            DatabaseContents restored = new DatabaseContents("ours", 3, List.of(), true);
            assertThatCode(() -> guard.check(restored)).doesNotThrowAnyException();
        }
    }
}
