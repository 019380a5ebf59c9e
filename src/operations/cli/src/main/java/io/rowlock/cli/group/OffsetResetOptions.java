package io.rowlock.cli.group;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.OffsetReset;
import io.rowlock.admin.Position;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code group reset-offsets}, which select the partitions and their new offsets. */
@RegisterForReflection
final class OffsetResetOptions {

    @Option(names = "--to", paramLabel = "POSITION", description = "The new position: " + Position.LOCAL_SYNTAX + ".")
    @Nullable
    String position;

    @Option(names = "--shift-by", paramLabel = "COUNT", description = "Move the offsets forwards, or back if negative.")
    @Nullable
    Integer shift;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "Default: all topics in which the group has an offset.")
    @Nullable
    String topic;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "NUMBER",
            split = ",",
            description = "Only these partitions of the topic.")
    @Nullable
    List<Integer> indexes;

    @Option(names = "--dry-run", description = "Print the new offsets, and change nothing.")
    boolean dryRun;

    OffsetReset.Request request() {
        if ((position == null) == (shift == null)) {
            throw CommandException.usage("Pass either --to or --shift-by.");
        }
        if (indexes != null && topic == null) {
            throw CommandException.usage("--partition needs --topic.");
        }
        return new OffsetReset.Request(
                position == null ? null : Position.parseLocal("--to", position, ZoneId.systemDefault()),
                Objects.requireNonNullElse(shift, 0),
                topic,
                indexes);
    }
}
