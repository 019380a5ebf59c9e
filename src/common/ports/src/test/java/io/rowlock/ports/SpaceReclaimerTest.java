package io.rowlock.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class SpaceReclaimerTest {

    private static final long LARGE = 3 * SpaceReclaimer.STEP_BYTES + 1;

    private final List<Runnable> waiting = new ArrayList<>();
    private final Disk disk = new RealDisk(true, new SpaceReclaimer(waiting::add));

    @TempDir
    Path root;

    private Path file(String name, long bytes) throws IOException {
        Path file = root.resolve(name);
        try (DiskFile out = disk.openOrCreate(file)) {
            out.write(bytes - 1, ByteBuffer.allocate(1));
        }
        return file;
    }

    @Test
    void theNameGoesAtOnceAndTheBlocksLater() throws IOException {
        Path segment = file("segment", LARGE);
        try (FileChannel observer = FileChannel.open(segment)) {
            disk.deleteUnused(segment);

            assertThat(segment).doesNotExist();
            assertThat(observer.size()).isEqualTo(LARGE);
            waiting.forEach(Runnable::run);
            assertThat(observer.size()).isEqualTo(SpaceReclaimer.STEP_BYTES);
        }
    }

    @Test
    void contentWithAnotherNameStaysWhole() throws IOException {
        Path copy = Files.createLink(root.resolve("copy"), file("linked", LARGE));
        Path target = file("target", LARGE);

        disk.deleteUnused(root.resolve("linked"));
        disk.deleteUnused(Files.createSymbolicLink(root.resolve("symbolic"), target));
        waiting.forEach(Runnable::run);

        assertThat(disk.list(root)).containsExactlyInAnyOrder("copy", "target");
        assertThat(copy).hasSize(LARGE);
        assertThat(target).hasSize(LARGE);
    }

    @Test
    void smallAndMissingFilesDoNotWait() throws IOException {
        disk.deleteUnused(file("index", 100));
        disk.deleteUnused(root.resolve("missing"));

        assertThat(root).isEmptyDirectory();
        assertThat(waiting).isEmpty();
    }

    @Test
    void filesBeyondTheLimitAreFreedAtOnce() throws IOException {
        for (int i = 0; i <= SpaceReclaimer.FILES_MAX; i++) {
            disk.deleteUnused(file("segment", LARGE));
        }
        assertThat(root).isEmptyDirectory();
        assertThat(waiting).hasSize(SpaceReclaimer.FILES_MAX);

        waiting.forEach(Runnable::run);
        waiting.clear();
        disk.deleteUnused(file("segment", LARGE));

        assertThat(waiting).hasSize(1);
        waiting.forEach(Runnable::run);
    }
}
