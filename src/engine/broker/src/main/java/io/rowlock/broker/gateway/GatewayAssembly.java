package io.rowlock.broker.gateway;

import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.PeerContext;
import io.rowlock.broker.security.api.SecurityAssembly;
import io.rowlock.broker.wire.GatewayService;
import io.rowlock.protocol.ApiKey;
import java.util.concurrent.CompletionStage;

/** The gateway, which runs Kafka requests for callers that have no Kafka connection. */
public final class GatewayAssembly implements FeatureAssembly {

    private final BrokerContext node;
    private final GatewayService service = new GatewayService();
    private final RequestForwarder forwarder;
    private final BrokerGateway gateway;

    public GatewayAssembly(BrokerContext node, SecurityAssembly security) {
        this.node = node;
        node.peers().serve(ApiKey.GATEWAY, service);
        this.forwarder = new RequestForwarder(node::image, node.scheduler());
        CallerLogins logins =
                new CallerLogins(security.authenticator(), node::image, node.access()::updateEntries, node.scheduler());
        CallerThrottles throttles = new CallerThrottles(node.clock(), node.scheduler());
        this.gateway = new BrokerGateway(node.id(), service, forwarder, node.authorizer(), logins, throttles);
    }

    public BrokerGateway gateway() {
        return gateway;
    }

    public GatewayService service() {
        return service;
    }

    @Override
    public void joinPeers(PeerContext peers) {
        forwarder.start(peers.network());
        node.metadata().addListener((before, now, delta) -> forwarder.closeStalePools());
    }

    /** Ends all requests of this node's gateway, and those that other nodes forwarded. */
    public CompletionStage<Void> drain() {
        forwarder.close();
        return service.stop();
    }
}
