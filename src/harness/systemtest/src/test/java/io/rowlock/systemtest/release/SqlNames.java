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
        return new OutboxDatabase(database, database)
                .query(Files.readString(Release.records().resolve("sql-names.sql")));
    }
}
