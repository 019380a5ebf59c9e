package io.rowlock.node.prometheus;

import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.quarkus.runtime.StartupEvent;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.node.boot.Engine;
import io.rowlock.node.boot.NodeStatus;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.coordinator.StoredGroupMetrics;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metrics.NodeMetrics;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the node's metrics at each Prometheus scrape. Between scrapes, only counters are updated. Quarkus provides
 * all other exported metrics.
 */
@Singleton
public class NodeCollector extends Collector {

    private final NodeStatus status;
    private final Engine engine;
    private final PostgresMetadataStore metadata;
    private final PostgresCoordinatorStore groups;
    private final StoredGroupMetrics storedGroups;

    NodeCollector(
            NodeStatus status,
            Engine engine,
            PostgresMetadataStore metadata,
            PostgresCoordinatorStore groups,
            StoredGroupMetrics storedGroups) {
        this.status = status;
        this.engine = engine;
        this.metadata = metadata;
        this.groups = groups;
        this.storedGroups = storedGroups;
    }

    @SuppressWarnings("deprecation") // of its successor, Quarkus would have to make another registry
    void begin(@Observes StartupEvent event, PrometheusMeterRegistry registry) {
        // An injected CollectorRegistry would not be the exported one.
        registry.getPrometheusRegistry().register(this);
    }

    @Override
    public List<MetricFamilySamples> collect() {
        Scrape scrape = new Scrape();
        scrape.value(NodeMetrics.NAMES_HIDDEN, 0);
        metadata.read(scrape);
        groups.read(scrape);
        if (status.notServingReason() == null) {
            Membership member = status.membership();
            scrape.value(
                    NodeMetrics.INFO,
                    1,
                    Integer.toString(member.nodeId()),
                    member.registered().clusterId());
            engine.read(scrape);
            storedGroups.read(scrape, member.nodeId());
        }
        List<MetricFamilySamples> families = new ArrayList<>(scrape.families());
        NodeStats stats = engine.stats();
        if (stats != null) {
            families.addAll(ClientFamilies.of(stats.clients()));
        }
        return families;
    }
}
