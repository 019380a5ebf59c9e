package io.rowlock.bench.measure;

import io.rowlock.systemtest.process.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Drops files from the page cache (Linux). */
public final class PageCache {
    private PageCache() {}

    /**
     * Syncs the segments in a directory and drops them from the cache. Uses {@code dd}, because Java lacks
     * {@code posix_fadvise}.
     */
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
