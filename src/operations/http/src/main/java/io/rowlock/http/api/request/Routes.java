package io.rowlock.http.api.request;

import io.rowlock.http.Callers;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.ResponseBodies;
import io.rowlock.http.TransferBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Registers operations on a router, and runs them on worker threads. */
public final class Routes {

    private static final int THREADS = 8;

    /** These mostly wait for a sync, and all that wait share the next one. */
    private static final int WRITE_THREADS = 64;

    /** The heap for each thread that parses a large body or encodes a page of records. Both take many times their size. */
    private static final long HEAP_BYTES_PER_LARGE_THREAD = 192 << 20;

    private static final int QUEUED_MAX = 200;

    /** The memory for responses that their clients have not read yet. Small ones do not count. */
    private static final int UNSENT_BYTES_MAX = 64 << 20;

    private static final int SMALL_BYTES = 64 << 10;

    /** Each kind of work has its own threads, so that it cannot hold up the others. */
    enum Work {
        ORDINARY,
        LARGE,
        WRITE
    }

    /** A handler's successful response. */
    record Reply(int status, @Nullable Record body) {}

    private record Encoded(int status, @Nullable Buffer body) {}

    private final Router router;
    private final Workers workers = new Workers("rowlock-api", THREADS, QUEUED_MAX);
    private final Workers largeWorkers = new Workers("rowlock-api-large", largeThreads(), QUEUED_MAX);
    private final Workers writeWorkers = new Workers("rowlock-api-write", WRITE_THREADS, QUEUED_MAX);
    private final TransferBudget unsent = new TransferBudget(UNSENT_BYTES_MAX, TransferBudget.OwnTransfers.KEEP);
    private final List<Operation> operations = new ArrayList<>();

    public Routes(Router router) {
        this.router = router;
    }

    private static int largeThreads() {
        return (int) Math.max(1, Math.min(THREADS, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_LARGE_THREAD));
    }

    public Router router() {
        return router;
    }

    public List<Operation> operations() {
        return List.copyOf(operations);
    }

    public OperationGroup group(String tag) {
        return new OperationGroup(this, tag);
    }

    void add(Operation operation, Work work, Function<Call, Reply> handler) {
        route(operation, respond(work, handler));
    }

    void addStream(Operation operation, EventStreams streams, Function<Call, EventSource> opener) {
        List<Class<?>> events = operation.responses().get(0).events();
        route(
                operation,
                (context, call) ->
                        streams.open(context, call, events, () -> workers.runFor(context, () -> opener.apply(call))));
    }

    private void route(Operation operation, BiConsumer<RoutingContext, Call> handler) {
        operations.add(operation);
        List<String> queryParameters = operation.queryParameters();
        router.route(operation.method(), operation.path().replace('{', ':').replace("}", ""))
                .handler(context -> handler.accept(context, new Call(context, queryParameters)));
    }

    private BiConsumer<RoutingContext, Call> respond(Work work, Function<Call, Reply> handler) {
        return (context, call) -> workersFor(context.body().length() > SMALL_BYTES ? Work.LARGE : work)
                .runFor(context, () -> {
                    call.requireUnthrottled();
                    return encode(handler.apply(call));
                })
                .onSuccess(reply -> send(context, reply))
                .onFailure(context::fail);
    }

    private Workers workersFor(Work work) {
        return switch (work) {
            case ORDINARY -> workers;
            case LARGE -> largeWorkers;
            case WRITE -> writeWorkers;
        };
    }

    private static Encoded encode(Reply reply) {
        return new Encoded(reply.status(), reply.body() == null ? null : Json.encodeToBuffer(reply.body()));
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
