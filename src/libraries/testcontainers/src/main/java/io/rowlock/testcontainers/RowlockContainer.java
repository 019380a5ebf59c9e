package io.rowlock.testcontainers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ContainerConfig;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * A Testcontainers container with one Rowlock node and its embedded PostgreSQL.
 *
 * <p>Clients on the host connect to {@link #getBootstrapServers()}. Containers on the same network connect to
 * {@code alias:9092}, where {@code alias} is the last one passed to {@link #withNetworkAliases}.
 *
 * <p>Pass the settings from {@code docs/reference/configuration.md} with {@link #withEnv}, or as arguments:
 * {@code withCommand("--rowlock.broker.num.partitions=3")}. Not thread-safe.
 */
public final class RowlockContainer extends GenericContainer<RowlockContainer> {

    private static final int EXTERNAL = 9094;
    private static final int HTTP = 8080;
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    /** The node's readiness check can take 5 seconds. */
    private static final Duration CHECK_LIMIT = Duration.ofSeconds(10);

    /** The advertised port is known only after the container starts, so the node waits for this file. */
    private static final String PORT_FILE = "/tmp/advertised-port";

    private static final String START_WITH_PORT = """
            until [ -s %1$s ]; do sleep 0.02; done
            export ROWLOCK_LISTENERS_EXTERNAL_ADVERTISED_PORT=$(cat %1$s)
            exec "$@"
            """.formatted(PORT_FILE);

    private static final String CERTIFICATE_FILE = "/tmp/rowlock-tls.crt";
    private static final String KEY_FILE = "/tmp/rowlock-tls.key";

    private boolean usesSasl;
    private boolean usesTls;

    /**
     * Creates a container.
     *
     * @param image the name of a Rowlock image, built with {@code docker build -t rowlock -f docker/Dockerfile .}
     */
    public RowlockContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /**
     * Creates a container.
     *
     * @param image a Rowlock image with any name
     */
    public RowlockContainer(DockerImageName image) {
        super(image);
        withExposedPorts(EXTERNAL, HTTP);
        addEnv("ROWLOCK_SECURITY_OPEN", "true");
        withCreateContainerCmdModifier(this::waitForPort);
        waitingFor(Wait.forHttp("/q/health/ready")
                .forPort(HTTP)
                .withReadTimeout(CHECK_LIMIT)
                .withStartupTimeout(START_LIMIT));
    }

    /**
     * Returns {@code bootstrap.servers} for clients outside Docker, as {@code host:port}. The container must be
     * running.
     */
    public String getBootstrapServers() {
        return getHost() + ":" + getMappedPort(EXTERNAL);
    }

    /**
     * Returns the address of the console, such as {@code http://localhost:32768}. The HTTP API is below {@code /api/v1}, and the
     * schema registry below {@code /registry}. They need {@link #withAnonymousHttp} or {@link #withAdministrator}. The container
     * must be running.
     */
    public String getHttpUrl() {
        return "http://" + getHost() + ":" + getMappedPort(HTTP);
    }

    /** Gives HTTP clients outside the container full access without a login, unless {@link #withAdministrator} is used. */
    public RowlockContainer withAnonymousHttp() {
        return withEnv("ROWLOCK_HTTP_ALLOW_REMOTE", "true");
    }

    /**
     * Requires a login with PLAIN or SCRAM on both listeners, and enforces ACLs. The administrator is a super user, and
     * creates further users and ACLs with Kafka's admin client.
     *
     * @throws IllegalArgumentException if a value is empty or has an expression: a {@code $} in the username, or one before a brace in
     *     the password
     */
    public RowlockContainer withAdministrator(String username, String password) {
        if (username.isEmpty() || username.contains("$") || password.isEmpty() || password.contains("${")) {
            throw new IllegalArgumentException(
                    "The username must not be empty or contain a $, and the password must not be empty or contain ${");
        }
        usesSasl = true;
        addEnv("ROWLOCK_SECURITY_ADMIN_USERNAME", username);
        addEnv("ROWLOCK_SECURITY_ADMIN_PASSWORD", password);
        return secureListeners("SASL_MECHANISMS", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
    }

    /**
     * Encrypts both listeners. {@link #getHttpUrl()} remains plain HTTP.
     *
     * @param certificateChain PEM text. It must name {@link #getHost()}, and the network alias if containers connect
     * @param key PEM text, not encrypted
     */
    public RowlockContainer withTls(String certificateChain, String key) {
        usesTls = true;
        withCopyToContainer(Transferable.of(certificateChain), CERTIFICATE_FILE);
        withCopyToContainer(Transferable.of(key), KEY_FILE);
        // Quarkus reads a number in a variable's name as a list index, so the key pair needs a word as its name.
        addEnv("QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_CERT", CERTIFICATE_FILE);
        addEnv("QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_KEY", KEY_FILE);
        // Requests through the mapped port count as remote, and the node would require HTTPS of them.
        addEnv("ROWLOCK_HTTP_TLS_PROXY", "true");
        return secureListeners("TLS_CONFIGURATION_NAME", "kafka");
    }

    /** Returns the {@code security.protocol} that clients need. */
    public String getSecurityProtocol() {
        return (usesSasl ? "SASL_" : "") + (usesTls ? "SSL" : "PLAINTEXT");
    }

    private RowlockContainer secureListeners(String setting, String value) {
        for (String prefix : List.of("ROWLOCK_LISTENERS_CLIENT_", "ROWLOCK_LISTENERS_EXTERNAL_")) {
            addEnv(prefix + "PROTOCOL", getSecurityProtocol());
            addEnv(prefix + setting, value);
        }
        return this;
    }

    @Override
    protected void configure() {
        addEnv("TEMPORARY_DATA", "true");
        addEnv("ROWLOCK_LISTENERS_EXTERNAL_HOST", "0.0.0.0");
        addEnv("ROWLOCK_LISTENERS_EXTERNAL_PORT", Integer.toString(EXTERNAL));
        addEnv("ROWLOCK_LISTENERS_EXTERNAL_ADVERTISED_HOST", getHost());
        if (getNetwork() != null) {
            List<String> aliases = getNetworkAliases();
            addEnv("ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST", aliases.get(aliases.size() - 1));
        }
    }

    /** Wraps the image's entry point and the test's arguments in a shell that waits for the port file. */
    private void waitForPort(CreateContainerCmd command) {
        ContainerConfig image = Objects.requireNonNull(
                getDockerClient().inspectImageCmd(getDockerImageName()).exec().getConfig());
        String[] added = command.getCmd();
        command.withEntrypoint("bash", "-c", START_WITH_PORT, "start")
                .withCmd(Stream.of(image.getEntrypoint(), added == null || added.length == 0 ? image.getCmd() : added)
                        .flatMap(RowlockContainer::parts)
                        .toList());
    }

    private static Stream<String> parts(String @Nullable [] some) {
        return some == null ? Stream.empty() : Stream.of(some);
    }

    @Override
    protected void containerIsStarting(InspectContainerResponse container) {
        copyFileToContainer(Transferable.of(Integer.toString(getMappedPort(EXTERNAL))), PORT_FILE);
    }
}
