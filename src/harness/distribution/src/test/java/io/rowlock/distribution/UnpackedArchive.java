package io.rowlock.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The archive of this build, with free ports in its settings file. Closing it stops its node. */
final class UnpackedArchive implements AutoCloseable {
    static final String NAME = "rowlock-" + Pom.ofModule(".").values("version").get(0);
    static final Path DIRECTORY = ProjectLayout.root().resolve("src/node/target");
    static final Path FILE = DIRECTORY.resolve(NAME + ".tar.gz");

    private final int clientPort = FreePorts.take();
    private final int httpPort = FreePorts.take();
    private final Path parent;
    private @Nullable Command node;

    private UnpackedArchive(Path parent) {
        this.parent = parent;
    }

    static UnpackedArchive in(Path parent) throws IOException, InterruptedException {
        Command.run(parent, List.of("tar", "-xzf", FILE.toString()));
        UnpackedArchive archive = new UnpackedArchive(parent);
        Files.write(
                archive.home().resolve("config/application.properties"),
                List.of(
                        "rowlock.listeners.client.port=" + archive.clientPort,
                        "rowlock.listeners.peer.port=" + FreePorts.take(),
                        "quarkus.http.port=" + archive.httpPort),
                StandardOpenOption.APPEND);
        return archive;
    }

    Path home() {
        return parent.resolve(NAME);
    }

    /** The node's default, for commands whose {@code HOME} is the archive's parent. */
    Path dataDirectory() {
        return parent.resolve(".local/share/rowlock");
    }

    Path launcher() {
        return home().resolve("bin/rowlock");
    }

    String bootstrapServer() {
        return "127.0.0.1:" + clientPort;
    }

    int httpPort() {
        return httpPort;
    }

    /** Keeps the command line away from the default address, and from the real home directory. */
    Map<String, String> clientVariables() {
        return Map.of("ROWLOCK_CLI_BOOTSTRAP_SERVER", bootstrapServer(), "HOME", parent.toString());
    }

    /** Kills a running node, runs a shell command in which {@code ~} is the archive's parent, and returns the log when it is ready. */
    String startNode(String command) throws IOException, InterruptedException {
        if (node != null) {
            node.kill();
            node.close();
        }
        Command started =
                new Command(parent, Map.of("HOME", parent.toString()), List.of("bash", "-c", "exec " + command));
        node = started;
        Wait.until("the node is ready", () -> started.output().contains("ready after") || !started.isAlive());
        assertThat(started.output()).contains("ready after");
        return started.output();
    }

    String log() throws IOException {
        return Objects.requireNonNull(node).output();
    }

    @Override
    public void close() throws IOException {
        try (Command running = node) {
            if (running != null) {
                running.stop();
            }
        }
    }
}
