package io.rowlock.http.api.records;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.CommandException;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.EventStreams;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Problems;
import io.rowlock.http.api.request.Routes;
import io.rowlock.http.json.Input;
import io.rowlock.http.json.Int64;
import io.rowlock.http.json.Schema;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operations on a topic's records. */
public final class RecordRoutes {

    private static final Parameter<Integer> PARTITION = Parameter.integer("partition", 0, Integer.MAX_VALUE, "");
    private static final Parameter<Long> OFFSET = Parameter.offset("offset", "");

    record NewRecords(
            @Input(required = true) List<NewRecord> records,

            @Schema("Encodes each key, which must be JSON, with this subject's latest schema.")
            @Input(notEmpty = true)
            @Nullable
            String keySubject,

            @Schema("Like keySubject, for the values.") @Input(notEmpty = true) @Nullable
            String valueSubject,

            @Schema("The Protobuf message type of the keys. Default is the schema's first.")
            @Input(notEmpty = true)
            @Nullable
            String keyMessage,

            @Schema("Like keyMessage, for the values.") @Input(notEmpty = true) @Nullable
            String valueMessage) {}

    @Schema("An omitted key or value is null.")
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record NewRecord(
            @Input byte @Nullable [] key,
            @Input byte @Nullable [] value,
            @Input List<NewHeader> headers,
            @Input(min = 0) @Nullable Integer partition,

            @Schema("Milliseconds since 1970. Default is now.") @Input(min = 0) @Nullable
            Long timestamp) {}

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record NewHeader(
            @Input(required = true) String name, @Input byte @Nullable [] value) {}

    record ProduceResults(
            @Schema("In the order of the request.") List<ProduceResult> items) {}

    @JsonInclude(NON_NULL)
    record ProduceResult(
            int partition,
            @Int64 @Nullable Long offset,
            @Schema("Kafka's name of the error.") @Nullable String error,
            @Nullable String detail) {}

    @Schema(name = "Redrive", value = "Either all, or partition and offset.")
    record RedriveRequest(
            @Input boolean all,

            @Schema("With all, the end offsets from an earlier response. Default is the current end offsets.")
            @Input(maxLength = 1 << 20)
            @Nullable
            String until,

            @Input(min = 0) @Nullable Integer partition,
            @Input(min = 0) @Nullable Long offset) {}

    private final RecordDecoder decoder;

    public RecordRoutes(RecordDecoder decoder) {
        this.decoder = decoder;
    }

    public void register(Routes routes, EventStreams tails, EventStreams searches) {
        OperationGroup api = routes.group("Records");
        api.get("/topics/{topic}/records", "readRecords", "Read a page of records")
                .description("""
                        The records of each partition are in offset order, and partitions are merged by timestamp.
                        For the newest N records, use `direction=backward&limit=N`. For the next page, repeat the request with its `cursor`.
                        A page also ends after 8 MiB or 5 seconds, so only `more` tells whether it is the last.
                        """)
                .parameters(Selection.PARAMETERS)
                .parameters(PageReader.DIRECTION, PageReader.LIMIT)
                .large()
                .returns(PageReader.RecordPage.class, "The records.", call -> new PageReader(call).read(json(call)));
        api.post("/topics/{topic}/records", "produceRecords", "Produce records")
                .description("""
                        Uses `acks=all` and Kafka's default partitioner. Records for one partition keep their order.
                        A retry after a leader change can write a record twice. If no record is written, the response is a problem.
                        If a key or value does not match its schema, no record is written.
                        """)
                .accepts(NewRecords.class)
                .returnsMultiStatus(
                        ProduceResults.class,
                        "All records are written.",
                        "Some records failed, and have an `error`.",
                        results -> results.items().stream().anyMatch(result -> result.error() != null),
                        this::produce);
        api.get("/topics/{topic}/partitions/{partition}/records/{offset}", "getRecord", "Read one record")
                .description(
                        "Returns up to 4 MiB of the key and of the value, and up to 1,000 headers of 256 KiB each and 1 MiB in total.")
                .parameters(PARTITION, OFFSET, Selection.ISOLATION)
                .large()
                .returns(ShownRecord.class, "The record.", this::single);
        api.post("/topics/{topic}/redrive", "redrive", "Send dead letters back to their source topics")
                .description("""
                        Copies key, value and headers to the source partition, without the dead-letter headers. The dead letters stay in their topic.

                        `all` stores its progress as the offsets of the group `rowlock-redrive.<topic>`, so a later call sends only newer dead letters.
                        A call works for about 5 seconds. While `complete` is false, repeat it with the response's `until`.
                        It stops at the first failure, and the next call continues there. The status is 409 while another `all` runs on any node.
                        """)
                .accepts(RedriveRequest.class)
                .returns(200, Redrive.RedriveResult.class, "The counts of this call.", RecordRoutes::redrive);
        registerStreams(api, tails, searches);
    }

