package io.rowlock.store.metadata;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.testkit.docker.NoDockerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A PostgreSQL for tests: {@linkplain PostgresInDocker in a container} where one can be had, else from the embedded binaries. */
public final class PostgresResource implements QuarkusTestResourceLifecycleManager {

    private static final System.Logger LOG = System.getLogger(PostgresResource.class.getName());

    private @Nullable PostgresInDocker container;
    private @Nullable EmbeddedPostgres embedded;
    private @Nullable Path directory;

    @Override
    public Map<String, String> start() {
        try {
            PostgresInDocker started = PostgresInDocker.start();
            container = started;
            LOG.log(Level.INFO, "PostgreSQL runs in a container");
            return config(started.url(), started.user(), started.password());
        } catch (NoDockerException e) {
            LOG.log(Level.WARNING, "PostgreSQL runs from the embedded binaries: " + e.getMessage(), e.getCause());
            return startEmbedded();
        }
    }

    private Map<String, String> startEmbedded() {
        try {
            Path created = Files.createTempDirectory("rowlock-postgres");
            directory = created;
            EmbeddedPostgres started = EmbeddedPostgres.launch(created);
            embedded = started;
            started.awaitReady(Duration.ofMinutes(2));
            return config(started.jdbcUrl(), started.username(), started.password());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, String> config(String url, String user, String password) {
        Map<String, String> config = new HashMap<>(Map.of(
                "quarkus.datasource.jdbc.url",
                url,
                "quarkus.datasource.username",
                user,
                "quarkus.datasource.password",
                password,
                "quarkus.datasource.jdbc.max-size",
                "8",
                "quarkus.http.test-port",
                "0",
                "quarkus.transaction-manager.default-transaction-timeout",
                "10M"));
        config.put("quarkus.datasource.coordinator.jdbc.max-size", "6");
        bePatient(config, "quarkus.datasource.jdbc.");
        for (String pool : List.of("lease", "coordinator", "announcements")) {
            config.put("quarkus.datasource." + pool + ".jdbc.additional-jdbc-properties.socketTimeout", "120");
        }
        return config;
    }

    /** A node gives up after seconds. A slow machine takes them, and tests hold locks until others wait for these. */
    private static void bePatient(Map<String, String> config, String pool) {
        config.put(pool + "acquisition-timeout", "2M");
        for (String limit : List.of("connectTimeout", "loginTimeout", "socketTimeout")) {
            config.put(pool + "additional-jdbc-properties." + limit, "120");
        }
        config.put(
                pool + "new-connection-sql",
                "SET statement_timeout = '2min'; SET lock_timeout = '2min';"
                        + " SET idle_in_transaction_session_timeout = '2min'");
    }

    @Override
    public void stop() {
        if (container != null) {
            container.close();
        }
        if (embedded != null) {
            embedded.close();
        }
        if (directory != null) {
            deleteTree(directory);
        }
    }

    private static void deleteTree(Path root) {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
