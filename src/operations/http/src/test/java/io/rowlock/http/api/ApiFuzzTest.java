package io.rowlock.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.http.HttpFixture;
import io.rowlock.http.api.RandomRequests.Request;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends random and oversized requests to the API in a JVM with a small heap, also as a user without rights.
 *
 * <p>{@code -Drowlock.fuzz.requests=100000} sets the number of requests, and {@code -Drowlock.fuzz.seed} the first
 * seed.
 */
@SafetyTier
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class ApiFuzzTest {

    private static final long SEED = Long.getLong("rowlock.fuzz.seed", 1);
    private static final int REQUESTS = Integer.getInteger("rowlock.fuzz.requests", 400);
    private static final String ADMIN = HttpFixture.basic(HttpFixture.ADMIN, HttpFixture.ADMIN_PASSWORD);
    private static final String WITHOUT_RIGHTS = HttpFixture.basic("eve", "eve-secret");
    private static final String WITHOUT_LOGIN = "Bearer unknown";
    private static final String PORT_FILE = "port";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Process node;
    private Path output;
    private int port;

    /** Serves until its standard input ends. */
    static final class Node {

        private Node() {}

        public static void main(String... arguments) throws IOException {
            Path home = Path.of(arguments[0]);
            try (HttpFixture fixture =
                    new HttpFixture(home, 1, Map.of("connection.failed.authentication.delay.ms", "0"))) {
                fixture.cluster().setPassword("eve", "eve-secret");
                fixture.secure();
                int port = ApiClient.serve(fixture, 1, Map.of()).server().port();
                Files.move(Files.writeString(home.resolve("new"), Integer.toString(port)), home.resolve(PORT_FILE));
                System.in.readAllBytes();
            }
            System.exit(0);
        }
    }

    @BeforeAll
    void start(@TempDir Path home) throws IOException {
        output = home.resolve("output");
        node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Node.class.getName(),
                        home.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        Wait.until("the node serves or has exited", () -> Files.exists(home.resolve(PORT_FILE)) || !node.isAlive());
        assertThat(node.isAlive()).as(Files.readString(output)).isTrue();
        port = Integer.parseInt(Files.readString(home.resolve(PORT_FILE)));
    }

    @AfterEach
    void theNodeStillServes() throws IOException {
        // Vert.x prints the stack of an event loop when the machine stalls, which is no failure of a request.
        assertThat(Files.readString(output).replaceAll("Thread blocked(\\R\\tat .*)++", ""))
                .doesNotContain("OutOfMemoryError", "StackOverflowError", "\tat io.rowlock.");
        assertThat(status(ADMIN, new Request("GET", "/topics", ""))).isEqualTo(200);
    }

    @AfterAll
    void stop() throws InterruptedException {
        node.destroyForcibly().waitFor();
    }

    private HttpRequest build(String user, String method, String path, byte[] body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1" + path))
                .header("Authorization", user)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
    }

    private int status(String user, Request request) throws IOException {
        HttpResponse<InputStream> response = Wait.result(client.sendAsync(
                build(user, request.method(), request.path(), request.body().getBytes(UTF_8)),
                HttpResponse.BodyHandlers.ofInputStream()));
        try (InputStream body = response.body()) {
            if (!response.headers().allValues("Content-Type").contains("text/event-stream")) {
                body.readAllBytes();
            }
        }
        return response.statusCode();
    }

    @Test
    void randomRequestsNeverFailUnexpectedlyAndNeedRights() throws IOException {
        RandomRequests requests = new RandomRequests(SEED);
        Request createTopic =
                new Request("POST", "/topics", "{\"name\":\"" + RandomRequests.TOPIC + "\",\"partitions\":2}");
        int succeeded = 0;
        for (int i = 0; i < REQUESTS; i++) {
            if (i % 20 == 0) {
                assertThat(status(ADMIN, createTopic)).isIn(201, 409);
            }
            Request request = requests.next();
            String user = i % 10 == 0 ? WITHOUT_LOGIN : i % 3 == 0 ? WITHOUT_RIGHTS : ADMIN;
            int status = status(user, request);
            String sample = "seed " + SEED + ", " + user + ", " + request;
            assertThat(status).as(sample).isNotEqualTo(500);
            boolean open = request.path().startsWith("/session")
                    || (user.equals(WITHOUT_RIGHTS) && request.method().equals("GET"));
            if (!user.equals(ADMIN) && !open) {
                assertThat(status).as(sample).isGreaterThanOrEqualTo(400);
            }
            succeeded += status < 300 ? 1 : 0;
        }
        assertThat(succeeded).isGreaterThan(REQUESTS / 10);
    }

    @Test
    void manyInflatingBodiesAtOnceAreRejected() {
        List<CompletableFuture<HttpResponse<Void>>> responses = new ArrayList<>();
        for (String text : RandomRequests.INFLATING_BODIES) {
            byte[] body = text.getBytes(UTF_8);
            String path = text.startsWith("{\"records") ? "/topics/other/records" : "/topics";
            for (int copy = 0; copy < 4; copy++) {
                responses.add(client.sendAsync(
                        build(WITHOUT_RIGHTS, "POST", path, body), HttpResponse.BodyHandlers.discarding()));
            }
            assertThat(responses.stream().map(response -> Wait.result(response).statusCode()))
                    .isSubsetOf(400, 403);
        }
        byte[] body = RandomRequests.INFLATING_BODIES.get(0).getBytes(UTF_8);
        List<CompletableFuture<HttpResponse<Void>>> flood = IntStream.range(0, 64)
                .mapToObj(i -> client.sendAsync(
                        build(WITHOUT_RIGHTS, "POST", "/topics", body), HttpResponse.BodyHandlers.discarding()))
                .toList();
        // The node closes a connection whose rejected body takes too long to discard.
        assertThat(flood.stream()
                        .map(response -> Wait.result(
                                response.handle((result, closed) -> closed == null ? result.statusCode() : 503))))
                .contains(400)
                .isSubsetOf(400, 503);
    }

    @Test
    @LongTier
    void clientsThatReadNoRecordsHoldBoundedMemory() throws IOException {
        assertThat(status(ADMIN, new Request("POST", "/topics", "{\"name\":\"large\",\"partitions\":1}")))
                .isEqualTo(201);
        String record = "{\"value\":\"" + "\\n".repeat(16_000) + "\"}";
        String records = "{\"records\":[" + String.join(",", Collections.nCopies(50, record)) + "]}";
        for (int i = 0; i < 20; i++) {
            assertThat(status(ADMIN, new Request("POST", "/topics/large/records", records)))
                    .isEqualTo(200);
        }
        HttpRequest page = build(ADMIN, "GET", "/topics/large/records?limit=1000", new byte[0]);
        List<CompletableFuture<HttpResponse<InputStream>>> unread = IntStream.range(0, 24)
                .mapToObj(i -> client.sendAsync(page, HttpResponse.BodyHandlers.ofInputStream()))
                .toList();
        assertThat(unread.stream().map(response -> Wait.result(response).statusCode()))
                .contains(200)
                .isSubsetOf(200, 503);
        for (CompletableFuture<HttpResponse<InputStream>> response : unread) {
            response.join().body().close();
        }
    }

    @Test
    @LongTier
    void theParserKeepsNoFieldNames() throws IOException {
        for (int request = 0; request < 70; request++) {
            String prefix = "\"" + "x".repeat(45_000) + request + "-";
            String body = IntStream.range(0, 80)
                    .mapToObj(i -> prefix + i + "\":0")
                    .collect(Collectors.joining(",", "{", "}"));
            assertThat(status(WITHOUT_RIGHTS, new Request("POST", "/topics", body)))
                    .isEqualTo(400);
        }
    }
}
