package io.rowlock.http.api.records;

import io.rowlock.admin.Deadline;
import io.rowlock.admin.Offsets;
import io.rowlock.admin.Position;
import io.rowlock.admin.json.Schema;
import io.rowlock.client.IncomingRecord;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.EventSource;
import io.rowlock.http.api.request.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The events of a search, which covers the records that exist at its start. */
final class Search implements EventSource {

    private static final Duration TIME_MAX = Duration.ofSeconds(60);
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

    static final Parameter<Integer> LIMIT = Parameter.limit("The search ends after this many matches.");

    record SearchProgress(
            long scannedRecords,
            long scannedBytes,
            int matches,

            @Schema("The scanned part of the offsets, from 0 to 1.")
            double fraction) {}

    record SearchEnd(
            @Schema(oneOf = {"complete", "match-limit", "time-limit"})
            String reason,

            SearchProgress progress,
            @Schema("Continues the search.") String cursor,

            @Schema("Partitions that were not searched to their end, because no leader responded.")
            List<Integer> unavailablePartitions) {}

    private final Call call;
    private final RecordJson json;
    private final int limit;
    private final SearchQuery query;
    private final Selection selection;
    private final boolean backward;
    private final MergedScan scan;
    private final Map<Integer, Selection.Start> starts;
    private final Deadline deadline = Deadline.after(TIME_MAX);
    private Deadline nextProgress = Deadline.after(Duration.ZERO);
    private long scannedRecords;
    private long scannedBytes;
    private int matches;

    Search(Call call, RecordJson json) {
        this.call = call;
        this.json = json;
        limit = call.parameters().get(LIMIT);
        query = new SearchQuery(call.parameters(), json, this::isCancelled);
        if (query.isEmpty()) {
            throw call.parameters().invalid("q", "is missing: give q, where, or both");
        }
        backward = PageReader.isBackward(call.parameters());
        selection = new Selection(call, backward ? Position.LATEST : Position.EARLIEST);
        starts = selection.locate();
        scan = new MergedScan(selection.scan(), starts, backward);
    }

    private boolean isCancelled() {
        return call.hasEnded() || deadline.hasPassed();
    }

    @Override
    public Next step(Events events) {
        if (nextProgress.hasPassed()) {
            events.add("progress", null, progress());
            nextProgress = Deadline.after(PROGRESS_INTERVAL);
        }
        RecordChunk found = new RecordChunk();
        scan.poll(record -> check(record, found));
        if (!found.records().isEmpty()) {
            events.add("records", null, new RecordsEvent(json.list(found.records())));
        }
        if (scan.isActive() && matches < limit && !deadline.hasPassed()) {
            return Next.NOW;
        }
        Set<Integer> unavailable = selection.unlocated();
        unavailable.addAll(scan.unavailable());
        String exceeded = matches >= limit ? "match-limit" : "time-limit";
        events.add(
                "end",
                null,
                new SearchEnd(
                        scan.isActive() ? exceeded : "complete",
                        progress(),
                        selection.cursorAt(scan.positions()),
                        List.copyOf(unavailable)));
        return Next.NEVER;
    }

    private boolean check(IncomingRecord record, RecordChunk found) {
        if (matches >= limit || found.isFull() || isCancelled()) {
            return false;
        }
        try {
            if (query.matches(record)) {
                found.add(record);
                matches++;
            }
        } catch (SearchQuery.Cancelled unfinished) {
            return false;
        }
        scannedRecords++;
        scannedBytes += RecordJson.length(record.key()) + RecordJson.length(record.value());
        return true;
    }

    private SearchProgress progress() {
        long total = 0;
        long scanned = 0;
        Map<Integer, Long> positions = scan.positions();
        for (Map.Entry<Integer, Selection.Start> each : starts.entrySet()) {
            Offsets.Range range = each.getValue().range();
            long from = range.limit(each.getValue().offset());
            total += backward ? from - range.start() : range.end() - from;
            scanned += Math.abs(range.limit(positions.getOrDefault(each.getKey(), from)) - from);
        }
        return new SearchProgress(scannedRecords, scannedBytes, matches, total == 0 ? 1.0 : (double) scanned / total);
    }
}
