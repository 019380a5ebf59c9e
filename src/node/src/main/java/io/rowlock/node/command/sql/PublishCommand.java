package io.rowlock.node.command.sql;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.CommandException.Reason;
import io.rowlock.admin.Configs;
import io.rowlock.admin.Databases;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.TopicChanges;
import io.rowlock.admin.Topics;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.session.ClientSession;
import io.rowlock.cli.session.Connection;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.node.command.CommandSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeDatabasesResponse.DescribedDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code rowlock publish}. It prepares the topic and drives the copy. The database stores all progress, so a later run continues it. */
@RegisterForReflection
@Command(
        name = "publish",
        customSynopsis = {
            "rowlock publish TABLE --topic TOPIC [OPTION]... [--SETTING=VALUE]...",
            "       rowlock publish TABLE --stop [OPTION]... [--SETTING=VALUE]...",
            "       rowlock publish --list [OPTION]... [--SETTING=VALUE]..."
        },
        description = {
            "Publish a table's rows and changes to a topic (change data capture).",
            "It finds the database in a node's settings, or else queries the cluster. After an interruption, run it again."
                    + " See docs/develop/topic-tables.md#publish-a-table."
        })
public final class PublishCommand extends ClientCommand implements Callable<Integer> {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "TABLE", arity = "0..1", description = "As in SQL, such as customer or crm.customer.")
    @Nullable
    String table;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "The topic. A missing one is created as compacted.")
    @Nullable
    String topic;

    @Mixin
    NamedDatabase database = new NamedDatabase();

    @Option(
            names = "--columns",
            paramLabel = "NAME",
            split = ",",
            description = "Publish only these columns. Default: those of the last run, or else all.")
    List<String> columns = new ArrayList<>();

    @Option(names = "--copy-again", description = "Copy all rows again, and delete the keys that the table lacks.")
    boolean copiesAgain;

    @Option(
            names = "--keep-records",
            description = "Accept a topic that has records. Keys that the table lacks stay in it.")
    boolean keepsRecords;

    @Option(names = "--stop", description = "Stop publishing the table. Its topic keeps its records.")
    boolean stops;

    @Option(names = "--list", description = "List the published tables, with their problems.")
    boolean lists;

    @Unmatched
    List<String> settingArguments = new ArrayList<>();

    private final Clock clock = new SystemClock();
    private String lastNotice = "";
    private @Nullable Connection cluster;

    public PublishCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        CommandSettings.apply(spec, settingArguments);
        return exitCode(() -> {
            boolean hasCopyOptions = topic != null || !columns.isEmpty() || copiesAgain || keepsRecords;
            if (lists
                    ? table != null || stops || hasCopyOptions
                    : table == null || (stops ? hasCopyOptions : topic == null)) {
                throw CommandException.usage(
                        "Pass TABLE --topic TOPIC, TABLE --stop, or --list. See rowlock publish --help.");
            }
            try {
                runWithLogin(database.logins(this::attachedDatabases).iterator());
            } catch (SQLException e) {
                throw failure(e);
            }
        });
    }

    private List<DescribedDatabase> attachedDatabases() {
        try (ClientSession session = cluster().open()) {
            return Databases.list(session).databases();
        }
    }

    /** Asks for the cluster's password only once. */
    private Connection cluster() {
        if (cluster == null) {
            cluster = connection();
        }
        return cluster;
    }

    /** Uses the first login that owns the table. The last one gets the error, and has the rights to list all tables. */
    private void runWithLogin(Iterator<NamedDatabase.Login> logins) throws SQLException {
        while (true) {
            try (var connection = logins.next().connect()) {
                Publications publications = new Publications(connection, this::notice);
                if (!publications.areInstalled()) {
                    throw CommandException.failed("The database " + database.name
                            + " lacks Rowlock's current functions: run rowlock install-sql first.");
                }
                if (!logins.hasNext() || (table != null && publications.owns(table))) {
                    run(publications);
                    return;
                }
            }
        }
    }

    private void run(Publications publications) throws SQLException {
        if (table == null) {
            output().table(publications.list(), "No table is published.");
        } else if (topic == null) {
            boolean stopped = publications.unpublish(table);
            output().done(
                            new Row().with("table", table).with("stopped", stopped),
                            stopped
                                    ? "Stopped publishing " + table + "."
                                    : "The table " + table + " is not published.");
        } else {
            publications.check(table, topic, columns);
            try (ClientSession session = cluster().open()) {
                start(publications, session, table, topic);
            }
            long rows = copy(publications, table, cluster().timeout());
            if (publications.hasStaleKeys(table)) {
                notice("Deleting the keys that the table lacks.");
                try (ClientSession session = cluster().open()) {
                    new StaleKeys(publications, session).delete(table, topic);
                }
                rows = copy(publications, table, cluster().timeout());
            }
            output().done(
                            new Row().with("table", table).with("topic", topic).with("copiedRows", rows),
                            "Published " + table + " to the topic " + topic + ", with a copy of "
                                    + Output.count(rows, "row") + ".");
        }
    }

    private void start(Publications publications, AdminSession session, String table, String topic)
            throws SQLException {
        String relaying = publications.clusterId();
        String reached = session.cluster().id();
        if (relaying != null && !relaying.equals(reached)) {
            throw CommandException.usage("The database " + database.name + " belongs to the cluster " + relaying
                    + ", but the command has reached the cluster " + reached + ". Check --bootstrap-server.");
        }
        boolean isMissing = Topics.existing(session, List.of(topic)).isEmpty();
        if (isMissing) {
            create(session, topic);
        }
        List<Topics.Partition> partitions = Topics.of(session, topic);
        requireNoExpiry(session, topic);
        if (!isMissing && !keepsRecords && !publications.hasTrigger(table) && hasRecords(session, partitions)) {
            throw CommandException.failed("The topic " + topic + " has records, so it could keep keys that " + table
                    + " lacks. Choose a new topic, or pass --keep-records.");
        }
        publications.publish(table, topic, columns, partitions.get(0).topicId(), copiesAgain || isMissing);
        if (keepsRecords || copiesAgain) {
            publications.setStaleKeys(table, !keepsRecords);
        }
    }

    private void create(AdminSession session, String topic) {
        try {
            TopicChanges.create(session, topic, -1, (short) -1, OutboxSource.PUBLISHED_TOPIC_CONFIGS);
            terminal.note("Created the compacted topic " + topic + ".");
        } catch (CommandException e) {
            // The relay creates it too, if the table already has its trigger.
            if (e.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                throw e;
            }
        }
    }

    private static void requireNoExpiry(AdminSession session, String topic) {
        Map<String, String> configs = Configs.ofTopic(session, topic).values();
        if (configs.getOrDefault("cleanup.policy", "").contains("delete")
                && !("-1".equals(configs.get("retention.ms")) && "-1".equals(configs.get("retention.bytes")))) {
            throw CommandException.failed(OutboxSource.expiryProblem(topic) + ".");
        }
    }

    private static boolean hasRecords(AdminSession session, List<Topics.Partition> partitions) {
        return Offsets.allRanges(session, partitions).values().stream().anyMatch(range -> range.end() > range.start());
    }

    /** Returns the number of copied rows once the topic has them all. Fails if the relay has a problem for longer than the timeout. */
    private long copy(Publications publications, String table, Duration timeout) throws SQLException {
        long shownAt = clock.monotonicNanos();
        long healthyAt = shownAt;
        long shownRows = -1;
        boolean hasMore = true;
        while (true) {
            hasMore = hasMore && publications.copyRows(table);
            long now = clock.monotonicNanos();
            boolean isDue = now - shownAt >= PROGRESS_INTERVAL.toNanos();
            if (hasMore && !isDue) {
                continue;
            }
            Publications.Progress progress = publications.progress(table);
            String problem = problem(progress);
            if (problem == null) {
                healthyAt = now;
                if (!hasMore && progress.waitingRecords() == 0) {
                    return progress.copiedRows();
                }
            } else if (now - healthyAt >= timeout.toNanos()) {
                throw CommandException.failed(problem + " Fix the cause, and run the command again.");
            }
            if (isDue) {
                shownAt = now;
                if (problem != null) {
                    notice(problem);
                } else if (progress.copiedRows() != shownRows) {
                    shownRows = progress.copiedRows();
                    notice(copied(progress));
                } else if (!hasMore || progress.isPaused()) {
                    notice("The copied rows wait in the outbox. If that lasts, rowlock doctor names the cause.");
                }
            }
            if (!hasMore) {
                AdminSession.pause(POLL);
            }
        }
    }

    private @Nullable String problem(Publications.Progress progress) {
        if (progress.parked() != null) {
            return "The relay has parked a record in v_outbox_parked (" + progress.parked() + ").";
        }
        return progress.isRelayed() ? null : "No node relays the outbox of the database " + database.name + ".";
    }

    private static String copied(Publications.Progress progress) {
        return "Copied " + progress.copiedRows()
                + (progress.estimatedRows() > progress.copiedRows() ? " of about " + progress.estimatedRows() : "")
                + " rows.";
    }

    /** Prints a line once, however often it repeats. */
    private void notice(String line) {
        if (!line.equals(lastNotice)) {
            lastNotice = line;
            terminal.note(line);
        }
    }

    private CommandException failure(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        if (state.startsWith("08") || state.startsWith("57")) {
            return new CommandException(
                    Reason.UNAVAILABLE,
                    "Cannot use the database " + database.name + ": " + describe(e)
                            + " Run the command again, and it continues where it stopped.",
                    e);
        }
        if (state.equals("42501") || state.startsWith("28")) {
            return new CommandException(
                    Reason.DENIED, describe(e) + " The option --username and PGPASSWORD select the login.", e);
        }
        return new CommandException(Reason.FAILED, describe(e), e);
    }

    /** Returns the server's message and hint as sentences, without the stack of functions. */
    static String describe(SQLException e) {
        ServerErrorMessage server = e instanceof PSQLException own ? own.getServerErrorMessage() : null;
        return server == null
                ? String.valueOf(e.getMessage())
                : server.getMessage() + "." + (server.getHint() == null ? "" : " " + server.getHint());
    }
}
