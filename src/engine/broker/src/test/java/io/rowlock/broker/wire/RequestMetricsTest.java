package io.rowlock.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.PooledByteBufAllocator;
import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.acl.TestAuthorizer;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.net.BoundedLog;
import io.rowlock.net.ConnectionLimits;
import io.rowlock.net.ConnectionResources;
import io.rowlock.net.MemoryBudget;
import io.rowlock.net.server.TcpServer;
import io.rowlock.ports.SystemClock;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.testkit.SimClock;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Request metrics over a real connection, with a clock that only the handler advances. */
@Timeout(60)
class RequestMetricsTest {
    private static final int VERSION = 12;
    private static final int TIMED_ONE_IN = 16;

    private final SimClock clock = new SimClock();
    private final RequestMetrics figures = new RequestMetrics(clock);
    private final Vertx vertx = Vertx.vertx();
    private final KafkaListener listener = listener();

    private KafkaListener listener() {
        BoundedLog log =
                new BoundedLog(System.getLogger("io.rowlock.broker.wire.test"), clock, 100, Duration.ofSeconds(1));
        return new KafkaListener(
                vertx,
                "client",
                ListenerKind.CLIENT,
                ListenerSecurity.PLAINTEXT,
                null,
                null,
                new TcpServer.Settings("127.0.0.1", 0, 1, 100, 128),
                new ConnectionResources(
                        ConnectionLimits.defaults(), new MemoryBudget(1 << 22), PooledByteBufAllocator.DEFAULT, log),
                new ApiTable.Builder()
                        .serve(ApiKey.FETCH, AuthorizationRule.open(), this::fetch, ListenerKind.CLIENT)
                        .build("AAAAAAAAAAAAAAAAAAAAAQ", 1, () -> MetadataImage.EMPTY, TestAuthorizer.NOT_ENFORCED),
                figures,
                new AuditLog(new SystemClock()));
    }

    /** Works for 1 s, waits for 30 s, works for 2 s, waits for 10 s, and works for 4 s. */
    private void fetch(RequestContext context, FetchRequest request, Consumer<FetchResponse> reply) {
        clock.advance(Duration.ofSeconds(1));
        context.markDelayed();
        clock.advance(Duration.ofSeconds(30));
        context.markResumed();
        clock.advance(Duration.ofSeconds(2));
        context.markDelayed();
        clock.advance(Duration.ofSeconds(10));
        context.markResumed();
        context.markResumed();
        clock.advance(Duration.ofSeconds(4));
        reply.accept(new FetchResponse());
    }

    @AfterEach
    void stop() throws Exception {
        listener.stop(Duration.ZERO).toCompletableFuture().get();
        vertx.close().toCompletionStage().toCompletableFuture().get();
    }

    @Test
    void aFetchsWaitIsMeasuredSeparately() throws Exception {
        try (RawClient client =
                new RawClient(listener.start().toCompletableFuture().get())) {
            for (int id = 1; id <= 2 * TIMED_ONE_IN; id++) {
                client.send(ApiKey.FETCH, VERSION, id, new FetchRequest());
                client.receive(ApiKey.FETCH, VERSION, id);
            }
        }
        Map<Metric, Double> seconds = new HashMap<>();
        figures.read(new MetricSink() {
            @Override
            public void value(Metric metric, double value, String... labels) {
                seconds.put(metric, value);
            }

            @Override
            public void histogram(Metric metric, LatencyHistogram durations, String... labels) {
                assertThat(labels).containsExactly("client", "Fetch");
                seconds.put(metric, durations.totalSeconds());
            }
        });
        assertThat(seconds)
                .isEqualTo(Map.of(
                        BrokerMetrics.REQUESTS, 2.0 * TIMED_ONE_IN,
                        BrokerMetrics.REQUEST_TIMES, 2 * 7.0,
                        BrokerMetrics.REQUEST_WAITS, 2 * 40.0));
    }
}
