package io.rowlock.cli.topic;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Configs;
import io.rowlock.admin.FactorChange;
import io.rowlock.admin.TopicChanges;
import io.rowlock.cli.cluster.FactorMoves;
import io.rowlock.cli.settings.SettingOptions;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code topic alter}, and its steps. All checks and questions come before the first change. */
@RegisterForReflection
final class AlterOptions {

    @Mixin
    SettingOptions settings = new SettingOptions();

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "COUNT",
            description = "The new number of partitions.")
    @Nullable
    Integer partitions;

    @Option(
            names = {"-r", "--replication-factor", "--replicas"},
            paramLabel = "COUNT",
            description = "The new number of replicas. The command waits until they have all records.")
    @Nullable
    Short factor;

    @Option(names = "--dry-run", description = "Check the changes, say what they would lose, and change nothing.")
    boolean dryRun;

    void run(AdminSession session, String topic, Terminal terminal, Output output, Confirmation confirmation) {
        if (settings.isEmpty() && partitions == null && factor == null) {
            throw CommandException.usage(
                    "There is nothing to change: pass --config, --delete-config, --partitions or --replication-factor.");
        }
        if (factor != null && factor < 1) {
            throw CommandException.usage("--replication-factor is " + factor + ": write a number of 1 or more.");
        }
        FactorChange replicas = factor == null ? null : new FactorChange(session, topic, factor);
        List<Row> moves = replicas == null ? List.of() : confirm(replicas, terminal, confirmation);
        if (partitions != null) {
            TopicChanges.addPartitions(session, topic, partitions, true);
            if (!dryRun) {
                confirmation.require(
                        terminal,
                        "More partitions change where keys go, and cannot be removed. Grow " + topic + " to "
                                + partitions + "?");
            }
        }
        settings.apply(Configs.ofTopic(session, topic), dryRun, terminal, confirmation);
        if (dryRun) {
            output.table(moves, "The changes are valid. Nothing was changed.");
            return;
        }
        if (partitions != null) {
            TopicChanges.addPartitions(session, topic, partitions, false);
        }
        if (replicas != null) {
            FactorMoves.complete(replicas, terminal);
        }
        output.done(new Row().with("topic", topic), "Altered the topic " + topic + ".");
    }

    /** Returns the moves. Only a reduction can lose anything, so only that needs a confirmation. */
    private List<Row> confirm(FactorChange replicas, Terminal terminal, Confirmation confirmation) {
        FactorChange.Remainder plan = replicas.preview(settings.values());
        if (plan.lowers()) {
            terminal.note("This deletes copies of the records. "
                    + (replicas.factor() == 1
                            ? "The loss of one disk then loses records."
                            : "The loss of " + replicas.factor() + " disks can then lose records."));
            if (!dryRun) {
                confirmation.require(
                        terminal,
                        "Lower the replication factor of " + replicas.topic() + " to " + replicas.factor() + "?");
            }
        }
        return FactorMoves.rows(plan);
    }
}
