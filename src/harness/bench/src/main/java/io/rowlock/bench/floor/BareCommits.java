package io.rowlock.bench.floor;

import io.rowlock.systemtest.process.PostgresAccess;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** The floor for offset commits: upserts one row in PostgreSQL, with one transaction each. Not thread-safe. */
public final class BareCommits implements AutoCloseable {
    private static final String CREATE = """
            CREATE TABLE IF NOT EXISTS public.bare_loop (
                group_id text,
                topic_id uuid,
                partition_index integer,
                committed_offset bigint NOT NULL,
                leader_epoch integer NOT NULL,
                metadata text NOT NULL,
                committed_at timestamptz NOT NULL,
                PRIMARY KEY (group_id, topic_id, partition_index)
            ) WITH (fillfactor = 50)
            """;
    private static final String UPSERT = """
            INSERT INTO public.bare_loop VALUES ('group', ?, 0, ?, -1, '', clock_timestamp())
            ON CONFLICT (group_id, topic_id, partition_index) DO UPDATE SET
                committed_offset = excluded.committed_offset,
                leader_epoch = excluded.leader_epoch,
                metadata = excluded.metadata,
                committed_at = excluded.committed_at
            """;

    private final PostgresAccess postgres;
    private final Connection connection;
    private final PreparedStatement upsert;

    private BareCommits(PostgresAccess postgres) {
        this.postgres = postgres;
        try {
            connection = postgres.connect();
            try (Statement statement = connection.createStatement()) {
                statement.execute(CREATE);
            }
            upsert = connection.prepareStatement(UPSERT);
            upsert.setObject(1, new UUID(0, 1));
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Returns the system properties that pass {@code postgres} to another JVM. */
    static List<String> properties(PostgresAccess postgres) {
        return List.of(
                "-Dbare.url=" + postgres.url(),
                "-Dbare.user=" + postgres.user(),
                "-Dbare.password=" + postgres.password());
    }

    /** Connects to the PostgreSQL that {@link #properties} describe. */
    static BareCommits fromSystemProperties() {
        return new BareCommits(new PostgresAccess(
                System.getProperty("bare.url"), System.getProperty("bare.user"), System.getProperty("bare.password")));
    }

    /** Commits per second in a loop, after a warm-up of a quarter of them. */
    public static double perSecond(PostgresAccess postgres, int commits) {
        try (BareCommits loop = new BareCommits(postgres)) {
            int warmUp = commits / 4;
            IntStream.range(0, warmUp).forEach(loop::commit);
            long begin = System.nanoTime();
            IntStream.range(warmUp, commits).forEach(loop::commit);
            return (commits - warmUp) * 1e9 / (System.nanoTime() - begin);
        }
    }

    /** Returns when it is durable. */
    void commit(long offset) {
        try {
            upsert.setLong(2, offset);
            upsert.executeUpdate();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private IllegalStateException failure(SQLException cause) {
        return new IllegalStateException("cannot write to " + postgres, cause);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw failure(e);
        }
    }
}
