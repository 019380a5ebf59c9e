package io.rowlock.node.command.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.LineReader;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.node.command.SettingArguments;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.store.database.DatabaseUrl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** Runs SQL from an argument, a file, standard input or a prompt. */
@RegisterForReflection
@Command(
        name = "sql",
        customSynopsis = "rowlock sql [OPTION]... [--SETTING=VALUE]... [SQL]",
        description = {
            "Run SQL in the cluster's database, with the node's settings and login.",
            "Without SQL or a file, it reads standard input. See docs/reference/command-line.md#run-sql.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Done",
            "1:A statement failed, or a transaction was left open",
            "2:Invalid setting, argument or input",
            "4:PostgreSQL cannot be used"
        })
public final class SqlCommand implements Callable<Integer> {

    private static final String RESULT_TOO_LARGE = "Result set exceeded maxResultBuffer";

    private final Terminal terminal;

    @Option(
            names = {"-c", "--command"},
            paramLabel = "SQL",
            description = "The statements, as psql takes them.")
    @Nullable
    String command;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Read the statements from this file.")
    @Nullable
    Path file;

    @Option(names = "--json", description = "Print each result as a JSON array.")
    boolean json;

    @Option(
            names = "--env",
            description = "Print the variables that psql and drivers need, with the password, for eval.")
    boolean printVariables;

    @Option(
            names = "--dump",
            paramLabel = "FILE",
            description =
                    "Write the embedded PostgreSQL of a stopped node to this file, for pg_restore. Needs pg_dump.")
    @Nullable
    Path dump;

    @Option(
            names = "--move-to",
            paramLabel = "JDBC_URL",
            description = "Move the embedded PostgreSQL of a stopped node into this empty database.")
    @Nullable
    String moveTo;

    @Option(
            names = "--username",
            paramLabel = "NAME",
            description = "The nodes' role in the database of --move-to. The password comes from PGPASSWORD.")
    @Nullable
    String username;

    /** Settings, and the SQL, which may start with a comment and so look like an option. */
    @Unmatched
    List<String> arguments = new ArrayList<>();

    public SqlCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws SQLException {
        try {
            List<String> scripts = new ArrayList<>(command == null ? List.of() : List.of(command));
            List<String> settings = new ArrayList<>();
            arguments.forEach(argument -> (isSetting(argument) ? settings : scripts).add(argument));
            if (scripts.size()
                            + (printVariables ? 1 : 0)
                            + Stream.of(file, dump, moveTo)
                                    .filter(Objects::nonNull)
                                    .count()
                    > 1) {
                throw CommandException.usage(
                        "Give only one of SQL, --file, --env, --dump and --move-to, and put the SQL in quotes.");
            }
            if (username != null && moveTo == null) {
                throw CommandException.usage("--username is only for --move-to. Other commands use the node's login.");
            }
            NodeConfigReader.Result config = NodeConfigReader.read(SettingArguments.apply(settings));
            if (moveTo != null) {
                EmbeddedMove.run(config, moveTo, username);
                terminal.note("The database has moved. Set quarkus.datasource.jdbc.url="
                        + DatabaseUrl.withoutSecrets(moveTo) + " and the login, and start the node.");
                return 0;
            }
            if (dump != null) {
                EmbeddedDump.write(config, dump);
                terminal.note(
                        "Wrote " + dump + ". If the node starts on its embedded PostgreSQL again, take a new dump.");
                return 0;
            }
            ClusterDatabase database = ClusterDatabase.of(config);
            if (printVariables) {
                print(database.exports());
            } else if (file != null) {
                runFile(database, file);
            } else if (scripts.isEmpty()) {
                run(database, terminal.in(), terminal.isInteractive());
            } else {
                run(database, lines(new ByteArrayInputStream(scripts.get(0).getBytes(UTF_8))), false);
            }
            return 0;
        } catch (CommandException e) {
            if (e.reason() == CommandException.Reason.OUTPUT_CLOSED) {
                return 141;
            }
            String.valueOf(e.getMessage()).lines().forEach(terminal::note);
            return switch (e.reason()) {
                case USAGE -> 2;
                case UNAVAILABLE -> 4;
                default -> 1;
            };
        }
    }

    private static boolean isSetting(String argument) {
        if (argument.matches("(?s)--(rowlock|quarkus)\\.[^=\\s]+=.*")) {
            return true;
        }
        if (argument.matches("(?s)--?[A-Za-z][\\w.-]*(=.*)?")) {
            throw CommandException.usage(
                    "Unknown option '" + argument.replaceFirst("(?s)=.*", "") + "'. See rowlock sql --help.");
        }
        return false;
    }

    private LineReader lines(InputStream in) {
        return new LineReader(in, terminal::note);
    }

    private void runFile(ClusterDatabase database, Path path) throws SQLException {
        try (InputStream in = Files.newInputStream(path)) {
            run(database, lines(in), false);
        } catch (IOException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE,
                    "Cannot read " + path + ": " + (e instanceof NoSuchFileException ? "it does not exist." : e),
                    e);
        }
    }

    private void run(ClusterDatabase database, LineReader input, boolean prompts) throws SQLException {
        StatementSplitter splitter = new StatementSplitter();
        try (SqlSession session = new SqlSession(database.connect(), terminal, json)) {
            session.applyTimeSettings();
            if (prompts) {
                terminal.note("End each statement with a semicolon, and leave with Ctrl-D.");
            }
            while (true) {
                if (prompts) {
                    print(splitter.isBetweenStatements() ? "=> " : "-> ");
                }
                String line = next(input);
                if (line == null
                        || (splitter.isBetweenStatements() && line.strip().matches("\\\\q|quit|exit"))) {
                    break;
                }
                if (splitter.isBetweenStatements() && line.strip().startsWith("\\")) {
                    report(
                            CommandException.usage("Line " + input.number() + " is a command of psql, not SQL."
                                    + " To use psql, first run: eval \"$(rowlock sql --env)\""),
                            prompts);
                } else {
                    runAll(session, splitter.add(line), prompts);
                }
            }
            runAll(session, splitter.end(), prompts);
            if (session.isInTransaction()) {
                throw CommandException.failed("The input ends in a transaction, which is rolled back: add COMMIT.");
            }
        }
    }

    private void runAll(SqlSession session, List<StatementSplitter.Sql> statements, boolean prompts)
            throws SQLException {
        for (StatementSplitter.Sql statement : statements) {
            try {
                session.run(statement.text());
            } catch (SQLException e) {
                String cause = String.valueOf(e.getMessage()).startsWith(RESULT_TOO_LARGE)
                        ? SqlResult.TOO_LARGE
                        : e.getMessage();
                String state = e.getSQLState() == null ? "" : " with SQLSTATE " + e.getSQLState();
                String where = prompts ? "" : "The statement in line " + statement.line() + " failed" + state + ".\n";
                report(
                        new CommandException(CommandException.Reason.FAILED, where + cause, e),
                        prompts && !session.isClosed());
            }
        }
    }

    /** A script ends at its first error, and a prompt continues. */
    private void report(CommandException error, boolean continues) {
        if (!continues) {
            throw error;
        }
        String.valueOf(error.getMessage()).lines().forEach(terminal::note);
    }

    private static @Nullable String next(LineReader input) {
        byte[] line = input.next();
        try {
            return line == null
                    ? null
                    : UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
        } catch (CharacterCodingException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE,
                    "SQL must be UTF-8, so the script ends before line " + input.number() + ".",
                    e);
        }
    }

    private void print(String text) {
        terminal.write(text.getBytes(UTF_8));
        terminal.flush();
    }
}
