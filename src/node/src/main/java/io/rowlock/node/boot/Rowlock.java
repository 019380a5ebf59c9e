package io.rowlock.node.boot;

import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.rowlock.cli.ClientCommands;
import io.rowlock.cli.group.GroupCommand;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.node.command.RowlockCommand;
import io.rowlock.node.command.SettingArguments;
import io.rowlock.node.command.sql.NodeGroupCommand;
import io.rowlock.node.command.sql.PublishCommand;
import io.rowlock.node.command.sql.SqlCommand;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.ports.settings.ProcessText;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The main class. Runs the first startup steps, hands over to Quarkus, and turns a failure into a message and an exit
 * code.
 */
@QuarkusMain
public final class Rowlock {

    private static final System.Logger LOG = System.getLogger(Rowlock.class.getName());

    private static final Logger HIBERNATE_LOG = Logger.getLogger("org.hibernate");

    private static volatile @Nullable Launch launch;

    private Rowlock() {}

    public static void main(String... args) {
        try {
            for (int i = 0; i < args.length; i++) {
                ProcessText.check("Argument " + (i + 1), args[i]);
            }
        } catch (InvalidConfigException e) {
            System.exit(report(e));
        }
        if (!SettingArguments.areSettings(List.of(args))) {
            PrintWriter out = new PrintWriter(System.out, true, Charset.defaultCharset());
            PrintWriter err = new PrintWriter(System.err, true, Charset.defaultCharset());
            List<Object> commands = commands(Terminal.ofProcess(err));
            System.exit(RowlockCommand.execute(out, err, Rowlock::report, commands, args));
        }
        OutOfMemoryExit.install();
        try {
            launch = Launch.begin(SettingArguments.apply(List.of(args)));
        } catch (Exception e) {
            System.exit(report(e));
        }
        // If a setting fails before logging is configured, Quarkus prints all that was logged so far.
        HIBERNATE_LOG.setLevel(Level.WARNING);
        Class<? extends QuarkusApplication> application = RowlockApplication.class;
        Quarkus.run(application, Rowlock::ended, args);
    }

    /** The commands that {@link RowlockCommand} does not declare itself. */
    static List<Object> commands(Terminal terminal) {
        List<Object> commands = new ArrayList<>(ClientCommands.all(terminal));
        commands.replaceAll(each -> each instanceof GroupCommand ? new NodeGroupCommand(terminal) : each);
        commands.add(new PublishCommand(terminal));
        commands.add(new SqlCommand(terminal));
        commands.add(new RebuildCommand());
        commands.add(new RestoreCommand(terminal));
        return commands;
    }

    /** The result of the steps before Quarkus. */
    static Launch launched() {
        return Objects.requireNonNull(launch, "the node was not started by its main method");
    }

    /** The node's settings, or null if this process runs a command. */
    static @Nullable NodeSettings settings() {
        Launch node = launch;
        return node == null ? null : node.settings();
    }

    /** Stops the node, if this process runs one and not a command. */
    static void stopNode() {
        Launch node = launch;
        if (node != null) {
            node.steps().stop();
        }
    }

    private static void ended(Integer code, @Nullable Throwable failure) {
        int exitCode = failure == null ? code : report(failure);
        stopNode();
        System.exit(exitCode);
    }

    /** Prints one sentence to stderr for a problem that the operator can fix, and a stack trace for a bug. */
    private static int report(Throwable failure) {
        StartupException known = StartupErrors.explain(failure);
        if (known != null) {
            LOG.log(System.Logger.Level.DEBUG, "Cause of the failed start", failure);
            System.err.println(known.getMessage());
            return known.exitCode().code();
        }
        System.err.println("Rowlock failed to start with an unexpected error:");
        failure.printStackTrace(System.err);
        return ExitCode.UNEXPECTED.code();
    }
}
