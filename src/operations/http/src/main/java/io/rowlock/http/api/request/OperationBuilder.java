package io.rowlock.http.api.request;

import io.rowlock.http.api.request.Operation.Response;
import io.rowlock.http.api.request.Routes.Reply;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Declares one operation. The last call names the response and the handler, and registers the operation. The compiler thus checks that a
 * handler takes and returns the records that the OpenAPI document describes.
 */
public final class OperationBuilder {

    private final OperationGroup group;
    private final HttpMethod method;
    private final String path;
    private final String id;
    private final String summary;
    private final List<Parameter<?>> parameters = new ArrayList<>();
    private String description = "";
    private @Nullable Class<?> body;
    private Routes.Work work = Routes.Work.ORDINARY;

    OperationBuilder(OperationGroup group, HttpMethod method, String path, String id, String summary) {
        this.group = group;
        this.method = method;
        this.path = path;
        this.id = id;
        this.summary = summary;
    }

    /** Adds details to the summary, in Markdown. */
    public OperationBuilder description(String markdown) {
        description = markdown;
        return this;
    }

    public OperationBuilder parameters(List<Parameter<?>> more) {
        parameters.addAll(more);
        return this;
    }

    public OperationBuilder parameters(Parameter<?>... more) {
        return parameters(List.of(more));
    }

    /** Marks a response of megabytes. Few of them are built at once, and they delay no other request. */
    public OperationBuilder large() {
        work = Routes.Work.LARGE;
        return this;
    }

    /** Marks an operation that waits for replicas. Many of them run at once, and they delay no other request. */
    public OperationBuilder writesRecords() {
        work = Routes.Work.WRITE;
        return this;
    }

    public <B extends Record> WithBody<B> accepts(Class<B> type) {
        body = type;
        return new WithBody<>(type);
    }

    public <R extends Record> void returns(Class<R> type, String meaning, Function<Call, R> handler) {
        register(new Response(200, meaning, type), handler);
    }

    public <T extends Record> void returnsPage(Class<T> item, String order, Function<Call, Page<T>> handler) {
        register(new Response(200, "A page, " + order + ".", Page.class, item, List.of()), handler);
    }

    public <T extends Record> void returnsPartialPage(
            Class<T> item, String order, Function<Call, PartialPage<T>> handler) {
        register(new Response(200, "A page, " + order + ".", PartialPage.class, item, List.of()), handler);
    }

    public void returnsNothing(String meaning, Consumer<Call> handler) {
        group.routes().add(build(new Response(204, meaning, null)), work, call -> {
            handler.accept(call);
            return new Reply(204, null);
        });
    }

    /** Responds with 204 if the handler returns nothing. Otherwise the work continues, and the status is 202. */
    public <R extends Record> void returnsNothingOrPending(
            String meaning, Class<R> type, String pendingMeaning, Function<Call, Optional<R>> handler) {
        group.routes()
                .add(
                        build(new Response(204, meaning, null), new Response(202, pendingMeaning, type)),
                        work,
                        call -> handler.apply(call)
                                .map(pending -> new Reply(202, pending))
                                .orElseGet(() -> new Reply(204, null)));
    }

    /** @param opener runs on a worker. If it fails, the response is a problem instead of a stream */
    public void streams(EventStreams streams, List<Class<?>> events, Function<Call, EventSource> opener) {
        group.routes().addStream(build(new Response(200, "The stream.", null, null, events)), streams, opener);
    }

    private void register(Response response, Function<Call, ? extends Record> handler) {
        group.routes().add(build(response), work, call -> new Reply(response.status(), handler.apply(call)));
    }

    private Operation build(Response... responses) {
        return new Operation(
                method, path, id, group.tag(), summary, description, List.copyOf(parameters), body, List.of(responses));
    }

    /** The last step for an operation whose handler receives the request's body. */
    public final class WithBody<B extends Record> {

        private final Class<B> bodyType;

        private WithBody(Class<B> bodyType) {
            this.bodyType = bodyType;
        }

        public <R extends Record> void returns(
                int status, Class<R> type, String meaning, BiFunction<Call, B, R> handler) {
            register(new Response(status, meaning, type), call -> handler.apply(call, call.body(bodyType)));
        }

        public void returnsNothing(String meaning, BiConsumer<Call, B> handler) {
            OperationBuilder.this.returnsNothing(meaning, call -> handler.accept(call, call.body(bodyType)));
        }

        /** Responds with 207 if a part of the request has failed, and otherwise with 200. */
        public <R extends Record> void returnsMultiStatus(
                Class<R> type,
                String success,
                String partialSuccess,
                Predicate<R> isPartial,
                BiFunction<Call, B, R> handler) {
            Operation operation = build(new Response(200, success, type), new Response(207, partialSuccess, type));
            group.routes().add(operation, work, call -> {
                R result = handler.apply(call, call.body(bodyType));
                return new Reply(isPartial.test(result) ? 207 : 200, result);
            });
        }
    }
}
