package io.rowlock.node.boot;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.vertx.http.HttpServer;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.rollcall.FailoverMode;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.node.command.Version;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.rebuild.SnapshotReader;
import io.rowlock.node.registry.NodeRegistry;
import io.rowlock.node.tls.ListenerCertificates;
import io.rowlock.ports.Clock;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.store.coordinator.PostgresCoordinatorStore;
import io.rowlock.store.database.ConnectionProbe;
import io.rowlock.store.database.Failover;
import io.rowlock.store.database.Pools;
import io.rowlock.store.metadata.ChangeNotifications;
import io.rowlock.store.metadata.PostgresMetadataStore;
import io.rowlock.store.metadata.RegisteredNode;
import io.rowlock.store.schema.SchemaMigration;
import io.vertx.core.Vertx;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.flywaydb.core.Flyway;

/** Runs the startup steps that need Quarkus, then waits for shutdown. */
@Singleton
public class RowlockApplication implements QuarkusApplication {

    private static final System.Logger LOG = System.getLogger(RowlockApplication.class.getName());
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Launch launch = Rowlock.launched();
    private final Clock clock = launch.environment().clock();
    private final AgroalDataSource dataSource;
    private final Pools pools;
    private final Failover failover;
    private final ConnectionProbe probe;
    private final AgroalDataSource announcementSource;
    private final Flyway flyway;
    private final PostgresMetadataStore store;
    private final PostgresCoordinatorStore groupStore;
    private final NodeRegistry registry;
    private final Vertx vertx;
    private final HttpServer http;
    private final ListenerCertificates certificates;
    private final Engine engine;
    private final NodeStatus status;

    RowlockApplication(
            AgroalDataSource dataSource,
            Pools pools,
            Failover failover,
            ConnectionProbe probe,
            @DataSource("announcements") AgroalDataSource announcementSource,
            Flyway flyway,
            PostgresMetadataStore store,
            PostgresCoordinatorStore groupStore,
            NodeRegistry registry,
            Vertx vertx,
            HttpServer http,
            ListenerCertificates certificates,
            Engine engine,
            NodeStatus status) {
        this.dataSource = dataSource;
        this.pools = pools;
        this.failover = failover;
        this.probe = probe;
        this.announcementSource = announcementSource;
        this.flyway = flyway;
        this.store = store;
        this.groupStore = groupStore;
        this.registry = registry;
        this.vertx = vertx;
        this.http = http;
        this.certificates = certificates;
        this.engine = engine;
        this.status = status;
    }

    @Override
    public int run(String... args) throws Exception {
        launch.warnings().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        for (Step step : steps()) {
            status.onStep(step);
            if (!launch.steps().start(step)) {
                return ExitCode.OK.code();
            }
        }
        Quarkus.waitForExit();
        return ApplicationLifecycleManager.getExitCode();
    }

    /** Handles SIGTERM on a separate thread, possibly during startup. */
    static void stop(@Observes ShutdownEvent event) {
        Rowlock.stopNode();
    }

    private List<Step> steps() {
        NodeSettings settings = launch.settings();
        SystemScheduler scheduler = new SystemScheduler(
                "rowlock-scheduler", thrown -> LOG.log(System.Logger.Level.ERROR, "A scheduled task failed", thrown));
        MembershipStep membership = new MembershipStep(
                store,
                clock,
                scheduler,
                settings,
                launch.directory().directory(),
                launch.directory().epoch(),
                new MembershipLogger(settings.nodeId()));
        MetadataCache metadata = new MetadataCache(store, clock, scheduler, POLL_INTERVAL);
        LastSeenMetadataFile seen = launch.directory().seen();
        seen.follow(metadata::image);
        LogDirectory directory = launch.directory().directory();
        seen.setSecurity(
                () -> SnapshotReader.read(directory.disk(), directory.root()),
                membership.membership().authenticates());
        // The embedded PostgreSQL cannot fail over.
        seen.identify(
                membership.membership(),
                launch.embedded() == null ? settings.databaseFailover() : FailoverMode.LOSSLESS);
        store.detectRollbacks(seen);
        List<Step> steps = new ArrayList<>();
        steps.add(new CertificateStep(certificates, settings, clock));
        steps.add(DatabaseStep.of(
                settings,
                launch.embedded(),
                clock,
                scheduler,
                pools,
                new SchemaMigration(dataSource, flyway, launch.guard())));
        IdentityStep.Claim claim = launch.directory().claim();
        steps.add(new IdentityStep(
                claim, () -> RegisteredNode.read(dataSource, claim.nodeId(), claim.directoryId()), clock, scheduler));
        steps.add(new RegistryStep(registry, directory, clock, scheduler));
        steps.add(membership);
        SnapshotStep snapshot = new SnapshotStep(metadata, directory, seen, scheduler);
        steps.add(snapshot);
        steps.add(new MetadataStep(
                metadata,
                new ChangeNotifications(announcementSource, failover, scheduler, metadata)
                        .withRegistryListener(registry::onChange),
                () -> membership.membership().registered().version()));
        if (launch.embedded() == null) {
            steps.add(new ConnectionProbeStep(probe, scheduler));
        }
        steps.add(new EngineStep(
                engine,
                () -> new Engine.Context(
                        settings,
                        launch.environment(),
                        scheduler,
                        vertx,
                        launch.directory().directory(),
                        membership.membership(),
                        store,
                        store,
                        groupStore,
                        metadata,
                        snapshot.writer())));
        steps.add(new NativeHeapStep(scheduler));
        steps.add(new LeaseReminderStep(scheduler, membership.membership()));
        steps.add(new ReadyStep(membership.membership()));
        return steps;
    }

    /** Logs that the node is ready, and updates the status for the health checks. */
    private final class ReadyStep implements Step {

        private final Membership membership;

        ReadyStep(Membership membership) {
            this.membership = membership;
        }

        @Override
        public String name() {
            return "ready";
        }

        @Override
        public void start() {
            status.onServing(membership, launch.settings().stuckAfter());
            String addresses = launch.settings().listeners(false).stream()
                    .map(listener -> listener.host() + ":" + listener.port())
                    .collect(Collectors.joining(", "));
            LOG.log(
                    System.Logger.Level.INFO,
                    "Rowlock node " + launch.settings().nodeId() + " serves Kafka clients on " + addresses
                            + " (version " + Version.number()
                            + ", data directory "
                            + launch.directory().directory().root()
                            + (launch.settings().http().enabled() ? ", console on " + consoleAddress() : "")
                            + ", health and metrics on " + httpAddress(httpHost(), false)
                            + ", cluster " + membership.registered().clusterId()
                            + ", ready after " + (clock.wallMillis() - launch.begunAtMillis()) + " ms)");
        }

        /** A browser cannot open the address that stands for all addresses, and a certificate rarely names 127.0.0.1. */
        private String consoleAddress() {
            String host = httpHost().matches("0\\.0\\.0\\.0|::|127\\.0\\.0\\.1") ? "localhost" : httpHost();
            return httpAddress(host, launch.settings().http().transport().needsTls()) + "/";
        }

        private String httpHost() {
            return launch.settings().httpServer().host();
        }

        private String httpAddress(String host, boolean needsTls) {
            String authority = host.contains(":") ? "[" + host + "]" : host;
            return http.getPort() > 0 && !needsTls
                    ? "http://" + authority + ":" + http.getPort()
                    : "https://" + authority + ":" + http.getSecurePort();
        }

        @Override
        public void stop() {
            status.onStopping();
            LOG.log(
                    System.Logger.Level.INFO,
                    "Rowlock node " + launch.settings().nodeId() + " is stopping");
        }
    }
}
