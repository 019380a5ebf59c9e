package io.rowlock.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Routes;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;

/** Callers that exceed a quota or wait for a worker. */
@SafetyTier
class ApiOverloadTest extends OnOneNode {

    private static final int WORKERS = 8;

    @Test
    void aThrottledCallerReceivesItsResponseAndThenHasToWait() throws Exception {
        String topic = api.topic("throttled", 1);
        try (Admin admin = Admin.create(clientSettings(Map.of()))) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "rowlock-http")),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 10.0)))))
                    .all()
                    .get();
        }

        api.produce(topic, "{'value':'" + "x".repeat(10_000) + "'}");

        HttpResponse<String> rejected = api.server().send(api.request(topic));
        assertThat(rejected.statusCode()).isEqualTo(429);
        assertThat(rejected.headers().firstValueAsLong("Retry-After").orElseThrow())
                .isBetween(800L, 1100L);
        try (ApiClient.Events tail = api.events(topic + "/tail?from=earliest")) {
            for (int i = 0; i < 3; i++) {
                assertThat(tail.next().type()).as("a heartbeat").isEmpty();
            }
            fixture.cluster().runDistantTimers(1);
            assertThat(tail.values(1)).hasSize(1);
        }
        assertThat(api.get(topic).get("records").asInt()).isOne();
    }

    @Test
    void aQueuedRequestIsDroppedWhenItsClientDisconnects() throws IOException {
        AtomicInteger arrived = new AtomicInteger();
        AtomicInteger ended = new AtomicInteger();
        Semaphore turns = new Semaphore(0);
        List<String> started = new CopyOnWriteArrayList<>();
        Routes routes = new Routes(Router.router(fixture.vertx()));
        routes.router().route().handler(context -> {
            context.addEndHandler(any -> context.vertx().runOnContext(later -> ended.incrementAndGet()));
            context.next();
            arrived.incrementAndGet();
        });
        get(routes, "/{name}", call -> {
            started.add(call.name("name"));
            turns.acquireUninterruptibly();
            return new Text("");
        });
        ApiClient busy = ApiClient.serve(fixture, 1, routes.router());
        try {
            for (int i = 0; i < WORKERS; i++) {
                start(busy, "/running");
            }
            Wait.until("all workers are busy", () -> started.size() == WORKERS && arrived.get() == WORKERS);
            try (Socket client =
                    new Socket(InetAddress.getLoopbackAddress(), busy.server().port())) {
                client.getOutputStream().write("GET /api/v1/left HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
                Wait.until("the request is queued", () -> arrived.get() > WORKERS);
            }
            Wait.until("the server has seen the disconnect", () -> ended.get() == 1);
            start(busy, "/next");

            turns.release();

            Wait.until("another request has started", () -> started.size() > WORKERS);
            assertThat(started).last().isEqualTo("next");
        } finally {
            turns.release(2 * WORKERS);
        }
    }

    @Test
    void largeResponsesThatNobodyReadsHoldBoundedMemory() throws IOException {
        Text large = new Text("x".repeat(33 << 20));
        Routes routes = new Routes(Router.router(fixture.vertx()));
        get(routes, "/large", call -> large);
        get(routes, "/small", call -> new Text(""));
        ApiClient busy = ApiClient.serve(fixture, 1, routes.router());

        try (Socket stalled = new Socket()) {
            stalled.setReceiveBufferSize(4096);
            stalled.connect(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), busy.server().port()));
            stalled.getOutputStream().write("GET /api/v1/large HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
            assertThat(stalled.getInputStream().read()).isEqualTo('H');

            assertThat(busy.server().send(busy.request("/large")).statusCode()).isEqualTo(503);
            assertThat(busy.server().send(busy.request("/small")).statusCode()).isEqualTo(200);
        }

        Wait.until(
                "the memory is free again",
                () -> busy.server().send(busy.request("/large")).statusCode() == 200);
    }

    private record Text(String text) {}

    private static void get(Routes routes, String path, Function<Call, Text> handler) {
        routes.group("Test").get(path, path, "Return a text").returns(Text.class, "The text.", handler);
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private static void start(ApiClient api, String path) {
        api.server().client().sendAsync(api.request(path).build(), HttpResponse.BodyHandlers.discarding());
    }
}
