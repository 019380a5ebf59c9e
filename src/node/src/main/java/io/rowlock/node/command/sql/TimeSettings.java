package io.rowlock.node.command.sql;

import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.Terminal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Makes a session read times and dates as {@code psql} does. */
final class TimeSettings {

    /** The driver sends its own DateStyle and TimeZone at login, which hides those of the role and the database. */
    private static final String STORED = """
            SELECT split_part(setting, '=', 2)
            FROM pg_catalog.pg_db_role_setting, unnest(setconfig) AS setting
            WHERE setdatabase IN (0, (SELECT oid FROM pg_catalog.pg_database WHERE datname = current_database()))
                AND setrole IN (0, (SELECT oid FROM pg_catalog.pg_roles WHERE rolname = session_user))
                AND lower(split_part(setting, '=', 1)) = '%s'
            ORDER BY setrole = 0, setdatabase = 0
            LIMIT 1""";

    /** Keeps only the order of day and month, because the driver closes a connection whose output is not ISO. */
    private static final String SET_DATE_ORDER =
            "SELECT set_config('DateStyle', 'ISO,' || split_part(set_config('DateStyle', style, false), ',', 2), false)"
                    + " FROM (SELECT coalesce(?, (" + STORED.formatted("datestyle")
                    + "))) AS chosen (style) WHERE style IS NOT NULL";

    /** No query shows an ordinary role the server's hidden TimeZone. initdb gives log_timezone the same value. */
    private static final String SET_ZONE = "SELECT set_config('TimeZone', coalesce(?, (" + STORED.formatted("timezone")
            + "), current_setting('log_timezone')), false)";

    private static final String INVALID_PARAMETER_VALUE = "22023";

    private TimeSettings() {}

    static void apply(Connection connection, Terminal terminal) throws SQLException {
        set(connection, SET_ZONE, "PGTZ", terminal);
        set(connection, SET_DATE_ORDER, "PGDATESTYLE", terminal);
    }

    private static void set(Connection connection, String sql, String variable, Terminal terminal) throws SQLException {
        String value = terminal.variable(variable);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, "default".equalsIgnoreCase(value) ? null : value);
            statement.execute();
        } catch (SQLException e) {
            if (!INVALID_PARAMETER_VALUE.equals(e.getSQLState())) {
                throw e;
            }
            throw new CommandException(
                    CommandException.Reason.USAGE,
                    variable + " is '" + value + "', which PostgreSQL rejects: correct the variable, or unset it.",
                    e);
        }
    }
}
