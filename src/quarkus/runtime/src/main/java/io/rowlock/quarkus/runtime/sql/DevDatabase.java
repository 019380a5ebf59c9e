package io.rowlock.quarkus.runtime.sql;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Installs Rowlock's SQL in a channel's datasource, in dev mode and tests. */
public final class DevDatabase {

    /** The install script. The build creates this resource only for dev mode and tests. */
    public static final String SCRIPT = "META-INF/rowlock/install.sql";

    private DevDatabase() {}

    /** @param name null for the default datasource */
    static void prepare(@Nullable String name, DataSource source) {
        try (InputStream script = Thread.currentThread().getContextClassLoader().getResourceAsStream(SCRIPT)) {
            if (script != null) {
                install(source, new String(script.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException | SQLException e) {
            throw new IllegalStateException(
                    "Cannot install Rowlock's SQL functions in "
                            + (name == null ? "the default datasource" : "datasource " + name)
                            + ". It must be PostgreSQL, and its user must own the schema rowlock or be able to create it",
                    e);
        }
    }

    /** Leaves a database alone if it has the functions, because its user may lack the right to replace them. */
    private static void install(DataSource source, String script) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            try (ResultSet found = statement.executeQuery("SELECT WHERE to_regproc('rowlock.consume') IS NOT NULL")) {
                if (found.next()) {
                    return;
                }
            }
            statement.setEscapeProcessing(false);
            statement.execute(script);
        }
    }
}
