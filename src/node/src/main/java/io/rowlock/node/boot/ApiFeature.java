package io.rowlock.node.boot;

import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.stats.NodeStats;
import io.rowlock.http.HttpFeature;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.api.ApiRoutes;
import io.rowlock.http.api.records.RecordDecoder;
import io.rowlock.http.api.resources.OutboxDatabase;
import io.rowlock.sql.SourceSettings;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/** The HTTP API at {@code /api/v1}. */
@Singleton
class ApiFeature implements HttpFeature {

    private final BrokerEngine engine;
    private final Instance<RecordDecoder> decoder;
    private final Instance<AgroalDataSource> unpooled;

    /** @param unpooled opens a new connection each time, so a slow query does not delay the node's own statements */
    ApiFeature(
            BrokerEngine engine,
            Instance<RecordDecoder> decoder,
            @DataSource("announcements") Instance<AgroalDataSource> unpooled) {
        this.engine = engine;
        this.decoder = decoder;
        this.unpooled = unpooled;
    }

    @Override
    public String path() {
        return "/api/v1";
    }

    @Override
    public Router createRouter(Vertx vertx) {
        return ApiRoutes.create(vertx, this::stats, decoder.get(), this::database, ApiRoutes.StreamLimits.DEFAULTS)
                .router();
    }

    private @Nullable OutboxDatabase database(String name) {
        if (name.equals(OutboxSource.CLUSTER)) {
            return unpooled.get()::getConnection;
        }
        SourceSettings attached = engine.database(name);
        return attached == null ? null : attached::connect;
    }

    private NodeStats stats() {
        NodeStats stats = engine.stats();
        if (stats == null) {
            throw new HttpProblem(503, "This node is stopping: use another node.");
        }
        return stats;
    }
}
