package io.rowlock.systemtest;

import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;

/** Listens for the notifications with which a library wakes the relay. */
public final class WakeUpListener {
    private WakeUpListener() {}

    /** Repeats {@code commit} until one arrives, because a library sends one only for the first record after a pause. */
    public static void assertWakesTheRelay(PostgresAccess database, Runnable commit) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("LISTEN rowlock_outbox");
            Wait.until("the library wakes the relay", () -> {
                commit.run();
                return connection.unwrap(PGConnection.class).getNotifications(1_000).length > 0;
            });
        }
    }
}
