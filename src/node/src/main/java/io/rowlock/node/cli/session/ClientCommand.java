package io.rowlock.node.cli.session;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.node.cli.terminal.InterruptOnShutdown;
import io.rowlock.node.cli.terminal.Output;
import io.rowlock.node.cli.terminal.Terminal;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The base of the commands that talk to a cluster. Its options also apply to their subcommands. */
@RegisterForReflection
public abstract class ClientCommand {

    protected final Terminal terminal;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--json", scope = ScopeType.INHERIT, order = 99, description = "Print JSON instead of text.")
    boolean json;

    protected ClientCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    protected final Output output() {
        return new Output(terminal, json);
    }

    /** Runs the action in a new session, and returns the exit code. */
    protected final int run(Consumer<Session> action) {
        try (Session session = connection.open(terminal)) {
            action.accept(session);
            return 0;
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.OUTPUT_CLOSED) {
                terminal.note(String.valueOf(e.getMessage()));
            }
            return e.reason().exitCode();
        }
    }

    /** Like {@link #run}, for an action that cleans up after Ctrl-C. */
    protected final int runInterruptibly(Consumer<Session> action) {
        try (InterruptOnShutdown signals = new InterruptOnShutdown()) {
            return run(action);
        }
    }
}
