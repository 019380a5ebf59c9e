package io.rowlock.testkit.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** The releases whose data today's build must open, oldest first, and the files that record them. Only the newest has recorded names. */
public enum Release {
    FIRST("d81aebf"),
    SECOND("80f7a89e"),
    THIRD("18d862f0"),
    FOURTH("960139fc"),
    FIFTH("5bdda9de");

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    /** The directory that holds the record of each release. */
    public static Path records() {
        return ProjectLayout.root().resolve("src/harness/release");
    }

    public static Release newest() {
        return values()[values().length - 1];
    }

    /** This release and the later ones. */
    public List<Release> andLater() {
        return Arrays.stream(values()).filter(each -> each.isAtLeast(this)).toList();
    }

    public boolean isAtLeast(Release other) {
        return compareTo(other) >= 0;
    }

    public String commit() {
        return commit;
    }

    /** A file that {@code src/harness/release/record} wrote. */
    public Path file(String name) {
        return records().resolve(commit).resolve(name);
    }

    /** The lines of such a file. Fails if it has none, because a check would then pass without checking. */
    public List<String> lines(String name) {
        try {
            List<String> lines = Files.readAllLines(file(name));
            if (lines.isEmpty()) {
                throw new IllegalStateException(file(name) + " is empty: restore it from git");
            }
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file(name), e);
        }
    }

    @Override
    public String toString() {
        return commit;
    }
}
