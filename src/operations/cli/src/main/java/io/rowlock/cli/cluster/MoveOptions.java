package io.rowlock.cli.cluster;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Units;
import io.rowlock.cli.terminal.Terminal;
import picocli.CommandLine.Option;

/** The options of a rebalance or a drain. */
@RegisterForReflection
final class MoveOptions {

    @Option(
            names = "--throttle",
            paramLabel = "RATE",
            description = "The bytes per second that a node sends or fetches for the moves, or 'off'. Default: 50MB.")
    String throttle = "50MB";

    @Option(names = "--max-moves", paramLabel = "COUNT", description = "The partitions that move at once. Default: 20.")
    int movesMax = 20;

    @Option(names = "--dry-run", description = "Print the moves, and change nothing.")
    boolean dryRun;

    @Option(names = "--allow-fewer-racks", description = "Empty a node even if a partition then spans fewer racks.")
    boolean allowFewerRacks;

    ReplicaMover mover(AdminSession session, Terminal terminal) {
        Long rate = throttle.equals("off") ? Long.valueOf(Long.MAX_VALUE) : Units.rate(throttle);
        if (rate == null) {
            throw CommandException.usage(
                    "--throttle is '" + throttle + "': write a rate such as 50MB or 1GiB, or off.");
        }
        if (movesMax < 1) {
            throw CommandException.usage("--max-moves is " + movesMax + ": write a number of 1 or more.");
        }
        return new ReplicaMover(session, terminal, rate, movesMax);
    }
}
