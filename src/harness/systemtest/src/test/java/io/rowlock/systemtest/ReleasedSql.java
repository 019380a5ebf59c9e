package io.rowlock.systemtest;

import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The install scripts of the releases up to 1.1.0. Each consists of the first parts of the next one. */
public final class ReleasedSql {
    private static final List<String> PARTS = List.of("""
        schema outbox-1 position-rules-1 position-1 outbox-2 position-rules-2 outbox-3 outbox-4 position-2 schedule-1 sink-1 table-1
        position-3 columns-1 outbox-5 schedule-2 sink-2 table-2 table-3 inbox-1 inbox-2 position-4 position-5 table-4""".split("\\s"));

    private ReleasedSql() {}

    /** @param last {@code position-1} for release 0.0.2, {@code table-1} for 1.0.0, and {@code table-4} for 1.1.0 */
    public static String upTo(String last) {
        return PARTS.subList(0, PARTS.indexOf(last) + 1).stream()
                .map(ReleasedSql::part)
                .collect(Collectors.joining("\n"));
    }

    private static String part(String name) {
        Path ofMigrations =
                ProjectLayout.root().resolve("src/database/store/src/main/resources/db/part/" + name + ".sql");
        Path own =
                ProjectLayout.root().resolve("src/harness/systemtest/src/test/resources/released-sql/" + name + ".sql");
        try {
            return Files.readString(Files.exists(own) ? own : ofMigrations);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
