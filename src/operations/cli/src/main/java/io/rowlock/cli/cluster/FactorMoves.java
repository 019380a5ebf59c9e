package io.rowlock.cli.cluster;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.FactorChange;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.ports.Backoff;
import java.time.Duration;
import java.util.List;

/** Shows and completes a {@link FactorChange}. */
public final class FactorMoves {

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(100), MoveNotes.INTERVAL);

    private FactorMoves() {}

    public static List<Row> rows(FactorChange.Remainder plan) {
        return plan.moves().stream().map(MovePlan::describe).toList();
    }

    /** Returns when every partition has its replicas, and the new ones are in the ISR. */
    public static void complete(FactorChange change, Terminal terminal) {
        MoveNotes notes = new MoveNotes(terminal);
        try {
            for (int polls = 1; ; polls++) {
                FactorChange.Remainder left = notes.patiently(change::advance);
                if (left.moves().isEmpty()) {
                    return;
                }
                notes.left(left.moves().size(), left.bytes(), left.nodesDown());
                AdminSession.pause(BACKOFF.pause(polls));
            }
        } catch (CommandException e) {
            if (e.reason() == CommandException.Reason.INTERRUPTED) {
                terminal.note("Started moves continue. To follow them, run: rowlock topic alter " + change.topic()
                        + " --replication-factor " + change.factor());
            }
            throw e;
        }
    }
}
