package io.rowlock.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A node as a process with a container's environment. Only its ports and its data directory are overridden. Clients use the
 * listener {@code external}.
 */
final class ContainerNode extends ServerProcess {
    private final Map<String, String> environment;
    private final List<Integer> ports = FreePorts.take(5);

    ContainerNode(Path home, Map<String, String> environment) {
        super(home);
        this.environment = environment;
    }

    @Override
    protected List<String> command() {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(
                java(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Drowlock.data-dir=" + dataDirectory(),
                "-Drowlock.listeners.client.port=" + ports.get(0),
                "-Drowlock.listeners.peer.port=" + ports.get(1),
                "-Drowlock.listeners.external.host=127.0.0.1",
                "-Drowlock.listeners.external.port=" + ports.get(2),
                "-Drowlock.listeners.external.advertised-port=" + environment.get("ROWLOCK_LISTENERS_EXTERNAL_PORT"),
                "-Drowlock.database.start-timeout=2m",
                "-Dquarkus.http.port=" + ports.get(3),
                "-Dquarkus.http.ssl-port=" + ports.get(4),
                "-jar",
                ProjectLayout.nodeJar().toString()));
        return command;
    }

    @Override
    public int clientPort() {
        return ports.get(2);
    }

    /** The address of the listener {@code client}. */
    String internalBootstrap() {
        return "127.0.0.1:" + ports.get(0);
    }

    int httpPort() {
        return ports.get(3);
    }

    int httpsPort() {
        return ports.get(4);
    }

    /** Fails if the node warned about a setting. Other warnings are normal on a slow machine. */
    void assertKnowsItsSettings() {
        assertThat(standardOutput()).doesNotContainPattern("WARN +\\[(RowlockApplication|config)]");
    }

    @Override
    public Path dataDirectory() {
        return home().resolve("data");
    }
}
