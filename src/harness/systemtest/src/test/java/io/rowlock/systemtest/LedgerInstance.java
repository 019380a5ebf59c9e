package io.rowlock.systemtest;

import io.rowlock.systemtest.process.Link;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.systemtest.process.TcpProxy;
import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A process of {@code src/harness/ledger-app}, with links to its database and to the nodes that can be cut. */
final class LedgerInstance implements AutoCloseable {
    final String name;
    final Link databaseLink = new Link();
    final Link nodesLink = new Link();

    private final TcpProxy toDatabase;
    private final List<String> command =
            new ArrayList<>(List.of(ServerProcess.java(), "-Xmx192m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    private volatile RunningCommand process;

    /** Starts the process, which appends its log to a file in {@code home}. Its {@code name} is its PostgreSQL application name. */
    LedgerInstance(String name, Path home, PostgresServer server, String database, Map<String, String> settings) {
        this.name = name;
        toDatabase = new TcpProxy(server::port, port -> databaseLink);
        settings.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of(
                "-Dquarkus.datasource.jdbc.url=jdbc:postgresql://127.0.0.1:%d/%s?ApplicationName=%s"
                        .formatted(toDatabase.port(), database, name),
                "-Dquarkus.log.file.enabled=true",
                "-Dquarkus.log.file.path=" + home.resolve(name + ".log"),
                "-Dquarkus.log.file.rotation.rotate-on-boot=false",
                "-jar",
                ProjectLayout.ledgerAppJar().toString()));
        process = RunningCommand.start(command);
    }

    RunningCommand process() {
        return process;
    }

    /** Starts a new process after the last one has ended. */
    void startAgain() {
        process.close();
        process = RunningCommand.start(command);
    }

    @Override
    public void close() {
        process.close();
        toDatabase.close();
    }
}
