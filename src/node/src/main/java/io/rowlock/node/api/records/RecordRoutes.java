package io.rowlock.node.api.records;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.node.admin.CommandException;
import io.rowlock.node.api.request.Call;
import io.rowlock.node.api.request.EventStreams;
import io.rowlock.node.api.request.Fields;
import io.rowlock.node.api.request.Json;
import io.rowlock.node.api.request.Problems;
import io.rowlock.node.api.request.Reply;
import io.rowlock.node.api.request.Routes;
import io.rowlock.node.api.request.Values;
import io.rowlock.node.registry.RecordDecoder;
import io.rowlock.protocol.ErrorCode;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;

/** The operations on a topic's records. */
public final class RecordRoutes {

    private static final int UNTIL_LENGTH_MAX = 1 << 20;

    private final RecordDecoder decoder;

    public RecordRoutes(RecordDecoder decoder) {
        this.decoder = decoder;
    }

    public void register(Routes routes, EventStreams tails, EventStreams searches) {
        routes.getLarge(
                "/topics/{topic}/records",
                Routes.plus(Selection.PARAMETERS, "direction", "limit"),
                call -> new PageReader(call).read(json(call)));
        routes.post("/topics/{topic}/records", RecordRoutes::produce);
        routes.getLarge("/topics/{topic}/partitions/{partition}/records/{offset}", List.of("isolation"), this::single);
        routes.stream("/topics/{topic}/tail", Selection.PARAMETERS, tails, call -> new Tail(call, json(call)));
        routes.stream(
                "/topics/{topic}/search",
                Routes.plus(Selection.PARAMETERS, "q", "in", "regex", "caseSensitive", "limit"),
                searches,
                call -> new Search(call, json(call)));
        routes.post("/topics/{topic}/redrive", call -> Reply.ok(redrive(call)));
    }

    private RecordJson json(Call call) {
        return new RecordJson(call, decoder);
    }

    private static int partition(Values values) {
        return values.required("partition", values.integer("partition", 0, Integer.MAX_VALUE));
    }

    private static long offset(Values values) {
        return values.required("offset", values.number("offset", 0, Long.MAX_VALUE));
    }

    private JsonObject single(Call call) {
        String topic = call.name("topic");
        int partition = partition(call.parameters());
        long offset = offset(call.parameters());
        return json(call)
                .single(new Scan(call, topic, Selection.isCommitted(call.parameters())).require(partition, offset));
    }

    private static Reply produce(Call call) {
        List<OutgoingRecord> records = call
                .body("records")
                .requiredObjects("records", "key", "value", "headers", "partition", "timestamp")
                .stream()
                .map(fields -> record(call.name("topic"), fields))
                .toList();
        List<RecordWriter.Result> results = RecordWriter.write(call.session(), records);
        List<CommandException> failures = results.stream()
                .map(RecordWriter.Result::failure)
                .filter(Objects::nonNull)
                .toList();
        if (failures.size() == results.size()) {
            throw failures.get(0);
        }
        return new Reply(
                failures.isEmpty() ? 200 : 207,
                new JsonObject()
                        .put("items", results.stream().map(RecordRoutes::toJson).toList()));
    }

    private static OutgoingRecord record(String topic, Fields fields) {
        return new OutgoingRecord(
                topic,
                fields.integer("partition", 0, Integer.MAX_VALUE),
                fields.number("timestamp", 0, Long.MAX_VALUE),
                fields.bytes("key"),
                fields.bytes("value"),
                fields.objects("headers", "name", "value").stream()
                        .map(header ->
                                new RecordHeader(header.required("name", header.text("name")), header.bytes("value")))
                        .toList());
    }

    private static JsonObject toJson(RecordWriter.Result result) {
        JsonObject json = new JsonObject().put("partition", result.partition());
        CommandException failure = result.failure();
        return failure == null
                ? json.put("offset", Json.int64(result.offset()))
                : json.put(
                                "error",
                                Objects.requireNonNullElse(failure.error(), ErrorCode.NETWORK_EXCEPTION)
                                        .name())
                        .put("detail", failure.getMessage());
    }

    private static JsonObject redrive(Call call) {
        Fields body = call.body("all", "until", "partition", "offset");
        boolean all = body.flag("all");
        if (all == (body.has("partition") || body.has("offset")) || (!all && body.has("until"))) {
            throw Problems.invalid(
                    "Give either the field all, perhaps with until, or the fields partition and offset.");
        }
        Redrive redrive = new Redrive(call);
        if (!all) {
            return redrive.one(partition(body), offset(body));
        }
        String until = body.text("until", UNTIL_LENGTH_MAX);
        return redrive.all(until == null ? null : Cursor.parse(until));
    }
}
