package io.rowlock.node.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.cli.ArgumentForms;
import io.rowlock.ports.DidYouMean;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/**
 * Handles every command line that does not start a node.
 *
 * <p>To add a command, list it in {@code subcommands} and annotate it with {@link RegisterForReflection} for the native image. A
 * command that takes settings passes its {@link Unmatched} arguments to {@link CommandSettings#apply}.
 */
@RegisterForReflection
@Command(
        name = "rowlock",
        customSynopsis = {"rowlock [--SETTING=VALUE]...", "       rowlock COMMAND [ARGUMENT]..."},
        description = {
            "",
            "Starts a Rowlock node, or runs a command. 'rowlock' is the archive's bin/rowlock, or 'java -jar quarkus-run.jar'.",
            "",
            "Settings come from the command line, the environment (ROWLOCK_NODE_ID=2) and config/application.properties,"
                    + " in that order. docs/reference/configuration.md lists them all. Common settings and defaults:",
            "",
            "  --rowlock.node-id=1",
            "  --rowlock.data-dir=data",
            "  --rowlock.listeners.client.host=127.0.0.1",
            "  --rowlock.listeners.client.port=9092",
            "  --rowlock.broker.log.retention.hours=168   (Kafka's broker settings)",
            "  --quarkus.http.port=8080                   (console, HTTP API, health, metrics)",
            "  --quarkus.datasource.jdbc.url=             (empty: embedded PostgreSQL)",
            ""
        },
        exitCodeListHeading = "%nExit codes of a node:%n",
        exitCodeList = {
            "1:Unexpected failure",
            "2:Invalid setting or argument",
            "3:The data directory cannot be used",
            "4:PostgreSQL cannot be used",
            "5:Another node has this node id",
            "6:A listener address cannot be used",
            "143:Stopped by SIGTERM"
        },
        subcommands = {
            CheckSubcommand.class,
            SqlScriptSubcommand.class,
            InstallSqlSubcommand.class,
            CompletionSubcommand.class,
            VersionSubcommand.class
        })
public final class RowlockCommand implements Callable<Integer> {

    private static final String HELP = "help";

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print this help and exit.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print the version and exit.")
    boolean version;

    @Unmatched
    List<String> unmatched = new ArrayList<>();

    /**
     * Runs a command line that has more than settings, and returns the exit code.
     *
     * @param report prints the failure of a command and returns its exit code
     * @param commands further commands, from packages that depend on this one
     */
    public static int execute(
            PrintWriter out, PrintWriter err, ToIntFunction<Throwable> report, List<Object> commands, String... typed) {
        String[] arguments = ArgumentForms.standard(typed);
        CommandLine line = new CommandLine(new RowlockCommand());
        needed(commands, arguments).forEach(line::addSubcommand);
        line.setOut(out)
                .setErr(err)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOverwrittenOptionsAllowed(true)
                .setAllowOptionsAsOptionParameters(true)
                .setParameterExceptionHandler(RowlockCommand::reject)
                .setExecutionExceptionHandler((failure, command, parsed) -> report.applyAsInt(failure))
                .setExecutionStrategy(RowlockCommand::run);
        line.getCommandSpec().version("Rowlock " + Version.number());
        rejectUnmatched(line);
        arrangeHelp(line);
        return line.execute(arguments);
    }

    /** Subcommands inherit the root's tolerance for unmatched arguments, and would ignore them. */
    private static void rejectUnmatched(CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            command.setUnmatchedArgumentsAllowed(
                    !command.getCommandSpec().unmatchedArgsBindings().isEmpty());
            rejectUnmatched(command);
        }
    }

    /** Returns only the command that the first argument names, if any. Picocli is slow to read the options of all. */
    private static List<Object> needed(List<Object> commands, String[] arguments) {
        for (Object command : commands) {
            if (arguments.length > 0
                    && command.getClass().getAnnotation(Command.class).name().equals(arguments[0])) {
                return List.of(command);
            }
        }
        return commands;
    }

    /** Rejects arguments before a command's name, which the command would not see. */
    private static int run(CommandLine.ParseResult parsed) {
        if (parsed.hasSubcommand() && !parsed.unmatched().isEmpty()) {
            throw new ParameterException(
                    parsed.commandSpec().commandLine(),
                    "The command '" + parsed.subcommand().commandSpec().name() + "' must be the first argument.");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int reject(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        command.getErr().println(failure.getMessage());
        if (command.getParent() == null) {
            return CommandLine.ExitCode.USAGE;
        }
        if (!talksToACluster(command) || !command.getSubcommands().isEmpty()) {
            command.usage(command.getErr());
        } else {
            command.getErr().println("See " + command.getCommandSpec().qualifiedName() + " --help.");
        }
        return CommandLine.ExitCode.USAGE;
    }

    private static boolean talksToACluster(CommandLine command) {
        return command.getCommandSpec().findOption("--bootstrap-server") != null;
    }

    /** Shortens the help, which would list every connection option in the synopsis, and between the command's own options. */
    private static void arrangeHelp(CommandLine command) {
        if (talksToACluster(command)) {
            command.getCommandSpec()
                    .usageMessage()
                    .abbreviateSynopsis(true)
                    .sortOptions(false)
                    .longOptionsMaxWidth(30)
                    .width(120);
        }
        command.getSubcommands().values().forEach(RowlockCommand::arrangeHelp);
    }

    @Override
    public Integer call() {
        CommandLine line = spec.commandLine();
        String argument = unmatched.stream()
                .filter(word -> !SettingArguments.isSetting(word))
                .findFirst()
                .orElse("--");
        if (argument.equals(HELP)) {
            line.usage(line.getOut());
            return CommandLine.ExitCode.OK;
        }
        if (argument.matches("[a-z][a-z-]*") && argument.equals(unmatched.get(0))) {
            String hint = DidYouMean.hint(argument, line.getSubcommands().keySet());
            throw new ParameterException(
                    line, "Unknown command '" + argument + "'" + (hint.isEmpty() ? ": see --help." : hint));
        }
        throw new ParameterException(line, SettingArguments.problem(argument));
    }
}
