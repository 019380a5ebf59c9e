package io.rowlock.node.health;

import io.rowlock.broker.BrokerHealth;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.node.boot.Engine;
import io.rowlock.node.boot.NodeStatus;
import io.rowlock.store.database.ConnectionProbe;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;
import org.jspecify.annotations.Nullable;

/**
 * The node's health checks, each of which reports why it fails. A node is live unless a restart would help. It is ready
 * when it serves clients and another node can safely be stopped.
 */
@Singleton
public class NodeHealth {

    /** Longer than the timeout of the listener probe. */
    private static final long ANSWER_SECONDS_MAX = 5;

    private final NodeStatus status;
    private final Engine engine;

    NodeHealth(NodeStatus status, Engine engine) {
        this.status = status;
        this.engine = engine;
    }

    private static HealthCheckResponse response(String name, @Nullable String problem) {
        return describe(name, problem).build();
    }

    private static HealthCheckResponseBuilder describe(String name, @Nullable String problem) {
        HealthCheckResponseBuilder response = HealthCheckResponse.named(name).status(problem == null);
        return problem == null ? response : response.withData("why", problem);
    }

    /** Runs a broker check, unless the node is starting or stopping. */
    private @Nullable String problem(Function<BrokerHealth, @Nullable String> check) {
        String notServing = status.notServingReason();
        BrokerHealth health = engine.health();
        if (notServing != null || health == null) {
            return notServing == null ? "the node is not serving clients" : notServing;
        }
        return check.apply(health);
    }

    @Produces
    @Startup
    HealthCheck started() {
        return () -> response("start", status.hasStarted() ? null : status.notServingReason());
    }

    /** If another process has the node id, this one exits by itself, unless it hangs. */
    @Produces
    @Liveness
    HealthCheck identity() {
        return () -> response(
                "identity",
                status.fencedReason() == LeaseRenewal.REPLACED
                        ? "another process has taken over this node's id"
                        : null);
    }

    @Produces
    @Liveness
    HealthCheck threads() {
        return () -> {
            BrokerHealth health = engine.health();
            return response("threads", health == null ? null : health.stuckThread(status.stuckAfter()));
        };
    }

    @Produces
    @Readiness
    HealthCheck listeners() {
        return () -> response("listeners", problem(NodeHealth::probeListeners));
    }

    private static @Nullable String probeListeners(BrokerHealth health) {
        try {
            return health.unresponsiveListener().toCompletableFuture().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return "an event loop hangs, which blocks its connections";
        } catch (ExecutionException e) {
            return "the node cannot connect to itself: " + e.getCause();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the check was interrupted";
        }
    }

    @Produces
    @Readiness
    HealthCheck replicas() {
        return () -> response("replicas", problem(BrokerHealth::laggingReplicas));
    }

    /** A lease that lapsed in a cluster-wide PostgreSQL outage does not count, because all nodes continue to serve. */
    @Produces
    @Readiness
    HealthCheck lease() {
        return () -> {
            String problem = status.fencedReason() == null
                    ? problem(BrokerHealth::isolation)
                    : "the other nodes have fenced this node; it registers again automatically";
            HealthCheckResponseBuilder response = describe("lease", problem).withData("lease", status.lease());
            return withWarning(response, status.lapse(), "The lease has expired");
        };
    }

    /** Always passes. The node still serves records, and a changed password would make all nodes unready at once. */
    @Produces
    @Readiness
    HealthCheck databaseLogin(ConnectionProbe probe) {
        return () ->
                withWarning(describe("database-login", null), probe.rejectedLogin(), "PostgreSQL rejects new logins");
    }

    /** Health checks need no login, and PostgreSQL's errors name its hosts, databases and users. A secured node reports only the summary. */
    private HealthCheckResponse withWarning(
            HealthCheckResponseBuilder response, @Nullable String warning, String summary) {
        if (warning == null) {
            return response.build();
        }
        BrokerGateway gateway = engine.gateway();
        boolean isOpen = gateway != null && !gateway.isSecured();
        return response.withData("warning", isOpen ? warning : summary + ". The node's log has the cause.")
                .build();
    }
}
