package io.rowlock.store.jdbc;

import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;

/**
 * Keeps a node from acting on a commit that the synchronous standby lacks.
 *
 * <p>A coordinator needs no such wait, because it commits a new slot epoch before it loads its state.
 */
public final class StandbyWait {

    /**
     * The row lock writes to the WAL, so its commit waits for the standby. It leaves no dead row, and blocks no writer. A waiting
     * session outlives its client, so the advisory lock makes retries time out instead of using up the server's connections.
     * The lock is per node and datasource. The client's address cannot identify a node, because all have the same behind a pooler.
     */
    private static final String CONFIRM = """
            SELECT FROM rowlock.roll_call
            WHERE CASE WHEN current_setting('synchronous_standby_names') <> '' THEN pg_advisory_xact_lock(
                1919907683, hashtext(concat(current_setting('rowlock.node_id', true), '/', current_setting('application_name')))) IS NOT NULL END
            FOR KEY SHARE
            """;

    private StandbyWait() {}

    /**
     * Waits until the standby has everything that this connection has read. A commit becomes visible without it if its wait is
     * cancelled, its session is terminated, or the server restarts.
     *
     * @param sql in auto-commit mode
     */
    public static void confirmReads(Sql sql) {
        sql.update(CONFIRM);
    }

    /** Runs a query in auto-commit mode, and returns its result once the standby has it. */
    public static <T> T read(DataSource pool, Function<Sql, T> query) throws SQLException {
        return Sql.inAutoCommit(pool, sql -> {
            T result = query.apply(sql);
            confirmReads(sql);
            return result;
        });
    }
}
