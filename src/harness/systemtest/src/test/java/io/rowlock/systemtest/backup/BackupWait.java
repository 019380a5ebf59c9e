package io.rowlock.systemtest.backup;

import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;

/** Waits for a cluster's backup to its bucket. */
public final class BackupWait {

    private BackupWait() {}

    /** Returns when the bucket has everything that was committed before the call. */
    public static void awaitCurrent(PostgresAccess postgres) {
        long now = System.currentTimeMillis();
        Wait.until("the recoverable time has passed " + Instant.ofEpochMilli(now), () -> {
            try (Connection connection = postgres.connect();
                    Statement statement = connection.createStatement();
                    ResultSet state = statement.executeQuery(
                            "SELECT value[3]::bigint FROM rowlock.entry WHERE kind = 'backup'")) {
                return state.next() && state.getLong(1) > now;
            }
        });
    }
}
