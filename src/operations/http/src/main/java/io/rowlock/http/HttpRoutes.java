package io.rowlock.http;

import io.rowlock.broker.gateway.BrokerGateway;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes each request to its feature. Other paths below {@code /q}, such as health and metrics, remain Quarkus'. Thread-safe. */
public final class HttpRoutes implements Handler<RoutingContext> {

    private static final String QUARKUS_PATH = "/q";
    private static final String HEALTH_PATH = "/q/health";
    private static final String METRICS_PATH = "/q/metrics";
    private static final String CONTENT_SECURITY_POLICY = "default-src 'self'; img-src 'self' data:; object-src 'none';"
            + " base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private final Vertx vertx;
    private final HttpSettings settings;
    private final Guards guards;
    private final SourcePolicy sources;
    private final Handler<RoutingContext> unnamedMetrics;
    private final ErrorResponses errors = new ErrorResponses();
    private final List<HttpFeature> longestPathFirst;
    private final Map<String, MountedFeature> mounted = new ConcurrentHashMap<>();

    /**
     * @param oidc null unless users can log in at a provider
     * @param unnamedMetrics responds with metrics that name no topic, group or user
     * @param gateway supplies null until the node serves
     */
    public HttpRoutes(
            Vertx vertx,
            HttpSettings settings,
            List<HttpFeature> features,
            @Nullable OidcProvider oidc,
            Handler<RoutingContext> unnamedMetrics,
            Supplier<@Nullable BrokerGateway> gateway) {
        this.vertx = vertx;
        this.settings = settings;
        this.guards = new Guards(settings, oidc, gateway);
        this.sources = new SourcePolicy(settings);
        this.unnamedMetrics = unnamedMetrics;
        List<HttpFeature> all = new ArrayList<>(features);
        all.add(new SessionFeature(guards.logins(), guards::gateway, settings.sessionLifetime(), oidc));
        if (oidc != null) {
            all.add(new OidcLoginFeature(oidc, guards::gateway, settings.sessionLifetime()));
        }
        this.longestPathFirst = all.stream()
                .sorted(Comparator.comparingInt(feature -> -feature.path().length()))
                .toList();
    }

    @Override
    public void handle(RoutingContext context) {
        PipeliningLimit.ensureOn(context.request());
        String path;
        try {
            path = context.normalizedPath();
        } catch (IllegalArgumentException malformed) {
            reject(context, new HttpProblem(400, "The path has an invalid percent-encoding."));
            return;
        }
        HttpFeature feature = featureAt(path);
        if (isBelow(path, QUARKUS_PATH) && (feature == null || !isBelow(feature.path(), QUARKUS_PATH))) {
            passToQuarkus(context, path);
        } else if (!settings.enabled()) {
            String detail =
                    "This node serves only health checks and metrics, because " + HttpSettings.ENABLED + " is false.";
            reject(context, new HttpProblem(404, detail));
        } else if (feature == null) {
            reject(context, notFound(path));
        } else if (!(path.equals("/") && redirectsToHttps(context))) {
            addHeaders(context);
            mounted.computeIfAbsent(feature.path(), any -> new MountedFeature(vertx, feature, guards, errors, settings))
                    .handle(context.request());
        }
    }

    /** Sends a browser to the console over HTTPS, before its user types a password. The guards reject all other plain requests. */
    private boolean redirectsToHttps(RoutingContext context) {
        RequestSource source = RequestSource.of(context.request());
        String url = sources.checkEncryption(source) == null ? null : sources.httpsUrl(source);
        if (url != null) {
            addHeaders(context);
            context.redirect(url);
        }
        return url != null;
    }

    private static HttpProblem notFound(String path) {
        return new HttpProblem(404, "There is no resource at " + path + ".");
    }

    private void passToQuarkus(RoutingContext context, String path) {
        if (isBelow(path, HEALTH_PATH)) {
            context.next();
            return;
        }
        new MetricsLogin(guards, sources, settings.metricsLogin())
                .admit(context)
                .onSuccess(withNames -> {
                    if (withNames) {
                        context.next();
                    } else if (isBelow(path, METRICS_PATH)) {
                        unnamedMetrics.handle(context);
                    } else {
                        reject(context, notFound(path));
                    }
                })
                .onFailure(failure -> {
                    if (failure instanceof HttpProblem problem) {
                        reject(context, problem);
                    } else {
                        context.fail(failure);
                    }
                });
    }

    /** The router fails a request without a host or a path before any handler sees it. Quarkus would log each as an error. */
    public void handleFailure(RoutingContext context) {
        PipeliningLimit.ensureOn(context.request());
        if (context.statusCode() == 400) {
            reject(context, new HttpProblem(400, "The request is malformed, or has no valid Host header."));
        } else {
            context.next();
        }
    }

    private @Nullable HttpFeature featureAt(String path) {
        for (HttpFeature feature : longestPathFirst) {
            if (isBelow(path, feature.path())) {
                return feature;
            }
        }
        return null;
    }

    private static boolean isBelow(String path, String parent) {
        return path.startsWith(parent)
                && (parent.equals("/") || path.length() == parent.length() || path.charAt(parent.length()) == '/');
    }

    private static void reject(RoutingContext context, HttpProblem problem) {
        addHeaders(context);
        ErrorResponses.send(context, null, problem);
    }

    /** A feature may replace them, as it does for files that can be cached. */
    private static void addHeaders(RoutingContext context) {
        context.response()
                .putHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Referrer-Policy", "same-origin")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
    }

    /** Responds with 503 from now on, and ends open streams, so that their clients move to another node. */
    public void stop() {
        guards.stop();
    }
}
