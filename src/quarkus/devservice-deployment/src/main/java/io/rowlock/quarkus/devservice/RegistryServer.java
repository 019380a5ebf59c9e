package io.rowlock.quarkus.devservice;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.ports.WorkerPool;
import io.rowlock.registry.SchemaRegistry;
import io.rowlock.registry.rest.RestApi;
import io.rowlock.registry.rest.RestRequest;
import io.rowlock.registry.rest.RestResponse;
import io.rowlock.registry.rules.RegistryAccess;
import io.rowlock.registry.store.LocalRegistryStore;
import io.rowlock.registry.store.RegistryFile;
import io.rowlock.registry.store.RegistryImage;
import io.rowlock.registry.store.RegistryReplica;
import io.rowlock.registry.store.RegistryStore;
import io.vertx.core.buffer.Buffer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The Dev Service's schema registry, on the JDK's HTTP server. The registry itself starts at the first request. Thread-safe. */
final class RegistryServer implements Closeable {

    private static final Logger LOG = Logger.getLogger(RegistryServer.class);
    private static final String PATH = "/registry";
    private static final int BODY_BYTES = 4 << 20;
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    private final HttpServer server;
    private final @Nullable Path dataDirectory;
    private final WorkerPool threads = new WorkerPool("rowlock-registry-http", 8, RegistryServer::logFailure);

    // Guarded by this.
    private @Nullable RestApi api;
    private Runnable stopRegistry = () -> {};

    /**
     * Starts to listen on 127.0.0.1.
     *
     * @param port 0 for any free port
     * @param dataDirectory null if the schemas end with this server
     */
    RegistryServer(int port, @Nullable Path dataDirectory) {
        this.dataDirectory = dataDirectory;
        this.server = bind(port);
        server.setExecutor(threads);
        server.createContext(PATH, this::serve);
        // The server's thread inherits the daemon status of the thread that starts it, and must not keep the JVM alive.
        CompletableFuture.runAsync(server::start, threads).join();
    }

    private static HttpServer bind(int port) {
        try {
            InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
            return HttpServer.create(new InetSocketAddress(loopback, port), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The Rowlock Dev Service cannot serve its schema registry on port " + port
                            + ". Free the port, or change " + DevServiceConfig.PREFIX + ".registry-port",
                    e);
        }
    }

    private static void logFailure(Throwable failure) {
        LOG.error("The schema registry of the Rowlock Dev Service failed", failure);
    }

    static String url(int port) {
        return "http://127.0.0.1:" + port + PATH;
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            RestResponse response = respond(exchange);
            boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", response.contentType());
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.sendResponseHeaders(response.status(), hasBody ? body.length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private RestResponse respond(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        String host = Objects.requireNonNullElse(headers.getFirst("Host"), "");
        String origin = headers.getFirst("Origin");
        // A web page can reach loopback, directly or by rebinding its own name.
        if (!LOOPBACK.matcher(host).matches() || (origin != null && !origin.equals("http://" + host))) {
            return error(403, "The Dev Service accepts only requests to localhost, and none from other origins.");
        }
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES + 1);
        if (body.length > BODY_BYTES) {
            return error(413, "The body exceeds the limit of " + BODY_BYTES + " bytes.");
        }
        URI uri = exchange.getRequestURI();
        RestRequest request = new RestRequest(
                exchange.getRequestMethod(),
                uri.getRawPath().substring(PATH.length()),
                uri.getRawQuery(),
                headers.getFirst("Content-Type"),
                headers.getFirst("Accept"),
                Buffer.buffer(body),
                RestRequest.rejectsNewFields(headers::getFirst));
        try {
            // Each response occupies one of the server's threads, which bounds the memory of unsent ones.
            return api().handle(request, RegistryAccess.UNRESTRICTED, CompletableFuture.completedFuture(true))
                    .toCompletableFuture()
                    .join();
        } catch (IOException e) {
            return error(500, "Cannot read the stored schemas: " + e.getMessage() + ". Fix or delete the file.");
        }
    }

    private static RestResponse error(int status, String message) {
        return new RestResponse(
                status,
                RestResponse.CONTENT_TYPE,
                RestResponse.errorBody(status, message).encode());
    }

    private synchronized RestApi api() throws IOException {
        if (api == null) {
            Clock clock = new SystemClock();
            RegistryStore store = new LocalRegistryStore(
                    dataDirectory == null ? null : RegistryFile.in(new RealDisk(), dataDirectory));
            RegistryReplica replica = new RegistryReplica(store, clock, RegistryImage.EMPTY, image -> {});
            replica.refresh();
            SystemScheduler scheduler = new SystemScheduler("rowlock-registry-timer", RegistryServer::logFailure);
            SchemaRegistry registry = new SchemaRegistry(replica, clock, scheduler);
            stopRegistry = () -> {
                registry.close();
                scheduler.close();
            };
            api = new RestApi(registry);
        }
        return api;
    }

    /** Waits for the requests in progress, so that none writes to the data directory afterwards. */
    @Override
    public void close() {
        server.stop(0);
        try {
            threads.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            stopRegistry.run();
        }
    }
}
