package io.rowlock.systemtest.process;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Directories that are costly to create, and that all test JVMs of a checkout share. The first JVM creates one while the others wait. */
public final class BuildCache {
    /** Fills an empty directory. */
    @FunctionalInterface
    public interface Creator {
        /** If this fails, the next caller starts over. */
        void fill(Path directory) throws IOException;
    }

    private BuildCache() {}

    /**
     * The directory of that name, filled.
     *
     * @param version identifies the inputs; the directory is created again when it changes
     */
    public static synchronized Path get(String name, String version, Creator creator) {
        Path root = ProjectLayout.root().resolve("src/harness/systemtest/target/cache");
        Path directory = root.resolve(name);
        Path stamp = root.resolve(name + ".version");
        try {
            Files.createDirectories(root);
            try (FileChannel file = FileChannel.open(
                            root.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.lock()) {
                if (!Files.exists(stamp) || !Files.readString(stamp).equals(version)) {
                    Files.deleteIfExists(stamp);
                    ServerProcess.deleteTree(directory);
                    creator.fill(Files.createDirectories(directory));
                    Files.writeString(stamp, version);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + directory, e);
        }
        return directory;
    }

    /** A version that changes when the build writes the file again. */
    static String versionOf(Path file) {
        try {
            return file + " " + Files.getLastModifiedTime(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
