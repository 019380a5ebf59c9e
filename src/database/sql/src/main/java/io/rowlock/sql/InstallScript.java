package io.rowlock.sql;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The idempotent script that installs Rowlock's functions in an application's database. It consists of versioned parts. A released
 * part is never edited, because it has also run as a migration: add a part instead.
 */
public final class InstallScript {
    private static final List<String> PARTS = List.of(
            "schema",
            "outbox-1",
            "position-rules-1",
            "position-1",
            "outbox-2",
            "position-rules-2",
            "outbox-3",
            "outbox-4",
            "position-2",
            "schedule-1",
            "sink-1",
            "table-1",
            "position-3",
            "columns-1",
            "outbox-5",
            "schedule-2",
            "sink-2",
            "table-2",
            "table-3",
            "inbox-1",
            "inbox-2",
            "position-4",
            "position-5",
            "table-4");

    /** Replacing a view waits for each open transaction that has used it, such as that of pg_dump. A later part that changes one does so once. */
    private static final Pattern VIEW = Pattern.compile("(?ms)^CREATE OR REPLACE VIEW (\\S+) AS(.*?;)$");

    private static final String VIEW_IF_MISSING =
            "DO \\$\\$ BEGIN IF pg_catalog.to_regclass('$1') IS NULL THEN\nCREATE VIEW $1 AS$2\nEND IF; END \\$\\$;";

    /** An arbitrary key. Concurrent CREATE statements would fail despite IF NOT EXISTS. */
    private static final long ADVISORY_LOCK = 0x726f776c6f636b26L;

    private InstallScript() {}

    /** The whole script. It has no transaction control and no commands of psql, so a migration tool can run it. */
    public static String text() {
        return PARTS.stream()
                .map(name -> VIEW.matcher(part(name)).replaceAll(VIEW_IF_MISSING))
                .collect(Collectors.joining("\n"));
    }

    /** One part, such as {@code outbox-1}. */
    public static String part(String name) {
        try (InputStream in = InstallScript.class.getResourceAsStream(name + ".sql")) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs the script atomically. Without auto-commit it joins the connection's transaction, which the caller commits.
     * No statement waits longer than 5 s for a table. */
    public static void install(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            // The statements of one call form one transaction.
            statement.execute(
                    "SELECT pg_advisory_xact_lock(" + ADVISORY_LOCK + "); SET LOCAL lock_timeout = '5s';\n" + text());
        }
    }
}
