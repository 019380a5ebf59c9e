package io.rowlock.broker.demotion;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.assembly.PeerContext;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.isr.IsrChangeLog;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.ReportSlowDiskRequest;
import io.rowlock.protocol.message.ReportSlowDiskResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The demotion of sick nodes, and the reports of ISR changes. */
public final class DemotionAssembly implements FeatureAssembly {
    private static final System.Logger LOG = System.getLogger(DemotionAssembly.class.getName());

    private final BrokerContext node;
    private final IsrChangeLog isrChanges;
    private volatile @Nullable DemotionChecks checks;

    public DemotionAssembly(BrokerContext node) {
        this.node = node;
        this.isrChanges = new IsrChangeLog(node.id());
        node.peers().serve(ApiKey.REPORT_SLOW_DISK, this::handle);
    }

    private CompletionStage<ReportSlowDiskResponse> handle(ReportSlowDiskRequest request) {
        DemotionChecks running = checks;
        return running != null
                ? running.handle(request)
                : CompletableFuture.completedFuture(new ReportSlowDiskResponse()
                        .setLatencyMs(Long.MAX_VALUE)
                        .setErrorMessage("its peer is starting"));
    }

    @Override
    public void joinPeers(PeerContext peers) {
        DemotionChecks started = new DemotionChecks(new DemotionContext(
                peers.membership(),
                node.metadata(),
                node.stores().metadata(),
                node.stores().leadership(),
                node.peers(),
                node.settings(),
                new DiskProbe(node.directory().disk(), node.directory().volumes(), peers.probeThread(), node.clock()),
                node.partitionServices().diskReserve(),
                node.partitionServices()::relieveFullDisks,
                node.clock(),
                node.scheduler()));
        checks = started;
        node.metadata().addListener((previous, next, delta) -> onChange(previous, next));
        node.metadata().addListener(isrChanges);
        started.start();
    }

    private void onChange(MetadataImage previous, MetadataImage next) {
        next.entries().get(Demotion.STORED).forEach((id, demotion) -> {
            if (demotion.active() && Demotion.causeOf(previous, id) != demotion.cause()) {
                Duration probation =
                        demotion.probation(node.settings().get().demotion().probation());
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Node " + id + " is demoted, because "
                                + demotion.cause().text() + ". It returns once it has been healthy for "
                                + probation.toSeconds() + " s.");
            } else if (!demotion.active() && Demotion.isDemoted(previous, id)) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Node " + id + " has passed its probation, and may join the ISRs again");
                // On an idle partition, no fetch would prompt the leader.
                node.partitionServices().checkIsrs();
            }
        });
    }

    /** See {@link DemotionChecks#isMetadataStale}. */
    public boolean isMetadataStale() {
        DemotionChecks running = checks;
        return running != null && running.isMetadataStale();
    }

    @Override
    public void read(MetricSink sink) {
        DemotionChecks running = checks;
        sink.value(
                BrokerMetrics.DISK_PROBE,
                running == null ? 0 : running.probeTime().toMillis() / 1e3);
        MetadataImage image = node.image();
        for (Demotion.Cause cause : Demotion.Cause.values()) {
            sink.value(
                    BrokerMetrics.DEMOTED,
                    image.nodes().stream()
                            .filter(each -> Demotion.causeOf(image, each.id()) == cause)
                            .count(),
                    cause.label());
        }
        isrChanges.read(sink);
    }

    @Override
    public void report(AlertSink alerts) {
        DemotionChecks running = checks;
        if (running != null) {
            running.report(alerts);
            DiskAlerts.report(node.id(), node.partitionServices().diskReserve(), node.partitions(), alerts);
        }
    }

    @Override
    public void stop() {
        DemotionChecks running = checks;
        if (running != null) {
            running.stop();
        }
    }
}
