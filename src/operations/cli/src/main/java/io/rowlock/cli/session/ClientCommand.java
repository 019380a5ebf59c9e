package io.rowlock.cli.session;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.InterruptOnShutdown;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.ErrorCode;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The base of the commands that talk to a cluster. Its options also apply to their subcommands. */
@RegisterForReflection
public abstract class ClientCommand {

    protected final Terminal terminal;

    @Mixin
    protected ConnectionOptions options = new ConnectionOptions();

    @Option(names = "--json", scope = ScopeType.INHERIT, order = 99, description = "Print JSON instead of text.")
    boolean json;

    protected ClientCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    protected final Output output() {
        return new Output(terminal, json);
    }

    /** Runs the action in a new session, and returns the exit code. */
    protected final int run(Consumer<ClientSession> action) {
        return exitCode(() -> inSession(connection(), action));
    }

    /** Runs the action in a new session, as a part of {@link #exitCode}. */
    protected static void inSession(Connection connection, Consumer<ClientSession> action) {
        try (ClientSession session = connection.open()) {
            action.accept(session);
        }
    }

    /** Reads the connection's settings, and may ask for a password. */
    protected final Connection connection() {
        return options.resolve(terminal);
    }

    /** Runs an action that needs no session, and returns the exit code. */
    protected final int exitCode(Runnable action) {
        try {
            action.run();
            return 0;
        } catch (CommandException e) {
            if (e.reason() != CommandException.Reason.OUTPUT_CLOSED) {
                ErrorCode error = e.error();
                terminal.note(e.getMessage() + (error == null ? "" : advice(error)));
            }
            return switch (e.reason()) {
                case FAILED -> 1;
                case USAGE -> 2;
                case UNAVAILABLE -> 3;
                case DENIED -> 4;
                case INTERRUPTED -> 130;
                case OUTPUT_CLOSED -> 141;
            };
        }
    }

    /** Returns the sentence that follows the message of an error, with a leading space, or nothing. */
    protected String advice(ErrorCode error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION -> " See rowlock topic list.";
            case GROUP_ID_NOT_FOUND -> " See rowlock group list.";
            case TRANSACTIONAL_ID_NOT_FOUND -> " See rowlock transaction list --all.";
            case DUPLICATE_RESOURCE -> " See rowlock user set-password.";
            default -> "";
        };
    }

    /** Like {@link #run}, for an action that cleans up after Ctrl-C. */
    protected final int runInterruptibly(Consumer<ClientSession> action) {
        try (InterruptOnShutdown signals = new InterruptOnShutdown()) {
            return run(action);
        }
    }
}
