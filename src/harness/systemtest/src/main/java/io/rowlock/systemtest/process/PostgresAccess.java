package io.rowlock.systemtest.process;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;

/** The address and credentials of a PostgreSQL server. */
public record PostgresAccess(String url, String user, String password) {

    /** A connection of its own, which the caller closes. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url, user, password);
    }

    /** The settings with which a node uses this PostgreSQL. */
    public Map<String, String> nodeSettings() {
        return Map.of(
                "quarkus.datasource.jdbc.url", url,
                "quarkus.datasource.username", user,
                "quarkus.datasource.password", password,
                // On a busy machine the first connection alone may take longer than the default.
                "rowlock.database.start-timeout", "2m");
    }

    /** Without the password. */
    @Override
    public String toString() {
        return user + " at " + url;
    }
}
