package io.rowlock.http.api.records;

import io.rowlock.admin.Position;
import io.rowlock.admin.json.Schema;
import io.rowlock.client.IncomingRecord;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import java.util.List;
import java.util.Set;

/** Reads one page of records. */
final class PageReader {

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

    private PageReader() {}

    static boolean isBackward(Parameters parameters) {
        boolean backward = parameters.get(DIRECTION).equals("backward");
        if (backward && parameters.find(Selection.FROM) != null && parameters.find(Selection.UNTIL) != null) {
            throw parameters.invalid("until", "cannot end a backward read from a position: read a period forward");
        }
        return backward;
    }

    static RecordPage read(Call call, RecordJson json) {
        int limit = call.parameters().get(LIMIT);
        boolean backward = isBackward(call.parameters());
        Selection selection = new Selection(call, backward ? Position.LATEST : Position.EARLIEST);
        MergedScan scan = new MergedScan(selection.scan(), selection.locate(), backward);
        List<IncomingRecord> records = scan.readPage(limit, FIRST_WINDOW_MAX);
        Set<Integer> unavailable = selection.unlocated();
        unavailable.addAll(scan.unavailable());
        return new RecordPage(
                json.list(records), selection.cursorAt(scan.positions()), scan.isActive(), List.copyOf(unavailable));
    }
}
