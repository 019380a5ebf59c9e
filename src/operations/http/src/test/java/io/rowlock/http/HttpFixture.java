package io.rowlock.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.ClusterInProcess;
import io.rowlock.broker.backup.spi.BackupConfig;
import io.rowlock.broker.gateway.BrokerGateway;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brokers in this process, and HTTP servers with features behind the real guards. Security is off until {@link #secure}.
 *
 * <pre>
 * try (HttpFixture fixture = new HttpFixture(data, 3)) {
 *     HttpFixture.Server server = fixture.serve(1, new SomeFeature());
 *     HttpResponse&lt;String&gt; response = server.send(server.request("/api/v1/topics"));
 * }
 * </pre>
 */
public final class HttpFixture implements AutoCloseable {

    /** A super user, once the cluster is secured. */
    public static final String ADMIN = "admin";

    public static final String ADMIN_PASSWORD = "admin-secret";

    /** That of a node without TLS. */
    public static final HttpTransport PLAIN = new HttpTransport(false, 8443, true);

    /** The defaults of a node. */
    public static final HttpSettings DEFAULTS =
            new HttpSettings(true, false, Set.of(), Set.of(), 4 << 20, 256, Duration.ofHours(8), null, PLAIN);

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ClusterInProcess cluster;

    /** Starts the nodes 1 to {@code nodes}. */
    public HttpFixture(Path data, int nodes) throws IOException {
        this(data, nodes, Map.of());
    }

    /** @param brokerSettings under Kafka's names */
    public HttpFixture(Path data, int nodes, Map<String, String> brokerSettings) throws IOException {
        this(data, nodes, brokerSettings, null);
    }

    /** @param backup the bucket of all nodes */
    public HttpFixture(Path data, int nodes, Map<String, String> brokerSettings, @Nullable BackupConfig backup)
            throws IOException {
        Map<String, String> settings = new HashMap<>(brokerSettings);
        settings.putIfAbsent("super.users", "User:" + ADMIN);
        cluster = new ClusterInProcess(data, nodes, Durability.ASYNC, settings, backup);
        cluster.awaitServed();
    }

    /** Creates topics, users and ACLs, and stops nodes. Its nodes also have a Kafka listener without authentication. */
    public ClusterInProcess cluster() {
        return cluster;
    }

    public BrokerGateway gateway(int node) {
        return cluster.node(node).gateway();
    }

    public Vertx vertx() {
        return vertx;
    }

    /** Turns security on, and creates {@link #ADMIN}. */
    public void secure() {
        cluster.setPassword(ADMIN, ADMIN_PASSWORD);
        cluster.enforceAcls();
    }

    /** The value of an {@code Authorization} header. */
    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** Starts an HTTP server of a node, on a free loopback port. */
    public Server serve(int node, HttpFeature... features) {
        BrokerGateway gateway = gateway(node);
        return serve(() -> gateway, DEFAULTS, features);
    }

    public Server serve(Supplier<@Nullable BrokerGateway> gateway, HttpSettings settings, HttpFeature... features) {
        return serve(
                new HttpRoutes(vertx, settings, List.of(features), null, context -> context.end("unnamed"), gateway));
    }

    Server serve(HttpRoutes routes) {
        Router router = Router.router(vertx);
        router.route().handler(routes).failureHandler(routes::handleFailure);
        router.get("/q/health").handler(context -> context.end("UP"));
        router.get("/q/metrics").handler(context -> context.end("metrics"));
        // The node's limit. Vert.x rejects a longer line and then closes the connection, on which the client may have
        // sent its next request.
        HttpServerOptions options = new HttpServerOptions().setMaxInitialLineLength(32_768);
        int port = Wait.result(vertx.createHttpServer(options)
                        .requestHandler(router)
                        .listen(0, "127.0.0.1")
                        .toCompletionStage())
                .actualPort();
        return new Server(port, routes, client);
    }

    /** The HTTP server of one node, and a client for it. */
    public record Server(int port, HttpRoutes routes, HttpClient client) {

        public URI uri(String path) {
            return URI.create("http://127.0.0.1:" + port + path);
        }

        public HttpRequest.Builder request(String path) {
            return HttpRequest.newBuilder(uri(path));
        }

        public HttpResponse<String> send(HttpRequest.Builder request) {
            return Wait.result(client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
        }
    }

    @Override
    public void close() throws IOException {
        Wait.result(vertx.close().toCompletionStage());
        cluster.close();
    }
}
