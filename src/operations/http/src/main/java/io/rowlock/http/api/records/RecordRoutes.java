package io.rowlock.http.api.records;

import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.EventStreams;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Problems;
import io.rowlock.http.api.request.Routes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on a topic's records. */
public final class RecordRoutes {

    private static final Parameter<Integer> PARTITION = Parameter.integer("partition", 0, Integer.MAX_VALUE, "");
    private static final Parameter<Long> OFFSET = Parameter.offset("offset", "");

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
    private final TopicCreations creations;
    private final ProducerPool producers = new ProducerPool();

    public RecordRoutes(RecordDecoder decoder, TopicCreations creations) {
        this.creations = creations;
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
        new ProduceRoutes(decoder, producers).register(api);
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
                .returns(200, Redrive.RedriveResult.class, "The counts of this call.", this::redrive);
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

    private Redrive.RedriveResult redrive(Call call, RedriveRequest body) {
        if (body.all() == (body.partition() != null || body.offset() != null)
                || (!body.all() && body.until() != null)) {
            throw Problems.invalid(
                    "Give either the field all, perhaps with until, or the fields partition and offset.");
        }
        Redrive redrive = new Redrive(call, producers, creations);
        if (body.all()) {
            return redrive.all(body.until() == null ? null : Cursor.parse(body.until()));
        }
        if (body.partition() == null || body.offset() == null) {
            throw Problems.invalid("The field " + (body.partition() == null ? "partition" : "offset") + " is missing.");
        }
        return redrive.one(body.partition(), body.offset());
    }
}
