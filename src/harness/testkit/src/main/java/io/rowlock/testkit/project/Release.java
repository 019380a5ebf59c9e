package io.rowlock.testkit.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The release that today's build must stay compatible with, and the files that record it. */
public final class Release {
    public static final String COMMIT = "d81aebf";

    private Release() {}

    /** A file that {@code src/harness/release/record} wrote. */
    public static Path file(String name) {
        return ProjectLayout.root()
                .resolve("src/harness/release")
                .resolve(COMMIT)
                .resolve(name);
    }

    /** The lines of such a file. */
    public static List<String> lines(String name) {
        try {
            return Files.readAllLines(file(name));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file(name), e);
        }
    }
}
