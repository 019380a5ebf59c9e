package io.rowlock.node.link;

import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.registry.SchemaRegistry;
import io.rowlock.registry.rest.RestApi;
import io.rowlock.registry.rules.RegistryAccess;
import io.rowlock.registry.store.LocalRegistryStore;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.RegistryReplica;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A registry in this process, whose responses a test can replace. */
final class ServedRegistry implements AutoCloseable {

    /** The paths of all requests. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    /** By path. */
    final Map<String, Consumer<RoutingContext>> overrides = new ConcurrentHashMap<>();

    /** Requests that it selects get the status 429. */
    volatile BooleanSupplier throttles = () -> false;

    final SchemaRegistry registry;

    private final SystemScheduler scheduler = new SystemScheduler("registry-timer", failure -> {
        throw new AssertionError(failure);
    });
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;

    ServedRegistry(Vertx vertx, HttpServerOptions options) throws IOException {
        Clock clock = new SystemClock();
        RegistryReplica replica =
                new RegistryReplica(new LocalRegistryStore(null), clock, RegistryImage.EMPTY, image -> {});
        replica.refresh();
        registry = new SchemaRegistry(replica, clock, scheduler);
        Router routes =
                new RestApi(registry).createRouter(vertx, context -> RegistryAccess.UNRESTRICTED, RoutingContext::end);
        Router root = Router.router(vertx);
        root.route().handler(BodyHandler.create(false));
        root.route(RestApi.PATH + "*").handler(context -> {
            String path = context.request().path().substring(RestApi.PATH.length());
            requests.add(path);
            if (throttles.getAsBoolean()) {
                context.response()
                        .setStatusCode(429)
                        .putHeader("Retry-After", "1")
                        .end("<html>Slow down</html>");
                return;
            }
            overrides.getOrDefault(path, routes::handleContext).accept(context);
        });
        int port = Wait.result(vertx.createHttpServer(options)
                        .requestHandler(root)
                        .listen(0, "127.0.0.1")
                        .toCompletionStage())
                .actualPort();
        url = (options.isSsl() ? "https" : "http") + "://127.0.0.1:" + port + RestApi.PATH;
    }

    String url() {
        return url;
    }

    /** Returns the status, a space and the body. */
    String send(String method, String path, JsonObject body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.encode()))
                .build();
        HttpResponse<String> response = Wait.result(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
        return response.statusCode() + " " + response.body();
    }

    String get(String path) {
        return send("GET", path, new JsonObject());
    }

    @Override
    public void close() {
        registry.close();
        scheduler.close();
    }
}