    private void registerStreams(OperationGroup api, EventStreams tails, EventStreams searches) {
        api.get("/topics/{topic}/tail", "tailRecords", "Follow a topic with server-sent events")
                .description("""
                        Starts at `from`, by default `latest`. Each event's id is a cursor, which any node accepts as `Last-Event-ID` or `cursor`.
                        An idle stream has a comment line every 10 seconds. With `q` or `where`, the stream has only the records that match.

                        | event | data |
                        | --- | --- |
                        | `position` | `TailPosition`: first, and whenever the unavailable partitions change |
                        | `records` | `RecordsEvent` |
                        | `problem` | `Problem`: the stream ends, and the client should not reconnect |
                        """)
                .parameters(Selection.PARAMETERS)
                .parameters(SearchQuery.PARAMETERS)
                .streams(
                        tails,
                        List.of(Tail.TailPosition.class, RecordsEvent.class),
                        call -> new Tail(call, json(call)));
        api.get("/topics/{topic}/search", "searchRecords", "Search records, with server-sent events")
                .description("""
                        Scans from `from`, by default `earliest`, to the current end offsets, for at most 60 seconds.
                        With `direction=backward`, the newest matches come first. It needs `q`, `where`, or both.
                        It also searches the JSON of keys and values that have a schema. Close the connection to cancel the search.

                        | event | data |
                        | --- | --- |
                        | `progress` | `SearchProgress`: first, and then up to 5 times a second |
                        | `records` | `RecordsEvent`: matches |
                        | `end` | `SearchEnd`: the stream ends. Close an `EventSource` now, or it searches again |
                        | `problem` | `Problem`: the stream ends |
                        """)
                .parameters(Selection.PARAMETERS)
                .parameters(SearchQuery.PARAMETERS)
                .parameters(PageReader.DIRECTION, Search.LIMIT)
                .streams(
                        searches,
                        List.of(Search.SearchProgress.class, RecordsEvent.class, Search.SearchEnd.class),
                        call -> new Search(call, json(call)));
    }

    private RecordJson json(Call call) {
        return new RecordJson(call, decoder);
    }

    private ShownRecord single(Call call) {
        String topic = call.name("topic");
        int partition = call.parameters().get(PARTITION);
        long offset = call.parameters().get(OFFSET);
        return json(call)
                .single(new RecordScanner(call, topic, Selection.isCommitted(call.parameters()))
                        .require(partition, offset));
    }

    private ProduceResults produce(Call call, NewRecords body) {
        SchemaEncoding keys = new SchemaEncoding(call, decoder, "key", body.keySubject(), body.keyMessage());
        SchemaEncoding values = new SchemaEncoding(call, decoder, "value", body.valueSubject(), body.valueMessage());
        List<OutgoingRecord> records = new ArrayList<>();
        for (NewRecord record : body.records()) {
            int index = records.size();
            records.add(outgoing(
                    call.name("topic"), record, keys.apply(index, record.key()), values.apply(index, record.value())));
        }
        List<RecordWriter.Result> results = RecordWriter.write(call.session(), records);
        List<CommandException> failures = results.stream()
                .map(RecordWriter.Result::failure)
                .filter(Objects::nonNull)
                .toList();
        if (failures.size() == results.size()) {
            throw failures.get(0);
        }
        return new ProduceResults(results.stream().map(RecordRoutes::result).toList());
    }

    private static OutgoingRecord outgoing(
            String topic, NewRecord record, byte @Nullable [] key, byte @Nullable [] value) {
        List<RecordHeader> headers = record.headers().stream()
                .map(header -> new RecordHeader(header.name(), header.value()))
                .toList();
        return new OutgoingRecord(topic, record.partition(), record.timestamp(), key, value, headers);
    }

    private static ProduceResult result(RecordWriter.Result result) {
        CommandException failure = result.failure();
        if (failure == null) {
            return new ProduceResult(result.partition(), result.offset(), null, null);
        }
        ErrorCode error = Objects.requireNonNullElse(failure.error(), ErrorCode.NETWORK_EXCEPTION);
        return new ProduceResult(result.partition(), null, error.name(), failure.getMessage());
    }

    private static Redrive.RedriveResult redrive(Call call, RedriveRequest body) {
        if (body.all() == (body.partition() != null || body.offset() != null)
                || (!body.all() && body.until() != null)) {
            throw Problems.invalid(
                    "Give either the field all, perhaps with until, or the fields partition and offset.");
        }
        Redrive redrive = new Redrive(call);
        if (body.all()) {
            return redrive.all(body.until() == null ? null : Cursor.parse(body.until()));
        }
        if (body.partition() == null || body.offset() == null) {
            throw Problems.invalid("The field " + (body.partition() == null ? "partition" : "offset") + " is missing.");
        }
        return redrive.one(body.partition(), body.offset());
    }
}
