package io.rowlock.bench.broker;

import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a node as the Docker image does, but without a container: with the same class path, options and AOT cache. The
 * first run writes the cache when it exits.
 */
final class InstalledNode extends ServerProcess {
    private final Path javaHome;
    private final List<String> jvmOptions;
    private final PostgresAccess postgres;
    private final List<Integer> ports = FreePorts.take(3);
    private final Path cache;

    private InstalledNode(Path home, Path javaHome, List<String> jvmOptions, PostgresAccess postgres) {
        super(home);
        this.javaHome = javaHome;
        this.jvmOptions = jvmOptions;
        this.postgres = postgres;
        this.cache = home.resolve("node.aot");
    }

    /** Installs what the build packaged below {@code home}. */
    static InstalledNode in(Path home, Path javaHome, List<String> jvmOptions, PostgresAccess postgres) {
        InstalledNode node = new InstalledNode(home, javaHome, jvmOptions, postgres);
        Path arrange = ProjectLayout.root().resolve("docker/image/arrange");
        CommandResult.of(
                        List.of(
                                "bash",
                                "-euc",
                                """
                                cp -r "$1" "$2/packaged"
                                bash "$3" "$2/packaged" "$2/layers" "$2/installed"
                                mkdir "$2/installed"
                                cp -a "$2/layers/libraries$2/installed/." "$2/layers/application$2/installed/." "$2/installed"
                                """,
                                "install",
                                ProjectLayout.nodeJar().resolveSibling("").toString(),
                                home.toString(),
                                arrange.toString()),
                        "")
                .expectSuccess();
        return node;
    }

    @Override
    protected List<String> command() {
        List<String> command = new ArrayList<>();
        command.add(java(javaHome));
        command.add("@" + home().resolve("installed/jvm.options"));
        command.addAll(jvmOptions);
        command.addAll(
                Files.exists(cache)
                        ? List.of("-XX:AOTCache=" + cache, "-XX:AOTMode=on", "-XX:CompileThresholdScaling=10")
                        : List.of("-XX:AOTCacheOutput=" + cache, "-Xlog:disable", "-Xlog:all=error:stderr"));
        command.addAll(List.of(
                "-Drowlock.data-dir=" + dataDirectory(),
                "-Drowlock.listeners.client.port=" + ports.get(0),
                "-Drowlock.listeners.peer.port=" + ports.get(1),
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=" + ports.get(2),
                "-Dquarkus.datasource.jdbc.url=" + postgres.url(),
                "-Dquarkus.datasource.username=" + postgres.user(),
                "-Dquarkus.datasource.password=" + postgres.password(),
                "io.rowlock.node.boot.Rowlock"));
        return command;
    }

    @Override
    public int clientPort() {
        return ports.get(0);
    }

    @Override
    public Path dataDirectory() {
        return home().resolve("data");
    }
}
