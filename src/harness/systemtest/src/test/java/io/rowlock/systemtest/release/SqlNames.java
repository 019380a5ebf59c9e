package io.rowlock.systemtest.release;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.project.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;

/** Lists the view columns and functions in a database's schema {@code rowlock}. */
final class SqlNames {
    private SqlNames() {}

    static List<String> of(PostgresAccess database) throws IOException, SQLException {
        // With the schema on the search path, as for the role rowlock, the names of its types would lose their prefix.
        PostgresAccess qualified =
                new PostgresAccess(database.url() + "?currentSchema=pg_catalog", database.user(), database.password());
        return new OutboxDatabase(qualified, qualified)
                .query(Files.readString(Release.records().resolve("sql-names.sql")));
    }
}
