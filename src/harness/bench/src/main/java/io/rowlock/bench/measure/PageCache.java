package io.rowlock.bench.measure;

import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The kernel's copies of files in memory (Linux). */
public final class PageCache {
    private PageCache() {}

    /** Brings the segments in a directory to the disk and has the kernel forget them, by {@code posix_fadvise}, for which Java has no call. */
    public static void drop(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> file.toString().endsWith(".log")).forEach(PageCache::dropFile);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
    }

    private static void dropFile(Path file) {
        CommandResult.of(List.of("dd", "of=" + file, "oflag=nocache", "conv=notrunc,fdatasync", "count=0"), "")
                .expectSuccess();
    }
}
