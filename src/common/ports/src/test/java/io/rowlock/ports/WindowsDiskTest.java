package io.rowlock.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@link RealDisk} on a simulated Windows file system: no POSIX attributes, and directories cannot be opened. */
class WindowsDiskTest {

    private final FileSystem windows = Jimfs.newFileSystem(
            Configuration.windows().toBuilder().setMaxSize(1 << 20).build());
    private final Path root = windows.getPath("C:\\work");
    private final Disk disk = new RealDisk();

    @AfterEach
    void close() throws IOException {
        windows.close();
    }

    @Test
    void replacesFilesAlthoughDirectoriesCannotBeSynced() throws IOException {
        assertThatThrownBy(() -> FileChannel.open(root).close()).isInstanceOf(IOException.class);
        disk.replace(root.resolve("file"), new byte[] {1});
        disk.replace(root.resolve("file"), new byte[] {2});
        assertThat(disk.readAll(root.resolve("file"))).containsExactly(2);
        assertThatThrownBy(() -> disk.syncDirectory(root.resolve("missing"))).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void recognizesAFullDiskByItsFreeSpace() throws IOException {
        try (DiskFile file = disk.openOrCreate(root.resolve("file"))) {
            assertThatThrownBy(() -> file.write(0, ByteBuffer.allocate(2 << 20)))
                    .isInstanceOf(DiskFullException.class);
        }
        IOException other = new IOException("Datenfehler (CRC-Prüfung)");
        assertThat(new DiskErrors().classifyWrite(other, root.resolve("file"), 100))
                .isSameAs(other);
    }

    @Test
    void retriesWhileAnotherProgramHasTheFileOpen() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        SharingViolations.retry(() -> {
            if (attempts.incrementAndGet() < 3) {
                throw new AccessDeniedException("file");
            }
        });
        assertThat(attempts).hasValue(3);
        assertThatThrownBy(() -> SharingViolations.retry(() -> {
                    attempts.incrementAndGet();
                    throw new NoSuchFileException("file");
                }))
                .isInstanceOf(NoSuchFileException.class);
        assertThat(attempts).hasValue(4);
    }

    @Test
    void movesADirectoryWithOpenFiles() throws IOException {
        Path from = Files.createDirectory(root.resolve("orders-0"));
        Files.writeString(from.resolve("0.log"), "records");
        AtomicInteger attempts = new AtomicInteger();
        SharingViolations.move(from, root.resolve("deleted"), (source, target) -> {
            if (Files.isDirectory(source)) {
                attempts.incrementAndGet();
                throw new AccessDeniedException(source.toString());
            }
            Files.move(source, target);
        });
        assertThat(attempts).hasValue(SharingViolations.ATTEMPTS);
        assertThat(from).doesNotExist();
        assertThat(root.resolve("deleted/0.log")).hasContent("records");
    }
}
