package io.rowlock.node.boot;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.rowlock.broker.BrokerConfig;
import io.rowlock.broker.BrokerHealth;
import io.rowlock.broker.BrokerStores;
import io.rowlock.broker.RunningBroker;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.link.source.LinkKeyring;
import io.rowlock.broker.link.spi.LinkPorts;
import io.rowlock.broker.link.spi.LinkReportStore;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.security.PrincipalMappingRules;
import io.rowlock.broker.security.tls.RegisteredProtocolNetwork;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.broker.wire.RequestTrace;
import io.rowlock.node.backup.NodeSections;
import io.rowlock.node.bucket.BucketSettings;
import io.rowlock.node.bucket.ObjectStores;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.config.SecurityRisks;
import io.rowlock.node.link.SchemaCopier;
import io.rowlock.node.link.SecuredSourceNetworks;
import io.rowlock.node.registry.NodeRegistry;
import io.rowlock.node.tls.CertificateExpiries;
import io.rowlock.node.tls.ConfiguredCertificates;
import io.rowlock.node.tls.ListenerCertificates;
import io.rowlock.ports.Clock;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.registry.RegisteredSchemas;
import io.rowlock.sql.JdbcAttachedDatabase;
import io.rowlock.sql.JdbcDatabaseDriver;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.store.database.ConnectionProbe;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link Engine} that runs the broker in a node. */
@Singleton
public class BrokerEngine implements Engine {

    private final ListenerCertificates certificates;
    private final ConfiguredCertificates otherCertificates;
    private final AgroalDataSource outboxPool;
    private final NodeRegistry registry;
    private final LinkReportStore linkReports;
    private final NodeSections sections;
    private final ConnectionProbe probe;
    private volatile @Nullable ObjectStore store;
    private volatile @Nullable RunningBroker broker;

    BrokerEngine(
            ListenerCertificates certificates,
            ConfiguredCertificates otherCertificates,
            @DataSource("coordinator") AgroalDataSource outboxPool,
            NodeRegistry registry,
            LinkReportStore linkReports,
            NodeSections sections,
            ConnectionProbe probe) {
        this.probe = probe;
        this.sections = sections;
        this.registry = registry;
        this.linkReports = linkReports;
        this.outboxPool = outboxPool;
        this.certificates = certificates;
        this.otherCertificates = otherCertificates;
    }

    @Override
    public void start(Context context) throws Exception {
        NodeSettings settings = context.settings();
        checkPeerEncryption(context);
        LinkPorts links = linkPorts(context);
        RunningBroker started = RunningBroker.start(
                new BrokerConfig(
                        settings.nodeId(),
                        settings.durability(),
                        settings.diskReserveBytes(),
                        settings.broker(),
                        Runtime.getRuntime().availableProcessors(),
                        Stream.ofNullable(settings.administrator()).toList(),
                        settings.journal(),
                        openBucket(context)),
                new BrokerPorts(
                        context.environment().clock(),
                        context.scheduler(),
                        context.environment().random(),
                        new ProcessLogLevels(),
                        new RegisteredSchemas(registry::registry)),
                new RunningBroker.Dependencies(
                        context.vertx(),
                        context.directory(),
                        new BrokerStores(context.store(), context.groupStore(), context.leadershipStore()),
                        context.membership(),
                        context.metadata(),
                        Map.of(OutboxSource.CLUSTER, JdbcOutboxSource.pooled(outboxPool))),
                addresses(settings, true),
                addresses(settings, false),
                links,
                new JdbcDatabaseDriver(settings.outboxSources(), settings.encryptsClients()));
        // The tracing module is optional. It is active only if OpenTelemetry's agent is attached.
        ServiceLoader.load(RequestTrace.class)
                .findFirst()
                .filter(RequestTrace::isOn)
                .ifPresent(started::trace);
        watchCertificates(context, links, started);
        started.stats().alsoReport(probe::report);
        List<String> risks = SecurityRisks.of(settings);
        started.stats().alsoReport(alerts -> risks.forEach(risk -> alerts.report(AlertKind.RISKY_SETTING, "", risk)));
        broker = started;
    }

    private void watchCertificates(Context context, LinkPorts links, RunningBroker started) {
        Clock clock = context.environment().clock();
        otherCertificates.start(
                context.settings(),
                () -> LinkDefinition.in(context.metadata().image()).values().stream()
                        .map(links.keys()::decryptIfPossible)
                        .toList(),
                Instant.ofEpochMilli(clock.wallMillis()));
        CertificateExpiries expiries = new CertificateExpiries(
                () -> Stream.concat(certificates.uses().stream(), otherCertificates.uses().stream())
                        .toList(),
                clock);
        started.alsoRead(expiries::read);
        started.stats().alsoReport(alerts -> expiries.report(context.settings().nodeId(), alerts));
    }

