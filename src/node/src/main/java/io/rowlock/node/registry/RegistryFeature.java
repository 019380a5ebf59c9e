package io.rowlock.node.registry;

import io.rowlock.node.http.Callers;
import io.rowlock.node.http.Gateways;
import io.rowlock.node.http.HttpFeature;
import io.rowlock.node.http.HttpProblem;
import io.rowlock.node.http.ResponseBodies;
import io.rowlock.registry.rest.RestApi;
import io.rowlock.registry.rest.RestRequest;
import io.rowlock.registry.rest.RestResponse;
import io.rowlock.registry.rules.RegistryAccess;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;

/** Serves the schema registry below {@code /registry}. */
@Singleton
class RegistryFeature implements HttpFeature {

    private final NodeRegistry node;

    RegistryFeature(NodeRegistry node) {
        this.node = node;
    }

    @Override
    public String path() {
        return "/registry";
    }

    @Override
    public Router createRouter(Vertx vertx) {
        RestApi api = new RestApi(node.registry(), node::clusterId);
        Router router = Router.router(vertx);
        router.route().handler(context -> serve(api, context));
        return router;
    }

    private void serve(RestApi api, RoutingContext context) {
        HttpServerRequest http = context.request();
        Buffer body = context.body().buffer();
        RestRequest request = new RestRequest(
                http.method().name(),
                context.normalizedPath().substring(path().length()),
                http.query(),
                http.getHeader(HttpHeaders.CONTENT_TYPE),
                http.getHeader(HttpHeaders.ACCEPT),
                body == null ? Buffer.buffer() : body,
                RestRequest.rejectsNewFields(http::getHeader));
        RegistryAccess access = new AclAccess(Gateways.of(context), Callers.of(context));
        Promise<Void> sent = Promise.promise();
        Future.fromCompletionStage(
                        api.handle(request, access, sent.future().toCompletionStage()),
                        context.vertx().getOrCreateContext())
                .onFailure(context::fail)
                .compose(response -> {
                    context.response()
                            .setStatusCode(response.status())
                            .putHeader(HttpHeaders.CONTENT_TYPE, response.contentType());
                    return ResponseBodies.send(context, Buffer.buffer(response.body()));
                })
                .onComplete(sent);
    }

    @Override
    public String errorContentType() {
        return RestResponse.CONTENT_TYPE;
    }

    @Override
    public JsonObject errorBody(HttpProblem problem) {
        int status = problem.status();
        return RestResponse.errorBody(status == 401 || status == 403 ? status * 100 + 1 : status, problem.detail());
    }
}
