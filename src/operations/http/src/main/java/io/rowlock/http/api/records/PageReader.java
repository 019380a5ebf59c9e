package io.rowlock.http.api.records;

import io.rowlock.admin.Deadline;
import io.rowlock.admin.Position;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads one page of records. */
final class PageReader {

    private static final Duration TIME_MAX = Duration.ofSeconds(5);

    private static final int FIRST_WINDOW_MAX = 32;

    static final Parameter<Integer> LIMIT = Parameter.limit("The most records to return.");
    static final Parameter<String> DIRECTION = Parameter.choice(
                    "direction",
                    "Forward reads from `from`, by default `earliest`. "
                            + "Backward reads the records before `from`, by default `latest`, newest first.",
                    "forward",
                    "backward")
            .withDefault("forward");

    record RecordPage(
            List<ShownRecord> items,

            @Schema("The position after this page. A forward cursor also finds records that arrive later.")
            String cursor,

            boolean more,

            @Schema("Partitions that were skipped, because no leader responded.")
            List<Integer> unavailablePartitions) {}

    private final Selection selection;
    private final RecordScanner scan;
    private final int limit;
    private final boolean backward;
    private final MergedPage page;
    private final Map<Integer, Selection.Start> starts;
    private final Set<Integer> unavailable;
    private final Deadline deadline;
    private final Map<Integer, Long> positions = new TreeMap<>();

    PageReader(Call call) {
        limit = call.parameters().get(LIMIT);
        backward = call.parameters().get(DIRECTION).equals("backward");
        selection = new Selection(call, backward ? Position.LATEST : Position.EARLIEST);
        scan = selection.scan();
        page = new MergedPage(limit, backward);
        starts = selection.locate();
        unavailable = selection.unlocated();
        deadline = Deadline.after(TIME_MAX);
    }

    RecordPage read(RecordJson json) {
        boolean timedOut = backward ? readBackward() : readForward();
        positions.putAll(page.resumeAt());
        return new RecordPage(
                json.list(page.records()),
                selection.cursorAt(positions),
                timedOut || !page.resumeAt().isEmpty(),
                List.copyOf(unavailable));
    }

    /** Returns whether the time ran out. */
    private boolean readForward() {
        starts.forEach((partition, start) ->
                scan.read(partition, start.offset(), start.range().end()));
        while (scan.isActive() && !deadline.hasPassed()) {
            scan.pollOrPause(page::offer);
            page.resumeAt().keySet().forEach(scan::stop);
        }
        positions.putAll(scan.positions());
        unavailable.addAll(scan.isActive() ? scan.failing() : scan.unfinished());
        return scan.isActive();
    }

    /** Returns whether the time ran out. */
    private boolean readBackward() {
        BackwardReader reader = new BackwardReader(scan, page, limit);
        boolean timedOut = reader.read(starts, FIRST_WINDOW_MAX, deadline);
        positions.putAll(reader.positions());
        unavailable.addAll(reader.unavailable());
        return timedOut;
    }
}
