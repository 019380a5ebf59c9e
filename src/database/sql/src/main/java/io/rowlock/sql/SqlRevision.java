package io.rowlock.sql;

import java.sql.Connection;
import java.sql.SQLException;

/** Checks which {@link InstallScript#REVISION} a database has. */
record SqlRevision(Connections connections, Connection connection) {
    /** The oldest revision that the nodes serve, which is that of release 1.2.0. */
    private static final int MIN = 3;

    private static final String HAS_TABLES = "SELECT pg_catalog.to_regclass('rowlock.outbox') IS NOT NULL";
    private static final String OBJECT_NOT_IN_PREREQUISITE_STATE = "55000";

    /** Returns the revision. Fails if the nodes do not serve it, or if the database has none. */
    int require() throws SQLException {
        int revision;
        try {
            revision = connections
                    .query(connection, "SELECT rowlock.sql_revision()", row -> row.getInt(1))
                    .get(0);
        } catch (SQLException e) {
            throw Connections.isNotInstalled(e) ? outdated() : e;
        }
        if (revision < MIN) {
            throw outdated();
        }
        return revision;
    }

    /**
     * Returns false if the script has never run in the database, which then has no consumers. Otherwise it checks the revision like
     * {@link #require}, because a database with an older one can have consumers that today's queries miss.
     */
    boolean mayHaveConsumers() throws SQLException {
        boolean hasTables = connections
                .query(connection, HAS_TABLES, row -> row.getBoolean(1))
                .get(0);
        if (hasTables) {
            require();
        }
        return hasTables;
    }

    private SQLException outdated() {
        return new SQLException(
                "Rowlock's functions in this database are missing or older than release 1.2.0. Rows wait until you "
                        + (connections.isDedicated() ? "run rowlock install-sql there" : "restart a node"),
                OBJECT_NOT_IN_PREREQUISITE_STATE);
    }
}
