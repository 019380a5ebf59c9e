package io.rowlock.node.boot;

import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.vertx.http.runtime.RouteConstants;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.rowlock.http.HttpFeature;
import io.rowlock.http.HttpRoutes;
import io.rowlock.http.OidcProvider;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.oidc.QuarkusOidcProvider;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/** Adds the HTTP features to Quarkus' router. */
@Singleton
class HttpMount {

    private volatile @Nullable HttpRoutes routes;

    /** The route precedes Quarkus' body limit, whose 413 has no explanation. */
    void mount(
            @Observes Router router,
            Vertx vertx,
            @Any Instance<HttpFeature> features,
            Engine engine,
            PublicMetrics publicMetrics,
            Instance<HttpAuthenticator> authenticator) {
        NodeSettings settings = Rowlock.settings();
        if (settings != null) {
            OidcProvider oidc =
                    settings.oidc() == null ? null : new QuarkusOidcProvider(settings.oidc(), authenticator.get());
            HttpRoutes all = new HttpRoutes(
                    vertx, settings.http(), features.stream().toList(), oidc, publicMetrics, engine::gateway);
            router.route()
                    .order(RouteConstants.ROUTE_ORDER_UPLOAD_LIMIT - 1)
                    .handler(all)
                    .failureHandler(all::handleFailure);
            routes = all;
        }
    }

    /** Runs before the node stops. */
    void stop(@Observes @Priority(ObserverMethod.DEFAULT_PRIORITY - 1) ShutdownEvent event) {
        HttpRoutes mounted = routes;
        if (mounted != null) {
            mounted.stop();
        }
    }
}
