package io.rowlock.bench.machine;

import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file system on a loop device whose writes the kernel limits, as a cloud does with a volume. The limit covers the kernel's own
 * write-back, and applies to no other device. It needs root, and the blkio controller of cgroup v1.
 */
public final class LimitedVolume implements AutoCloseable {
    private static final Path LIMITS = Path.of("/sys/fs/cgroup/blkio/blkio.throttle.write_bps_device");

    private final Path directory;
    private final Path image;
    private final String deviceNumber;

    /** Mounts an empty volume on {@code directory}, and stores it in a file beside that. */
    public LimitedVolume(Path directory, int gigabytes, int megabytesPerSecond) throws IOException {
        if (!Files.isWritable(LIMITS)) {
            throw new IOException("Cannot write " + LIMITS + ". Run as root, on a machine with cgroup v1");
        }
        this.directory = Files.createDirectories(directory);
        this.image = Path.of(directory + ".img");
        run("fallocate", "--length", gigabytes + "GB", image.toString());
        run(
                "mkfs.ext4",
                "-q",
                "-F",
                "-E",
                "nodiscard,lazy_itable_init=0,lazy_journal_init=0",
                "-T",
                "largefile",
                image.toString());
        run("mount", "-o", "loop", image.toString(), directory.toString());
        run("losetup", "--direct-io=on", run("findmnt", "-n", "-o", "SOURCE", directory.toString()));
        this.deviceNumber = run("mountpoint", "-d", directory.toString());
        Files.writeString(LIMITS, deviceNumber + " " + megabytesPerSecond * 1_000_000L);
    }

    private static String run(String... command) {
        return CommandResult.of(List.of(command), "").expectSuccess().out().strip();
    }

    /** The kernel removes the loop device with its mount. */
    @Override
    public void close() throws IOException {
        Files.writeString(LIMITS, deviceNumber + " 0");
        run("umount", directory.toString());
        Files.delete(image);
    }
}
