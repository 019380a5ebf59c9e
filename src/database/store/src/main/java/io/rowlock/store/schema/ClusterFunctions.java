package io.rowlock.store.schema;

import io.rowlock.sql.ExposedFunctions;
import io.rowlock.sql.InstallScript;
import io.rowlock.store.jdbc.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Installs this node's SQL functions after the migrations, unless the database has them or later ones. */
final class ClusterFunctions {
    private ClusterFunctions() {}

    static boolean areOutdated(Connection connection) throws SQLException {
        return Sql.on(
                connection,
                sql -> !sql.single("SELECT to_regproc('rowlock.sql_revision') IS NOT NULL", row -> row.getBoolean(1))
                        || sql.single(
                                "SELECT rowlock.sql_revision(), " + ExposedFunctions.NAMES,
                                row -> row.getInt(1) < InstallScript.REVISION
                                        || (row.getInt(1) == InstallScript.REVISION
                                                && !row.getString(2).isEmpty())));
    }

    /** Waits for other nodes. It takes no lock that blocks an application. The caller closes the connection. */
    static void install(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            // The table's lock makes this session notice the functions that another node has just created.
            statement.execute("SET LOCAL lock_timeout = 0; LOCK rowlock.role_group IN SHARE UPDATE EXCLUSIVE MODE");
            if (areOutdated(connection)) {
                statement.execute(InstallScript.forCluster());
            }
            connection.commit();
        }
    }
}
