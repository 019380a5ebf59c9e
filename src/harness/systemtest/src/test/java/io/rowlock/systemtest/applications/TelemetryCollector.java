package io.rowlock.systemtest.applications;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Receives OTLP over HTTP. Protobuf keeps names as plain text, so a test can search the requests. Thread-safe. */
final class TelemetryCollector implements AutoCloseable {

    private final Map<String, StringBuilder> bodies = new HashMap<>();
    private final HttpServer server;

    TelemetryCollector() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange;
                    InputStream body =
                            "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"))
                                    ? new GZIPInputStream(exchange.getRequestBody())
                                    : exchange.getRequestBody()) {
                add(exchange.getRequestURI().getPath(), new String(body.readAllBytes(), ISO_8859_1));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private synchronized void add(String path, String body) {
        bodies.computeIfAbsent(path, any -> new StringBuilder()).append(body);
    }

    /** @param signal {@code metrics} or {@code traces} */
    synchronized boolean hasReceived(String signal, String text) {
        return bodies.getOrDefault("/v1/" + signal, new StringBuilder()).indexOf(text) >= 0;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
