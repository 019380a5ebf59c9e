package io.rowlock.broker.telemetry;

import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.config.broker.TelemetrySettings;
import io.rowlock.broker.metrics.MetricSink;

/** The APIs and the state of client metrics. The config APIs manage their subscriptions. */
public final class TelemetryAssembly implements FeatureAssembly {

    private final PushingClients clients;
    private final TelemetryApis apis;

    public TelemetryAssembly(BrokerContext node) {
        TelemetrySettings settings = node.staticSettings().telemetry();
        this.clients = new PushingClients(node.clock(), settings.maxSeries());
        this.apis = new TelemetryApis(
                node::image, clients, settings.maxBytes(), node.threads().readers(), node.clock());
    }

    public PushingClients clients() {
        return clients;
    }

    @Override
    public void serve(ApiRegistry registry) {
        apis.register(registry.table());
    }

    @Override
    public void read(MetricSink sink) {
        clients.read(sink);
    }
}
