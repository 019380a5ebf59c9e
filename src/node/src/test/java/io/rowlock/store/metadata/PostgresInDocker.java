package io.rowlock.store.metadata;

import io.rowlock.testkit.docker.DockerEngine;
import io.rowlock.testkit.docker.NoDockerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.Network;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * A PostgreSQL in a container: in the machine's Docker engine, where there is one, from the public image; else in an engine of the
 * tests' own, from the PostgreSQL that Debian installed here.
 */
final class PostgresInDocker implements AutoCloseable {

    /** Another image, for machines that have one of their own. */
    private static final String PUBLIC_IMAGE = System.getProperty("rowlock.test.postgres.image", "postgres:17");

    private static final String OWN_IMAGE = "rowlock-test/postgres";
    /** How Testcontainers is told of an engine. */
    private static final String ADDRESS = "DOCKER_HOST";

    private static final int CONNECT_SECONDS = 10;

    private final PostgreSQLContainer container;
    private final @Nullable Network network;
    private final @Nullable DockerEngine engine;

    private PostgresInDocker(PostgreSQLContainer container, @Nullable Network network, @Nullable DockerEngine engine) {
        this.container = container;
        this.network = network;
        this.engine = engine;
    }

    /** One that takes connections from here. */
    static PostgresInDocker start() throws NoDockerException {
        PostgresInDocker postgres =
                machineHasAnEngine() ? new PostgresInDocker(of(PUBLIC_IMAGE), null, null) : ownEngine();
        try {
            postgres.container.start();
            // The ports of an engine elsewhere may not be this machine's, and Testcontainers waits for a log line
            // alone.
            postgres.container.createConnection("").close();
            return postgres;
        } catch (RuntimeException | SQLException e) {
            // Testcontainers has no type of its own for what engines refuse.
            postgres.close();
            throw new NoDockerException("no container with PostgreSQL can be used", e);
        }
    }

    private static boolean machineHasAnEngine() {
        return System.getenv(ADDRESS) != null || Files.exists(Path.of("/var/run/docker.sock"));
    }

    private static PostgreSQLContainer of(String image) {
        return new PostgreSQLContainer(DockerImageName.parse(image).asCompatibleSubstituteFor("postgres"))
                .withConnectTimeoutSeconds(CONNECT_SECONDS);
    }

    private static PostgresInDocker ownEngine() throws NoDockerException {
        if (!"true".equals(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))) {
            throw new NoDockerException("Testcontainers would look for an image that a new engine does not have");
        }
        String version = installedVersion();
        DockerEngine engine = DockerEngine.start(Path.of("target/docker").toAbsolutePath());
        try {
            engine.provide(
                    OWN_IMAGE,
                    Path.of("../harness/testkit/src/main/docker/postgres").toAbsolutePath(),
                    List.of(version),
                    List.of("USER postgres", "ENTRYPOINT [\"/opt/entrypoint\"]"));
        } catch (RuntimeException | NoDockerException e) {
            engine.close();
            throw e;
        }
        System.setProperty(ADDRESS, engine.address());
        // The engine has no network but those that are asked for.
        Network network = Network.newNetwork();
        return new PostgresInDocker(of(OWN_IMAGE).withNetwork(network), network, engine);
    }

    private static String installedVersion() throws NoDockerException {
        Path all = Path.of("/usr/lib/postgresql");
        if (!Files.isDirectory(all)) {
            throw new NoDockerException(
                    "no PostgreSQL is installed to make an image of (Debian: apt-get install postgresql)");
        }
        try (Stream<Path> versions = Files.list(all)) {
            return versions.filter(version -> Files.exists(version.resolve("bin/initdb")))
                    .map(version ->
                            Objects.requireNonNull(version.getFileName()).toString())
                    .max(Comparator.comparingInt(Integer::parseInt))
                    .orElseThrow(() -> new NoDockerException("no PostgreSQL below " + all + " is a server"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + all, e);
        }
    }

    String url() {
        return container.getJdbcUrl();
    }

    String user() {
        return container.getUsername();
    }

    String password() {
        return container.getPassword();
    }

    @Override
    public void close() {
        container.stop();
        if (network != null) {
            network.close();
        }
        if (engine != null) {
            engine.close();
            System.clearProperty(ADDRESS);
        }
    }
}
