package io.rowlock.systemtest.applications;

import io.rowlock.systemtest.process.DatabaseServer;
import io.rowlock.systemtest.process.Link;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RunningCommand;
import io.rowlock.systemtest.process.ShortLivedJvm;
import io.rowlock.systemtest.process.TcpProxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of a {@link LedgerApplication}, with links to its database and to the nodes that can be cut. */
final class LedgerInstance implements AutoCloseable {
    final String name;
    final Link databaseLink = new Link();
    final Link nodesLink = new Link();

    private final TcpProxy toDatabase;
    private final List<String> command = new ArrayList<>(ShortLivedJvm.command("-Xmx192m"));
    private volatile RunningCommand process;

    /** Starts the process, which appends its log to a file in {@code home}. Its {@code name} is its PostgreSQL application name. */
    LedgerInstance(
            String name,
            Path home,
            DatabaseServer server,
            String database,
            LedgerApplication application,
            LedgerApplication.Settings settings) {
        this.name = name;
        toDatabase = new TcpProxy(server::port, port -> databaseLink);
        String url = "jdbc:postgresql://127.0.0.1:%d/%s?targetServerType=primary&ApplicationName=%s"
                .formatted(toDatabase.port(), database, name);
        command.add(1, "-Dledger.inbox=" + settings.side().equals("credit"));
        command.addAll(application.arguments(
                settings,
                new PostgresAccess(url, settings.role().user(), settings.role().password()),
                home.resolve(name + ".log")));
        process = RunningCommand.start(command);
    }

    RunningCommand process() {
        return process;
    }

    /** Starts a new process after the last one has ended. This switches the debit service's auditor to an inbox, while its other instance still consumes. */
    void startAgain() {
        process.close();
        command.set(1, "-Dledger.inbox=true");
        process = RunningCommand.start(command);
    }

    @Override
    public void close() {
        process.close();
        toDatabase.close();
    }
}
