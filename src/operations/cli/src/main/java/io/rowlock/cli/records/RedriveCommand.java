package io.rowlock.cli.records;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.redrive.Redrive;
import io.rowlock.admin.result.RedriveResult;
import io.rowlock.admin.result.SkippedRecord;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.session.ClientSession;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock redrive}. */
@RegisterForReflection
@Command(
        name = "redrive",
        description = "Return dead letters to the consumers that have failed. Each letter is sent once.")
public final class RedriveCommand extends ClientCommand implements Callable<Integer> {

    @Parameters(paramLabel = "TOPIC", description = "The dead-letter topic.")
    String topic = "";

    @Option(
            names = "--offset",
            paramLabel = "NUMBER",
            split = ",",
            description = "Send only the letters at these offsets. Default: all unsent letters.")
    List<Long> offsets = new ArrayList<>();

    @Option(
            names = "--partition",
            paramLabel = "NUMBER",
            description = "The partition of --offset, if the topic has several.")
    @Nullable
    Integer partition;

    @Option(names = "--group", paramLabel = "GROUP", description = "Leave out the letters of other groups.")
    @Nullable
    String group;

    @Option(
            names = "--every-group",
            description = "Copy the letters to their source topic, where every consumer receives them.")
    boolean everyGroup;

    public RedriveCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        return runInterruptibly(this::redrive);
    }

    private void redrive(ClientSession session) {
        if (partition != null && offsets.isEmpty()) {
            throw CommandException.usage("--partition needs --offset.");
        }
        Redrive redrive = new Redrive(() -> session, topic, group, everyGroup);
        int partitions = redrive.partitions().size();
        if (partition == null && !offsets.isEmpty() && partitions > 1) {
            throw CommandException.usage(
                    "The topic " + topic + " has " + partitions + " partitions, so --offset needs --partition.");
        }
        try {
            if (offsets.isEmpty()) {
                redrive.all(Map.of(), null);
            } else {
                redrive.select(offsets.stream()
                        .map(offset -> new Redrive.Letter(partition == null ? 0 : partition, offset))
                        .toList());
            }
        } catch (CommandException e) {
            if (redrive.result(null).redriven() > 0) {
                print(redrive.result(null));
            }
            throw e;
        }
        RedriveResult result = redrive.result(null);
        print(result);
        if (result.skipped() > 0) {
            throw CommandException.failed("Skipped " + Output.count(result.skipped(), "dead letter")
                    + ". Fix the cause, and run the command again.");
        }
    }

    private void print(RedriveResult result) {
        if (output().isJson()) {
            output().details(result, new Row());
            return;
        }
        output().done(
                        new Row(),
                        "Sent " + Output.count(result.redriven(), "dead letter")
                                + (result.targets().isEmpty() ? "" : " to " + String.join(", ", result.targets())) + "."
                                + (result.alreadySent() == 0
                                        ? ""
                                        : " An earlier redrive has sent " + result.alreadySent() + "."));
        for (SkippedRecord each : result.skippedRecords()) {
            terminal.note("Offset " + each.offset() + " of partition " + each.partition() + ": " + each.reason());
        }
    }
}
