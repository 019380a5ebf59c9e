package io.rowlock.http.api.records;

import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.EventStreams;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Routes;
import java.util.List;

/** The operations on a topic's records. */
public final class RecordRoutes {

    private static final Parameter<Integer> PARTITION = Parameter.integer("partition", 0, Integer.MAX_VALUE, "");
    private static final Parameter<Long> OFFSET = Parameter.offset("offset", "");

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
                .parameters(Selection.UNTIL, PageReader.DIRECTION, PageReader.LIMIT)
                .large()
                .returns(PageReader.RecordPage.class, "The records.", call -> PageReader.read(call, json(call)));
        new ProduceRoutes(decoder, producers).register(api);
        api.get("/topics/{topic}/partitions/{partition}/records/{offset}", "getRecord", "Read one record")
                .description(
                        "Returns up to 4 MiB of the key and of the value, and up to 1,000 headers of 256 KiB each and 1 MiB in total.")
                .parameters(PARTITION, OFFSET, Selection.ISOLATION)
                .large()
                .returns(ShownRecord.class, "The record.", this::single);
        new RedriveRoutes(creations).register(api);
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
                        The oldest matches come first, or with `direction=backward` the newest. It needs `q`, `where`, or both.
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
                .parameters(Selection.UNTIL, PageReader.DIRECTION, Search.LIMIT)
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
                .single(call.scanner(topic, Selection.isCommitted(call.parameters()))
                        .require(partition, offset));
    }
}
