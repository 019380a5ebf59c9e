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
 * The idempotent script that installs Rowlock's functions in an application's database. The files in {@code functions} have the one current
 * definition of each function, and are edited in place. A released file in {@code tables} is never edited: add one instead.
 *
 * <p>The files in {@code comments} describe the views, and are edited in place too. The views' reference is generated from them. Unlike
 * replacing a view, commenting on it neither waits for its readers nor blocks them.
 */
public final class InstallScript {
    /** Grows with each change of the script, so that an earlier release never replaces later functions. */
    public static final int REVISION = 8;

    private static final String PREREQUISITES = "functions/prerequisites";
    private static final String SHARED_COMMENTS = "comments/shared-views";
    private static final String PUBLICATIONS = "tables/publications";
    private static final List<String> TABLES =
            List.of("tables/tables-1", "tables/tables-2", "tables/tables-3", "tables/tables-4", "tables/tables-5");

    /** The cluster's database has these too. */
    private static final List<String> SHARED_FUNCTIONS = List.of(
            "rights",
            "outbox",
            "outbox-relay",
            "position-rules",
            "schedule",
            "schedule-relay",
            "sink",
            "intake-commands",
            "table-guard",
            "table-checks",
            "table",
            "table-writes",
            "inbox",
            "inbox-workers",
            "inbox-filling",
            "publication-records",
            "publication",
            "rewind",
            "rewind-cancel",
            "dropped");

    /** Replacing a view waits for each open transaction that has used it, such as that of pg_dump. A later part that changes one does so once. */
    private static final Pattern VIEW = Pattern.compile("(?ms)^CREATE OR REPLACE VIEW (\\S+)( .*?;)$");

    private static final String VIEW_IF_MISSING =
            "DO \\$\\$ BEGIN IF pg_catalog.to_regclass('$1') IS NULL THEN\nCREATE VIEW $1$2\nEND IF; END \\$\\$;";

    /** An arbitrary key. Concurrent CREATE statements would fail despite IF NOT EXISTS. */
    private static final long ADVISORY_LOCK = 0x726f776c6f636b26L;

    private InstallScript() {}

    /** The whole script. It has no transaction control and no commands of psql, so a migration tool can run it. */
    public static String text() {
        String tables = TABLES.stream().map(InstallScript::tables).collect(Collectors.joining("\n"));
        return String.join(
                "\n",
                part("schema"),
                part(PREREQUISITES),
                tables,
                sharedFunctions(),
                tables(PUBLICATIONS),
                part("functions/roles"),
                part("functions/position"),
                part("functions/copy"),
                part(SHARED_COMMENTS),
                part("grants"));
    }

    /** The functions, their rights and the views' comments for the cluster's database, whose other tables and views come from migrations. */
    public static String forCluster() {
        return String.join(
                "\n",
                part(PREREQUISITES),
                sharedFunctions(),
                tables(PUBLICATIONS),
                part("functions/cluster"),
                part(SHARED_COMMENTS),
                part("comments/cluster-views"),
                part("grants"));
    }

    private static String tables(String name) {
        return VIEW.matcher(part(name)).replaceAll(VIEW_IF_MISSING);
    }

    private static String sharedFunctions() {
        return SHARED_FUNCTIONS.stream().map(name -> part("functions/" + name)).collect(Collectors.joining("\n"));
    }

    /** One file, such as {@code tables/tables-3}. */
    public static String part(String name) {
        try (InputStream in = InstallScript.class.getResourceAsStream(name + ".sql")) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8)
                    .replace("{revision}", Integer.toString(REVISION));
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
