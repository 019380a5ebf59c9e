package io.rowlock.http.api;

import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.api.records.RecordDecoder;
import io.rowlock.http.api.records.RecordRoutes;
import io.rowlock.http.api.records.TopicCreations;
import io.rowlock.http.api.request.EventStreams;
import io.rowlock.http.api.request.Routes;
import io.rowlock.http.api.resources.AclRoutes;
import io.rowlock.http.api.resources.ClientRoutes;
import io.rowlock.http.api.resources.ClusterRoutes;
import io.rowlock.http.api.resources.ConfigRoutes;
import io.rowlock.http.api.resources.ConsumerRoutes;
import io.rowlock.http.api.resources.DatabaseRoutes;
import io.rowlock.http.api.resources.DeletedTopicRoutes;
import io.rowlock.http.api.resources.GroupRoutes;
import io.rowlock.http.api.resources.LinkRoutes;
import io.rowlock.http.api.resources.OutboxDatabase;
import io.rowlock.http.api.resources.OutboxRoutes;
import io.rowlock.http.api.resources.TopicRoutes;
import io.rowlock.http.api.resources.TrafficRoutes;
import io.rowlock.http.api.resources.TransactionRoutes;
import io.rowlock.http.api.resources.UserRoutes;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Assembles the operations below {@code /api/v1}. {@code OpenApiDocumentTest} generates {@code openapi.yaml} from them. */
public final class ApiRoutes {

    private static final int TAIL_THREADS = 4;
    private static final int SEARCH_THREADS = 2;

    /** The limits on one node's event streams. */
    public record StreamLimits(int tails, int searches, Duration heartbeat) {

        public static final StreamLimits DEFAULTS = new StreamLimits(100, 8, Duration.ofSeconds(10));
    }

    private ApiRoutes() {}

    public static Routes create(
            Vertx vertx,
            Supplier<NodeStats> stats,
            RecordDecoder decoder,
            Function<String, @Nullable OutboxDatabase> outboxes,
            StreamLimits limits) {
        Routes routes = new Routes(Router.router(vertx));
        ClusterRoutes.register(routes, stats);
        TopicRoutes.register(routes);
        ConsumerRoutes.register(routes);
        DeletedTopicRoutes.register(routes);
        TrafficRoutes.register(routes, stats);
        ConfigRoutes.register(routes);
        GroupRoutes.register(routes);
        TransactionRoutes.register(routes);
        ClientRoutes.register(routes, stats);
        OutboxRoutes.register(routes, stats, outboxes);
        DatabaseRoutes.register(routes);
        LinkRoutes.register(routes);
        UserRoutes.register(routes);
        AclRoutes.register(routes);
        OutboxDatabase own = outboxes.apply(OutboxSource.CLUSTER);
        new RecordRoutes(decoder, new TopicCreations(own == null ? null : own::connect))
                .register(
                        routes,
                        new EventStreams("tail", TAIL_THREADS, limits.tails(), limits.heartbeat()),
                        new EventStreams("search", SEARCH_THREADS, limits.searches(), limits.heartbeat()));
        return routes;
    }
}
