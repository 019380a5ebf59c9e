package io.rowlock.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class PrivateFilesTest {

    private final Disk disk = new RealDisk();

    @TempDir
    Path root;

    private int mode(String name) throws IOException {
        return (Integer) Files.getAttribute(root.resolve(name), "unix:mode") & 07777;
    }

    private void chmod(String name, int mode) throws IOException {
        Files.setAttribute(root.resolve(name), "unix:mode", mode);
    }

    private void openFile(String name) throws IOException {
        Path file = root.resolve(name);
        Files.setAttribute(Files.createDirectories(file.resolveSibling("")), "unix:mode", 0755);
        Files.createFile(file);
        chmod(name, 0644);
    }

    @Test
    void whateverTheDiskCreatesIsPrivate() throws IOException {
        disk.createDirectories(root.resolve("data"));
        disk.openOrCreate(root.resolve("segment")).close();
        disk.openForDirectWrites(root.resolve("journal")).close();
        disk.replace(root.resolve("checkpoint"), new byte[1]);
        Objects.requireNonNull(disk.tryLock(root.resolve("lock"))).close();

        assertThat(mode("data")).isEqualTo(0700);
        assertThat(new int[] {mode("segment"), mode("journal"), mode("checkpoint"), mode("lock")})
                .containsOnly(0600);
    }

    @Test
    void theGroupOfAVolumeGetsWhatTheUmaskAllows() throws IOException {
        chmod("", 02777);
        Files.createFile(root.resolve("usual"));

        disk.createDirectories(root.resolve("orders-0"));
        disk.openOrCreate(root.resolve("orders-0/segment")).close();

        assertThat(mode("orders-0/segment")).isEqualTo(mode("usual") & 0660);
    }

    @Test
    void closesOnlyItsOwnEntries() throws IOException {
        openFile("orders-0/segment");
        openFile("notes/todo");
        Files.createSymbolicLink(root.resolve("orders-0/link"), root.resolve("notes"));
        chmod("", 0755);

        disk.makePrivate(root, "orders-0"::equals);

        assertThat(new int[] {mode(""), mode("orders-0"), mode("orders-0/segment"), mode("notes"), mode("notes/todo")})
                .containsExactly(0711, 0700, 0600, 0755, 0644);
    }

    @Test
    void closingKeepsTheGroupOfAVolume() throws IOException {
        openFile("orders-0/segment");
        chmod("orders-0", 02775);
        chmod("", 02775);

        disk.makePrivate(root, name -> true);

        assertThat(new int[] {mode(""), mode("orders-0"), mode("orders-0/segment")})
                .containsExactly(02771, 02770, 0640);
    }

    @Test
    void aDirectoryOfAllUsersKeepsItsMode() throws IOException {
        chmod("", 01777);

        disk.makePrivate(root, name -> true);

        assertThat(mode("")).isEqualTo(01777);
    }
}
