package io.rowlock.node.api.request;

import io.rowlock.node.http.Callers;
import io.rowlock.node.http.HttpProblem;
import io.rowlock.node.http.ResponseBodies;
import io.rowlock.node.http.TransferBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Registers operations on a router, and runs them on worker threads. */
public final class Routes {

    /** The query parameters of a list. */
    public static final List<String> PAGED = List.of("skip", "limit");

    /** The query parameters of a list of named items. */
    public static final List<String> FILTERED = plus(PAGED, "filter");

    private static final int THREADS = 8;

    /** The heap for each thread that parses a large body or encodes a page of records. Both take many times their size. */
    private static final long HEAP_BYTES_PER_LARGE_THREAD = 192 << 20;

    private static final int QUEUED_MAX = 200;

    /** The memory for responses that their clients have not read yet. Small ones do not count. */
    private static final int UNSENT_BYTES_MAX = 64 << 20;

    private static final int SMALL_BYTES = 64 << 10;

    /** A registered operation, with its path in OpenAPI's syntax. */
    public record Operation(HttpMethod method, String path, List<String> queryParameters) {}

    private record Encoded(int status, @Nullable Buffer body) {}

    private final Router router;
    private final Workers workers = new Workers("rowlock-api", THREADS, QUEUED_MAX);
    private final Workers largeWorkers = new Workers("rowlock-api-large", largeThreads(), QUEUED_MAX);
    private final TransferBudget unsent = new TransferBudget(UNSENT_BYTES_MAX, TransferBudget.OwnTransfers.KEEP);
    private final List<Operation> operations = new ArrayList<>();

    public Routes(Router router) {
        this.router = router;
    }

    private static int largeThreads() {
        return (int) Math.max(1, Math.min(THREADS, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LARGE_THREAD));
    }

    public static List<String> plus(List<String> parameters, String... more) {
        return Stream.concat(parameters.stream(), Stream.of(more)).toList();
    }

    public Router router() {
        return router;
    }

    public List<Operation> operations() {
        return List.copyOf(operations);
    }

    public void get(String path, List<String> parameters, Function<Call, JsonObject> handler) {
        add(new Operation(HttpMethod.GET, path, parameters), respond(false, handler.andThen(Reply::ok)));
    }

    /** Like {@link #get}, for a response of megabytes. Few of them are built at once, and they delay no other request. */
    public void getLarge(String path, List<String> parameters, Function<Call, JsonObject> handler) {
        add(new Operation(HttpMethod.GET, path, parameters), respond(true, handler.andThen(Reply::ok)));
    }

    public void post(String path, Function<Call, Reply> handler) {
        add(new Operation(HttpMethod.POST, path, List.of()), respond(false, handler));
    }

    /** Adds an operation that responds with 204. */
    public void change(HttpMethod method, String path, Consumer<Call> handler) {
        add(new Operation(method, path, List.of()), respond(false, call -> {
            handler.accept(call);
            return Reply.noContent();
        }));
    }

    /** @param opener runs on a worker. If it fails, the response is a problem instead of a stream */
    public void stream(String path, List<String> parameters, EventStreams streams, Function<Call, EventSource> opener) {
        add(
                new Operation(HttpMethod.GET, path, parameters),
                (context, call) ->
                        streams.open(context, call, () -> workers.runFor(context, () -> opener.apply(call))));
    }

    private void add(Operation operation, BiConsumer<RoutingContext, Call> handler) {
        operations.add(operation);
        router.route(operation.method(), operation.path().replace('{', ':').replace("}", ""))
                .handler(context -> handler.accept(context, new Call(context, operation.queryParameters())));
    }

    private BiConsumer<RoutingContext, Call> respond(boolean largeResponse, Function<Call, Reply> handler) {
        return (context, call) -> (largeResponse || context.body().length() > SMALL_BYTES ? largeWorkers : workers)
                .runFor(context, () -> {
                    call.requireUnthrottled();
                    return encode(handler.apply(call));
                })
                .onSuccess(reply -> send(context, reply))
                .onFailure(context::fail);
    }

    private static Encoded encode(Reply reply) {
        return new Encoded(
                reply.status(), reply.body() == null ? null : reply.body().toBuffer());
    }

    /** The response to a change is always sent, so that the client does not repeat it. */
    private void send(RoutingContext context, Encoded reply) {
        Buffer body = reply.body();
        if (body == null) {
            context.response().setStatusCode(reply.status()).end();
            return;
        }
        boolean counts =
                body.length() > SMALL_BYTES && context.request().method().equals(HttpMethod.GET);
        TransferBudget.Transfer memory =
                unsent.open(Callers.of(context).principal(), () -> ResponseBodies.disconnect(context));
        if (counts && !memory.grow(Math.min(body.length(), UNSENT_BYTES_MAX))) {
            context.fail(new HttpProblem(503, "This node is still sending other large responses. Try again."));
            return;
        }
        context.response().setStatusCode(reply.status()).putHeader("Content-Type", "application/json");
        ResponseBodies.send(context, body).onComplete(sent -> memory.release());
    }
}
