package io.rowlock.node.command.sql;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.node.command.ApplicationDatabase;
import io.rowlock.node.command.CommandSettings;
import io.rowlock.node.config.files.NodeConfigReader;
import io.rowlock.sql.SourceSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Parses the arguments of {@link PositionMoves}, and connects to both databases. */
@RegisterForReflection
@Command(
        name = "move-positions",
        customSynopsis = "rowlock group move-positions JDBC_URL [OPTION]... [--SETTING=VALUE]...",
        description = {
            "Adapt the offsets in an application's database to promoted topics, restored topics or a restored cluster.",
            "It reads the cluster's database with a node's settings, as rowlock sql does, and takes no connection option.",
            "The password for JDBC_URL comes from the environment variable PGPASSWORD."
        })
final class MovePositionsCommand implements Callable<Integer> {

    @Spec
    CommandSpec spec = CommandSpec.create();

    @ParentCommand
    @Nullable
    NodeGroupCommand group;

    @Mixin
    ApplicationDatabase application = new ApplicationDatabase();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            split = ",",
            description = "Only these topics.")
    Set<String> topics = new HashSet<>();

    @Option(names = "--force", description = "Also lower the offsets that have changed since the cluster's restore.")
    boolean force;

    @Mixin
    Preview preview = new Preview();

    @Unmatched
    List<String> settingArguments = new ArrayList<>();

    @Override
    public Integer call() {
        for (String option : List.of("--bootstrap-server", "--profile", "--command-config")) {
            if (Stream.of(spec, spec.parent())
                    .anyMatch(each -> each.commandLine().getParseResult().hasMatchedOption(option))) {
                throw new ParameterException(
                        spec.commandLine(), option + " does not select the cluster here: pass a node's settings.");
            }
        }
        CommandSettings.apply(spec, settingArguments);
        SourceSettings target = application.settings(spec.commandLine(), "move the positions");
        return Objects.requireNonNull(group).execute((terminal, output) -> {
            try (Connection cluster =
                            ClusterDatabase.of(NodeConfigReader.read()).connect();
                    Connection connection = target.connect()) {
                move(new PositionMoves(cluster, connection, topics, force), terminal, output);
            } catch (SQLException e) {
                throw new CommandException(
                        CommandException.Reason.FAILED,
                        "Cannot move the positions in " + application.shownUrl() + ": "
                                + String.valueOf(e.getMessage()).replaceAll("\\s+", " "),
                        e);
            }
        });
    }

    /** The first run is rolled back, so that no lock is held while the user reads its result. */
    private void move(PositionMoves moves, Terminal terminal, Output output) throws SQLException {
        PositionMoves.Result planned = moves.run(false);
        planned.warnings().forEach(terminal::note);
        List<Row> rows = planned.moved();
        if (!rows.isEmpty()) {
            if (!preview.proceeds(
                    terminal,
                    rows,
                    "Move " + Output.count(rows.size(), "position") + "? Their consumers must be stopped.")) {
                return;
            }
            rows = moves.run(true).moved();
        }
        output.table(rows, "No position has to move.");
    }
}
