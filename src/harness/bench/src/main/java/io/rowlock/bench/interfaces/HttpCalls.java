package io.rowlock.bench.interfaces;

import io.rowlock.bench.comparison.SideBySide;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls a node's HTTP port over connections that stay open. Thread-safe. */
record HttpCalls(int port) {

    /** @param body null for a GET */
    void call(String path, @Nullable String body) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
            if (body != null) {
                connection.setRequestProperty("Content-Type", "application/json");
                connection.setDoOutput(true);
                connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            try (InputStream response = connection.getInputStream()) {
                response.transferTo(OutputStream.nullOutputStream());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The call of " + path + " failed", e);
        }
    }

    double millis(String path, @Nullable String body) {
        long begin = System.nanoTime();
        call(path, body);
        return (System.nanoTime() - begin) / 1e6;
    }

    /** Returns the calls per second of clients that each wait for their response. {@code meanwhile} runs repeatedly. */
    double rate(String path, String body, int clients, Duration time, Runnable meanwhile) {
        AtomicLong calls = new AtomicLong();
        long end = System.nanoTime() + time.toNanos();
        Runnable client = () -> {
            while (System.nanoTime() < end) {
                call(path, body);
                calls.incrementAndGet();
            }
        };
        List<CompletableFuture<Void>> running = Stream.generate(
                        () -> CompletableFuture.runAsync(client, task -> new Thread(task).start()))
                .limit(clients)
                .toList();
        while (System.nanoTime() < end) {
            meanwhile.run();
            SideBySide.sleep(200);
        }
        running.forEach(CompletableFuture::join);
        return calls.get() * 1e9 / time.toNanos();
    }
}
