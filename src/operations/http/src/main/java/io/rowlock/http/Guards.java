package io.rowlock.http;

import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.gateway.Caller;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Admits a request to a feature, or fails it. Thread-safe. */
final class Guards {

    /** Room for headers and small bodies, even with the lowest limits. */
    private static final int UPLOAD_BYTES_SPARE = 1 << 20;

    /** All clients without a login count as one user. */
    private static final String STRANGERS = "strangers";

    private final Supplier<@Nullable BrokerGateway> gateway;
    private final SourcePolicy sources;
    private final HttpLogins logins;
    private final RequestSlots slots;
    private final TransferBudget uploads;
    private volatile boolean stopping;

    /** @param gateway supplies null while the node does not serve */
    Guards(HttpSettings settings, @Nullable OidcProvider oidc, Supplier<@Nullable BrokerGateway> gateway) {
        this.gateway = gateway;
        this.sources = new SourcePolicy(settings);
        this.logins = new HttpLogins(sources, oidc == null ? "" : oidc.identity());
        this.slots = new RequestSlots(settings);
        long bytes = Math.max(
                2L * settings.maxBodyBytes() + UPLOAD_BYTES_SPARE,
                (long) settings.maxRequests() * RequestSlots.SLOT_BYTES / 2);
        this.uploads = new TransferBudget(bytes, TransferBudget.OwnTransfers.EVICT);
    }

    HttpLogins logins() {
        return logins;
    }

    /** @throws HttpProblem while the node does not serve */
    BrokerGateway gateway() {
        BrokerGateway running = gateway.get();
        if (running == null || stopping) {
            throw new HttpProblem(
                    503, "This node is " + (stopping ? "stopping" : "starting") + ". Try again, or use another node.");
        }
        return running;
    }

    /** Checks the sender, before the body is read. */
    void admit(RoutingContext context, HttpFeature feature) {
        context.request().pause();
        RequestSource source = RequestSource.of(context.request());
        forbid(sources.checkEncryption(source));
        BrokerGateway node = gateway();
        forbid(sources.checkOrigin(source));
        if (feature.isPublic()) {
            forbid(node.isSecured() ? null : sources.checkAnonymous(source));
            context.next();
            return;
        }
        logins.identify(context, source, node)
                .map(principal -> new Caller(principal, source.client()))
                .onFailure(context::fail)
                .onSuccess(caller -> {
                    Callers.set(context, caller);
                    Gateways.set(context, node);
                    context.next();
                });
    }

    void readBody(RoutingContext context, HttpFeature feature, int limit) {
        Object user = feature.isPublic() ? STRANGERS : Callers.of(context).principal();
        new BodyReader(context, limit, uploads, user).start();
    }

    /**
     * Follows {@link #readBody}, so that a client that is slow to send holds no slot. Only requests to features with a
     * login take slots, so that strangers cannot use them up.
     */
    void takeSlots(RoutingContext context, HttpFeature feature) {
        if (!feature.isPublic()) {
            // The body may have taken a minute to arrive.
            if (!Callers.credential(context).isValid()) {
                throw Callers.loginEnded();
            }
            slots.take(context, Callers.of(context).principal());
        }
    }

    static void forbid(@Nullable String reason) {
        if (reason != null) {
            throw new HttpProblem(403, reason);
        }
    }

    /** Rejects later requests, and ends open streams. */
    void stop() {
        stopping = true;
        slots.resetStreams();
    }
}
