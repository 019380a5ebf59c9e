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
 * One node in a container, with a PostgreSQL of its own inside. The test and whatever else runs on the machine reach it at {@link
 * #getBootstrapServers()}, containers of the same network at {@code alias:9092}, with the last alias that {@link #withNetworkAliases} gave it.
 * Settings go into {@link #withEnv}, as {@code docs/reference/configuration.md} has them, or behind the command, as {@code
 * withCommand("--rowlock.broker.num.partitions=3")}. Used by one thread, as every container.
 */
public final class RowlockContainer extends GenericContainer<RowlockContainer> {

    private static final int EXTERNAL = 9094;
    private static final int HTTP = 8080;
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    /** The node may take five seconds to say whether it is ready. */
    private static final Duration CHECK_LIMIT = Duration.ofSeconds(10);

    /** Clients have to be told a port that exists only once the container runs: so the node in it waits for this file. */
    private static final String PORT_FILE = "/tmp/advertised-port";

    private static final String START_WITH_PORT = """
            until [ -s %1$s ]; do sleep 0.02; done
            export ROWLOCK_LISTENERS_EXTERNAL_ADVERTISED_PORT=$(cat %1$s)
            exec "$@"
            """.formatted(PORT_FILE);

    /** @param image the project's image, made by {@code docker build -t rowlock -f docker/Dockerfile .} */
    public RowlockContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /** @param image the project's image, by whatever name */
    public RowlockContainer(DockerImageName image) {
        super(image);
        withExposedPorts(EXTERNAL, HTTP);
        withCreateContainerCmdModifier(this::waitForPort);
        waitingFor(Wait.forHttp("/q/health/ready")
                .forPort(HTTP)
                .withReadTimeout(CHECK_LIMIT)
                .withStartupTimeout(START_LIMIT));
    }

    /** Where clients outside Docker begin, as {@code host:port}; the container has to run. */
    public String getBootstrapServers() {
        return getHost() + ":" + getMappedPort(EXTERNAL);
    }

    @Override
    protected void configure() {
        addEnv("ROWLOCK_LISTENERS_EXTERNAL_HOST", "0.0.0.0");
        addEnv("ROWLOCK_LISTENERS_EXTERNAL_PORT", Integer.toString(EXTERNAL));
        addEnv("ROWLOCK_LISTENERS_EXTERNAL_ADVERTISED_HOST", getHost());
        if (getNetwork() != null) {
            List<String> aliases = getNetworkAliases();
            addEnv("ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST", aliases.get(aliases.size() - 1));
        }
    }

    /** Has a shell start what the image would, with what the test adds to its command. */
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
