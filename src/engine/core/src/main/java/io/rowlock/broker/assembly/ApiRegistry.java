package io.rowlock.broker.assembly;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.DisconnectWhenIsolated;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.PeerServiceHandler;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import java.util.List;

/** Collects the APIs of one listener from the features. */
public final class ApiRegistry {

    private final ApiTable.Builder table = new ApiTable.Builder();
    private final BrokerContext node;

    private ApiRegistry(BrokerContext node) {
        this.node = node;
    }

    /** Returns the APIs of the features, and those of the peer services that they have registered. */
    public static ApiTable tableOf(BrokerContext node, List<FeatureAssembly> features) {
        ApiRegistry apis = new ApiRegistry(node);
        features.forEach(feature -> feature.serve(apis));
        node.peers()
                .services()
                .forEach((key, service) -> apis.table.serve(
                        key, AuthorizationRule.peersOnly(), new PeerServiceHandler(service), ListenerKind.PEER));
        return apis.table.build(node.image().clusterId(), node.id(), node::image, node.authorizer());
    }

    public ApiTable.Builder table() {
        return table;
    }

    public <Q extends ApiMessage, R extends ApiMessage> void serve(
            ApiKey key, AuthorizationRule<Q, R> rule, ApiHandler<Q, R> handler) {
        table.serve(key, rule, handler, ListenerKind.CLIENT);
    }

    /** Serves an API whose changes go to the audit log. */
    public <Q extends ApiMessage, R extends ApiMessage> void serveAudited(
            ApiKey key, AuthorizationRule<Q, R> rule, ChangeAudit<Q, R> audit, ApiHandler<Q, R> handler) {
        serve(key, rule, audit.around(key, handler));
    }

    /**
     * Serves an API whose response directs clients to nodes. A node that may have been fenced disconnects the client
     * instead.
     */
    public <Q extends ApiMessage, R extends ApiMessage> void serveDiscovery(
            ApiKey key, AuthorizationRule<Q, R> rule, ApiHandler<Q, R> handler) {
        serve(
                key,
                rule,
                new DisconnectWhenIsolated<>(handler, request -> node.isolated().getAsBoolean()));
    }
}
