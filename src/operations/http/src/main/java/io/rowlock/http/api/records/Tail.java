package io.rowlock.http.api.records;

import io.rowlock.admin.CommandException;
import io.rowlock.admin.CommandException.Reason;
import io.rowlock.admin.Deadline;
import io.rowlock.admin.Position;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.client.IncomingRecord;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.EventSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The events of a live tail. It polls, so an idle tail holds neither a thread nor a connection to a leader. */
final class Tail implements EventSource {

    /** The interval of the check for new partitions, and for leaders of those without a start. */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

    /** A filter gives its thread to other tails after this time. */
    private static final Duration STEP_TIME = Duration.ofMillis(200);

    private static final Duration MATCH_TIME_MAX = Duration.ofSeconds(5);

    record TailPosition(
            @Schema("Partitions that wait for a leader.") List<Integer> unavailablePartitions) {}

    private final Selection selection;
    private final RecordScanner scan;
    private final RecordJson json;
    private final SearchQuery query;
    private Deadline matchEnd = Deadline.after(MATCH_TIME_MAX);
    private Deadline refresh = Deadline.after(REFRESH_INTERVAL);
    private @Nullable Set<Integer> reportedUnavailable;

    Tail(Call call, RecordJson json) {
        this.query = new SearchQuery(call.parameters(), json, () -> matchEnd.hasPassed());
        this.selection = new Selection(call, Position.LATEST);
        this.scan = selection.scan();
        this.json = json;
        follow(selection.locate());
    }

    private void follow(Map<Integer, Selection.Start> starts) {
        starts.forEach((partition, start) -> scan.read(partition, start.offset(), RecordScanner.ENDLESS));
    }

    @Override
    public Next step(Events events) {
        if (reportedUnavailable == null) {
            reportPosition(events);
            return Next.NOW;
        }
        RecordChunk chunk = new RecordChunk();
        boolean progress;
        try {
            if (refresh.hasPassed()) {
                scan.refresh();
                follow(selection.locate(scan.ranges(selection.unlocated())));
                refresh = Deadline.after(REFRESH_INTERVAL);
            }
            progress = scan.poll(query.isEmpty() ? chunk::add : new Filter(chunk));
        } catch (CommandException e) {
            if (e.reason() != Reason.UNAVAILABLE) {
                throw e;
            }
            // This node is stopping or may be fenced. Without a problem event, the client reconnects.
            return Next.NEVER;
        }
        if (!chunk.records().isEmpty()) {
            events.add("records", selection.cursorAt(scan.positions()), new RecordsEvent(json.list(chunk.records())));
        }
        reportPosition(events);
        return progress ? Next.NOW : Next.LATER;
    }

    /** Collects the matches of one step. It checks at least one record, however slow the fetch was. */
    private final class Filter implements RecordScanner.Visitor {

        private final RecordChunk matches;
        private @Nullable Deadline stepEnd;

        Filter(RecordChunk matches) {
            this.matches = matches;
        }

        @Override
        public boolean accept(IncomingRecord record) {
            if (stepEnd == null) {
                stepEnd = Deadline.after(STEP_TIME);
            } else if (stepEnd.hasPassed() || matches.isFull()) {
                return false;
            }
            matchEnd = Deadline.after(MATCH_TIME_MAX);
            try {
                return !query.matches(record) || matches.add(record);
            } catch (SearchQuery.Cancelled tooSlow) {
                throw new HttpProblem(
                        422,
                        "The regular expression takes more than " + MATCH_TIME_MAX.toSeconds() + " s for offset "
                                + record.offset() + " of partition " + record.partition() + ": simplify it.");
            }
        }
    }

    private void reportPosition(Events events) {
        Set<Integer> unavailable = selection.unlocated();
        unavailable.addAll(scan.failing());
        if (!unavailable.equals(reportedUnavailable)) {
            reportedUnavailable = unavailable;
            events.add("position", selection.cursorAt(scan.positions()), new TailPosition(List.copyOf(unavailable)));
        }
    }
}
