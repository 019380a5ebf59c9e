package io.rowlock.node.boot;

import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.membership.BrokerEpochFile;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.store.DirectoryState;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.broker.partition.storage.MissingReplicas;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.directory.UnsyncedTopics;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.ports.Clock;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.OutageLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Registers the node with its data directory, and holds the lease until the node stops. */
final class MembershipStep implements Step {

    private static final System.Logger LOG = System.getLogger(MembershipStep.class.getName());
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration RELEASE_LIMIT = Duration.ofSeconds(5);
    private static final int ATTEMPTS = 3;

    private final NodeSettings settings;
    private final LogDirectory directory;
    private final Membership membership;
    private final OutageLogger rollCall;
    private volatile boolean stopping;

    MembershipStep(
            MetadataStore store,
            Clock clock,
            Scheduler scheduler,
            NodeSettings settings,
            LogDirectory directory,
            BrokerEpochFile epoch,
            Membership.Listener listener) {
        this.settings = settings;
        this.directory = directory;
        this.rollCall = new OutageLogger(clock, LOG, "The registration of node " + settings.nodeId());
        this.membership = new Membership(store, clock, scheduler, registration(settings, directory), epoch, listener);
    }

    /** The membership, which is joined after {@link #start}. */
    Membership membership() {
        return membership;
    }

    @Override
    public String name() {
        return "membership";
    }

    @Override
    public @Nullable String waitReason() {
        return rollCall.current();
    }

    @Override
    public void start() throws InterruptedException, IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                RegistrationResult result = join();
                if (result == null) {
                    return;
                }
                if (result instanceof RegistrationResult.HeldByOther other) {
                    throw heldByOther(other);
                }
                if (result instanceof RegistrationResult.UnsupportedFeatures unsupported) {
                    throw new StartupException(
                            ExitCode.DATABASE,
                            "This release does not support the cluster's feature levels "
                                    + unsupported.levels().byName()
                                    + ". Start the node with the release that the other nodes run.");
                }
                if (result instanceof RegistrationResult.OlderNodesRunning older) {
                    throw new StartupException(ExitCode.DATABASE, older.advice());
                }
                directory.markLossReported();
                new DirectoryOwner(membership.registered().clusterId(), settings.nodeId(), directory.id())
                        .store(directory.disk(), directory.root());
                return;
            } catch (UncheckedIOException e) {
                throw new StartupException(
                        ExitCode.DATA_DIRECTORY,
                        "The data directory cannot be used (" + e.getMessage()
                                + "): correct that, and start the node again.",
                        e);
            } catch (MetadataUnavailableException e) {
                if (attempt == ATTEMPTS) {
                    throw new StartupException(
                            ExitCode.DATABASE,
                            "PostgreSQL failed to register node " + settings.nodeId() + ": " + e.getMessage()
                                    + " Check PostgreSQL, and start the node again.",
                            e);
                }
            }
        }
    }

    /** Waits for a roll call without a limit, because the other nodes may start much later. Returns null if the node stops meanwhile. */
    private @Nullable RegistrationResult join() throws InterruptedException {
        while (!stopping) {
            try {
                RegistrationResult result = await(membership.join(), LIMIT);
                rollCall.succeeded();
                return result;
            } catch (RollCallException e) {
                rollCall.failed(e);
            }
        }
        return null;
    }

    @Override
    public void giveUp() {
        stopping = true;
    }

    private StartupException heldByOther(RegistrationResult.HeldByOther other) {
        return new StartupException(
                ExitCode.NODE_ID,
                "Node id " + settings.nodeId() + " belongs to another data directory, whose lease expires in "
                        + Math.max(1, other.remaining().toSeconds())
                        + " s unless that node renews it: give this node another rowlock.node-id, or stop the"
                        + " other one.");
    }

    private static NodeRegistration registration(NodeSettings settings, LogDirectory directory) {
        UnsyncedTopics lacking = directory.possiblyLostTopics();
        Map<String, Endpoint> endpoints = new HashMap<>();
        for (ListenerSettings one : settings.listeners()) {
            endpoints.put(one.name(), one.advertised());
        }
        return new NodeRegistration(
                settings.nodeId(),
                directory.id(),
                settings.rack(),
                endpoints,
                settings.leaseTtl(),
                new NodeFeatures(FeatureLevels.SUPPORTED, settings.featureUpgrade()),
                DirectoryState.mayLack(lacking.all(), lacking.topics()).withMissingLogs(MissingReplicas.of(directory)),
                new NodeSecurity(
                                settings.listeners(false).stream().anyMatch(ListenerSettings::authenticates),
                                ClusterSecret.generate())
                        .withAuthorization(
                                settings.broker().allowEveryoneIfNoAclFound(),
                                settings.broker().superUsers()));
    }

    static <T> T await(CompletionStage<T> stage, Duration limit) throws InterruptedException {
        try {
            return stage.toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new MetadataUnavailableException("no response within " + limit.toSeconds() + " s.", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    @Override
    public void stop() throws InterruptedException {
        try {
            await(membership.leave(), RELEASE_LIMIT);
        } catch (MetadataUnavailableException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Node " + settings.nodeId() + " stops without releasing its lease, which expires by itself: "
                            + e.getMessage());
        }
    }
}