    private static void checkPeerEncryption(Context context) {
        if (context.settings().listeners(true).stream()
                .anyMatch(peer -> peer.advertised().isSelfSigned())) {
            RegisteredProtocolNetwork.needingCertificates(context.metadata().image())
                    .ifPresent(node -> {
                        throw new StartupException(
                                ExitCode.CONFIGURATION,
                                "Node " + node.id()
                                        + " runs the previous release with TLS on its peer listener, and would not"
                                        + " encrypt its requests to this node: keep rowlock.listeners.peer.protocol=SSL and its"
                                        + " certificate until all nodes are upgraded.");
                    });
        }
    }

    private LinkPorts linkPorts(Context context) {
        Clock clock = context.environment().clock();
        return new LinkPorts(
                new SecuredSourceNetworks(context.vertx(), clock),
                linkReports,
                List.of(SchemaCopier.attachTo(registry.registry(), context.metadata()::image, clock)),
                linkKeys(context),
                context.snapshot()::hasStoredSeal);
    }

    private static LinkKeyring linkKeys(Context context) {
        NodeSettings settings = context.settings();
        try {
            return LinkKeyring.open(
                    settings.linkKeys(),
                    context.environment().disk(),
                    settings.dataDir().toAbsolutePath());
        } catch (IOException e) {
            throw new StartupException(
                    ExitCode.DATA_DIRECTORY,
                    "The keys of links and databases cannot be read (" + e + "): correct that, or remove the file.",
                    e);
        }
    }

    /** Returns null if the node has no bucket. Sends no request, so a node starts while its bucket is unreachable. */
    private @Nullable BackupConfig openBucket(Context context) {
        BucketSettings bucket = context.settings().bucket();
        if (bucket == null && RestoreOrigin.needsBucket(context.metadata().image())) {
            throw new StartupException(
                    ExitCode.CONFIGURATION,
                    "This cluster was restored from a backup, and its nodes have yet to download the records:"
                            + " set rowlock.object-storage.url as it was set for rowlock restore.");
        }
        if (bucket == null && BackupState.holdsEvictedRecords(context.metadata().image())) {
            // As the leader of an empty replica, the node would start a history that replaces the one in the bucket.
            throw new StartupException(
                    ExitCode.CONFIGURATION,
                    "This cluster has tiered topics, whose records are in its bucket: set rowlock.object-storage.url."
                            + " To do without the bucket, first turn off remote.storage.enable on those topics.");
        }
        if (bucket == null) {
            return null;
        }
        BackupState last = BackupState.in(context.metadata().image());
        ObjectStore opened =
                ObjectStores.open(bucket, last.exists() && last.location().equals(bucket.url()));
        store = opened;
        return BackupConfig.of(
                opened,
                bucket.interval(),
                bucket.retention(),
                sections.all(context.settings().broker()));
    }

    /** Returns the login to an application's database, or null unless the engine serves it now. */
    public @Nullable SourceSettings database(String name) {
        RunningBroker running = broker;
        return running != null && running.database(name) instanceof JdbcAttachedDatabase database
                ? database.settings()
                : null;
    }

    @Override
    public @Nullable NodeStats stats() {
        RunningBroker running = broker;
        return running == null ? null : running.stats();
    }

    private List<ListenerAddress> addresses(NodeSettings settings, boolean forPeers) {
        PrincipalMappingRules rules =
                PrincipalMappingRules.parse(settings.broker().sslPrincipalMappingRules());
        return settings.listeners(forPeers).stream()
                .map(one -> certificates.address(one, rules))
                .toList();
    }

    @Override
    public @Nullable BrokerHealth health() {
        RunningBroker running = broker;
        return running == null ? null : running.health();
    }

    @Override
    public @Nullable BrokerGateway gateway() {
        RunningBroker running = broker;
        return running == null ? null : running.gateway();
    }

    @Override
    public void read(MetricSink sink) {
        RunningBroker running = broker;
        if (running != null) {
            running.read(sink);
        }
    }

    @Override
    public void stop() throws Exception {
        otherCertificates.stop();
        RunningBroker running = broker;
        try (ObjectStore closing = store) {
            if (running != null) {
                running.stop();
                broker = null;
            }
        }
    }
}
