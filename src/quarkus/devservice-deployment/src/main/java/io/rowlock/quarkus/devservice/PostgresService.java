package io.rowlock.quarkus.devservice;

import io.quarkus.deployment.builditem.Startable;
import io.rowlock.postgres.EmbeddedLogin;
import io.rowlock.postgres.TemporaryPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The running PostgreSQL of one datasource. */
final class PostgresService implements Startable {

    private static final Logger LOG = Logger.getLogger(PostgresService.class);

    /** Quarkus leaves the Dev Services of a {@code @QuarkusTest} running, and the server would outlive the JVM. */
    private final Thread atExit = new Thread(this::stopAtExit, "rowlock-devservice-postgresql-exit");

    private volatile @Nullable TemporaryPostgres postgres;

    @Override
    public void start() {
        try {
            postgres = TemporaryPostgres.start(Path.of(System.getProperty("java.io.tmpdir")));
            Runtime.getRuntime().addShutdownHook(atExit);
        } catch (IOException e) {
            throw new UncheckedIOException("The Rowlock Dev Service cannot start PostgreSQL", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while PostgreSQL was starting", e);
        }
    }

    EmbeddedLogin login() {
        return Objects.requireNonNull(postgres).login();
    }

    /**
     * The URL has the credentials, which override those that the application sets for production. It selects the schema
     * {@code public}, because the role {@code rowlock} would create tables in the schema of Rowlock's functions.
     */
    @Override
    public String getConnectionInfo() {
        EmbeddedLogin login = login();
        return login.jdbcUrl() + "?currentSchema=public&user=" + login.username() + "&password=" + login.password();
    }

    @Override
    public @Nullable String getContainerId() {
        return null;
    }

    private void stopAtExit() {
        try {
            Objects.requireNonNull(postgres).close();
        } catch (IOException e) {
            LOG.warn("The Rowlock Dev Service cannot delete PostgreSQL's files", e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exitHasBegun) {
            // The hook may also stop the server, which is harmless.
        }
        TemporaryPostgres running = postgres;
        if (running != null) {
            running.close();
        }
    }
}
