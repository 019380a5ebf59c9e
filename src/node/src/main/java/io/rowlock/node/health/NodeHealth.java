package io.rowlock.node.health;

import io.rowlock.broker.BrokerHealth;
import io.rowlock.broker.cluster.store.LeaseRenewal;
import io.rowlock.node.boot.Engine;
import io.rowlock.node.boot.NodeStatus;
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
 * The node's checks, each of which says in words what is wrong. A node is alive unless a restart would help. It is ready when
 * clients get what they ask for here, and when another node may be stopped without harm.
 */
@Singleton
public class NodeHealth {

    /** Longer than the listener may take to answer. */
    private static final long ANSWER_SECONDS_MAX = 5;

    private final NodeStatus status;
    private final Engine engine;

    NodeHealth(NodeStatus status, Engine engine) {
        this.status = status;
        this.engine = engine;
    }

    private static HealthCheckResponse response(String name, @Nullable String wrong) {
        return describe(name, wrong).build();
    }

    private static HealthCheckResponseBuilder describe(String name, @Nullable String wrong) {
        HealthCheckResponseBuilder response = HealthCheckResponse.named(name).status(wrong == null);
        return wrong == null ? response : response.withData("why", wrong);
    }

    /** What the engine says is wrong, unless the node does not serve for another reason. */
    private @Nullable String wrong(Function<BrokerHealth, @Nullable String> question) {
        String absence = status.notServingReason();
        BrokerHealth health = engine.health();
        if (absence != null || health == null) {
            return absence == null ? "the node does not serve" : absence;
        }
        return question.apply(health);
    }

    @Produces
    @Startup
    HealthCheck started() {
        return () -> response("start", status.hasStarted() ? null : status.notServingReason());
    }

    /** Where the id is another's, this process ends by itself, if it still can. */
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
        return () -> response("listeners", wrong(NodeHealth::unanswered));
    }

    private static @Nullable String unanswered(BrokerHealth health) {
        try {
            return health.unresponsiveListener().toCompletableFuture().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return "an event loop hangs, and with it the connections that it has";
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
        return () -> response("replicas", wrong(BrokerHealth::laggingReplicas));
    }

    /** A lease that lapsed because PostgreSQL is away for all does not count: the node goes on serving, as do the others. */
    @Produces
    @Readiness
    HealthCheck lease() {
        return () -> {
            String wrong = status.fencedReason() == null
                    ? wrong(BrokerHealth::isolation)
                    : "the other nodes took this one for dead; it registers anew by itself";
            HealthCheckResponseBuilder response = describe("lease", wrong).withData("lease", status.lease());
            String lapse = status.lapse();
            return (lapse == null ? response : response.withData("warning", lapse)).build();
        };
    }
}
