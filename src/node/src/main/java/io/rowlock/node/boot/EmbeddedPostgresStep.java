package io.rowlock.node.boot;

import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.postgres.EmbeddedPostgresException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Launches the embedded PostgreSQL, which starts in parallel with Quarkus. {@link DatabaseStep} waits for it. */
final class EmbeddedPostgresStep implements Step {

    /** How long to wait for the server, which may be recovering or slow on a busy machine. */
    static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private final Path dataDirectory;
    private @Nullable EmbeddedPostgres postgres;

    EmbeddedPostgresStep(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
    }

    @Override
    public String name() {
        return "embedded PostgreSQL";
    }

    @Override
    public void start() {
        try {
            EmbeddedPostgres launched = EmbeddedPostgres.launch(dataDirectory);
            postgres = launched;
            // Quarkus reads its configuration from system properties.
            System.setProperty("quarkus.datasource.jdbc.url", launched.jdbcUrl());
            System.setProperty("quarkus.datasource.username", launched.username());
            System.setProperty("quarkus.datasource.password", launched.password());
        } catch (EmbeddedPostgresException e) {
            throw failure(e);
        }
    }

    void awaitReady() throws InterruptedException {
        try {
            Objects.requireNonNull(postgres).awaitReady(START_TIMEOUT);
        } catch (EmbeddedPostgresException e) {
            throw failure(e);
        }
    }

    /** Lets {@link #awaitReady} return at once. */
    void endWait() {
        Objects.requireNonNull(postgres).endWait();
    }

    private static StartupException failure(EmbeddedPostgresException e) {
        return new StartupException(ExitCode.DATABASE, String.valueOf(e.getMessage()), e);
    }

    @Override
    public void stop() {
        Objects.requireNonNull(postgres).close();
    }
}
