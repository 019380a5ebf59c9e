package io.rowlock.cli.schema;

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
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

/** The registry's REST API in this process, without a login. */
public final class LocalRegistry implements AutoCloseable {

    private final Vertx vertx = Vertx.vertx();
    private final SystemScheduler scheduler = new SystemScheduler("registry-timer", failure -> {
        throw new AssertionError(failure);
    });
    private final SchemaRegistry registry;
    private final int port;

    public LocalRegistry() throws Exception {
        Clock clock = new SystemClock();
        RegistryReplica replica =
                new RegistryReplica(new LocalRegistryStore(null), clock, RegistryImage.EMPTY, image -> {});
        replica.refresh();
        registry = new SchemaRegistry(replica, clock, scheduler);
        Router root = Router.router(vertx);
        root.route().handler(BodyHandler.create(false));
        root.route(RestApi.PATH + "*")
                .handler(
                        new RestApi(registry)
                                        .createRouter(
                                                vertx, context -> RegistryAccess.UNRESTRICTED, RoutingContext::end)
                                ::handleContext);
        port = Wait.result(vertx.createHttpServer()
                        .requestHandler(root)
                        .listen(0, "127.0.0.1")
                        .toCompletionStage()
                        .toCompletableFuture())
                .actualPort();
    }

    public String url() {
        return "http://127.0.0.1:" + port + RestApi.PATH;
    }

    @Override
    public void close() {
        registry.close();
        scheduler.close();
        Wait.result(vertx.close().toCompletionStage().toCompletableFuture());
    }
}
