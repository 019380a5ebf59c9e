package io.rowlock.http.api.records;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Deadline;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.records.RecordScanner;
import io.rowlock.admin.redrive.Redrive;
import io.rowlock.admin.redrive.RedriveCaller;
import io.rowlock.admin.result.RedriveResult;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Problems;
import io.rowlock.protocol.acl.AclOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operation that redrives dead letters. */
record RedriveRoutes(TopicCreations creations) {

    private static final Duration TIME_MAX = Duration.ofSeconds(5);
    private static final int LETTERS_MAX = 10_000;
    private static final int SELECTED_MAX = 1_000;

    /** Divides the two cursors of {@code until}: the ends, and where the next call continues. */
    private static final String SEPARATOR = ".";

    @Schema(name = "Redrive", value = "Either all, or letters, or partition and offset.")
    record RedriveRequest(
            @Input boolean all,

            @Schema("With all, the value from an earlier response. Default is the current end offsets.")
            @Input(maxLength = 1 << 20)
            @Nullable
            String until,

            @Schema("At most 1,000.") @Input(notEmpty = true)
            List<SelectedLetter> letters,

            @Input(min = 0) @Nullable Integer partition,
            @Input(min = 0) @Nullable Long offset,

            @Schema("Leaves out the letters of other groups.") @Input(notEmpty = true, maxLength = 32_767) @Nullable
            String group,

            @Schema("Copies the letters to their source topics, where every consumer receives them.") @Input
            boolean everyGroup) {}

    record SelectedLetter(
            @Input(required = true, min = 0) Integer partition,
            @Input(required = true, min = 0) Long offset) {}

    void register(OperationGroup api) {
        api.post("/topics/{topic}/redrive", "redrive", "Return dead letters to the consumers that have failed")
                .description("""
                        Copies key, value and headers to the topic `redrive.<group>.<source topic>`, which only the failed group reads.
                        If the group does not read it, the copy goes to the source topic, unless it would affect another consumer. The letter is then skipped.
                        The first call for a group waits up to 15 seconds for its consumers. The dead letters stay in their topic.

                        Each letter is sent once, so a call can be repeated. The progress is stored as the offsets of the group `rowlock-redrive.<topic>`.
                        With `all`, a call works for about 5 seconds. While `complete` is false, repeat it with the response's `until`.
                        A call stops at the first failure. The status is 409 while another redrive of the topic runs on any node.
                        """)
                .accepts(RedriveRequest.class)
                .returns(200, RedriveResult.class, "The counts of this call.", this::redrive);
    }

    private RedriveResult redrive(Call call, RedriveRequest body) {
        List<Redrive.Letter> selected = selection(body);
        Redrive redrive = new Redrive(
                new Request(call, creations, Deadline.after(TIME_MAX)),
                call.name("topic"),
                body.group(),
                body.everyGroup());
        try {
            if (!body.all()) {
                redrive.select(selected);
                return redrive.result(null);
            }
            List<SortedMap<Integer, Long>> until = body.until() == null
                    ? List.of()
                    : Stream.of(body.until().split("\\" + SEPARATOR, 2))
                            .map(text -> Cursor.parse(text)
                                    .check(redrive.partitions())
                                    .offsets())
                            .toList();
            redrive.all(until.size() > 1 ? until.get(1) : Map.of(), until.isEmpty() ? null : until.get(0));
            return redrive.result(text(redrive, redrive.ends()) + SEPARATOR + text(redrive, redrive.positions()));
        } catch (CommandException e) {
            throw withCounts(Problems.of(e), redrive.result(null));
        } catch (HttpProblem e) {
            throw withCounts(e, redrive.result(null));
        }
    }

    private static List<Redrive.Letter> selection(RedriveRequest body) {
        boolean isSingle = body.partition() != null || body.offset() != null;
        if (Stream.of(body.all(), !body.letters().isEmpty(), isSingle)
                                .filter(isGiven -> isGiven)
                                .count()
                        != 1
                || (!body.all() && body.until() != null)) {
            throw Problems.invalid(
                    "Give either the field all, perhaps with until, or the field letters, or the fields partition and offset.");
        }
        if (!body.letters().isEmpty()) {
            if (body.letters().size() > SELECTED_MAX) {
                throw Problems.invalid("The field letters has " + body.letters().size() + " elements, but the limit is "
                        + SELECTED_MAX + ": split the request.");
            }
            return body.letters().stream()
                    .map(each -> new Redrive.Letter(each.partition(), each.offset()))
                    .toList();
        }
        if (body.all()) {
            return List.of();
        }
        if (body.partition() == null || body.offset() == null) {
            throw Problems.invalid("The field " + (body.partition() == null ? "partition" : "offset") + " is missing.");
        }
        return List.of(new Redrive.Letter(body.partition(), body.offset()));
    }

    private static String text(Redrive redrive, SortedMap<Integer, Long> offsets) {
        return new Cursor(
                        Cursor.hash(redrive.partitions()), redrive.partitions().size(), offsets)
                .text();
    }

    private static HttpProblem withCounts(HttpProblem problem, RedriveResult done) {
        return problem.with("redriven", done.redriven())
                .with("skipped", done.skipped())
                .with("skippedRecords", done.skippedRecords());
    }

    private record Request(Call call, TopicCreations creations, Deadline deadline) implements RedriveCaller {

        @Override
        public AdminSession session() {
            return call.session();
        }

        @Override
        public RecordScanner scanner(String topic, boolean committed) {
            return call.scanner(topic, committed);
        }

        @Override
        public void requireWrite(String topic) {
            call.require(AclOperation.WRITE, topic);
        }

        @Override
        public long createdAtMillis(String topic) {
            return creations.millis(topic);
        }

        @Override
        public boolean mustPause(long letters) {
            return letters >= LETTERS_MAX || deadline.hasPassed() || call.hasEnded() || call.isThrottled();
        }
    }
}
