package io.rowlock.http;

import static io.rowlock.http.HttpFixture.ADMIN;
import static io.rowlock.http.HttpFixture.ADMIN_PASSWORD;
import static java.net.http.HttpRequest.BodyPublishers.ofByteArray;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that send or read slowly must not keep others out. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@SafetyTier
class SlowClientsTest {

    private static final int SLOTS = 16;
    private static final int BODY_LIMIT = 1 << 20;
    private static final String EVE = "Authorization: " + HttpFixture.basic("eve", "eve-secret") + "\r\n";

    private final List<Socket> sockets = new ArrayList<>();
    private HttpFixture fixture;
    private HttpFixture.Server server;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        fixture = new HttpFixture(data, 1);
        fixture.cluster().setPassword("eve", "eve-secret");
        fixture.secure();
    }

    @BeforeEach
    void serve() {
        server = fixture.serve(
                () -> fixture.gateway(1),
                new HttpSettings(
                        true,
                        false,
                        Set.of(),
                        Set.of(),
                        BODY_LIMIT,
                        SLOTS,
                        Duration.ofHours(1),
                        null,
                        HttpFixture.PLAIN),
                new EchoFeature("/api/v1", false),
                new EchoFeature("/", true));
    }

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    @AfterAll
    void stop() throws IOException {
        fixture.close();
    }

    private static String head(String request, String headers) {
        return request + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        sockets.add(socket);
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return socket;
    }

    private static BufferedReader lines(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    /** Returns once the node waits for the body. */
    private Socket beginUpload(String lengthHeader) throws IOException {
        Socket socket = send(head("POST /api/v1/length/a", EVE + "Expect: 100-continue\r\n" + lengthHeader + "\r\n"));
        assertThat(lines(socket).readLine()).contains("100");
        return socket;
    }

    private void assertTheAdministratorCanPost(int bytes) {
        assertThat(server.send(server.request("/api/v1/length/a")
                                .header("Authorization", HttpFixture.basic(ADMIN, ADMIN_PASSWORD))
                                .POST(ofByteArray(new byte[bytes])))
                        .body())
                .isEqualTo("a" + bytes);
    }

    @Test
    void declaredBodiesTakeNoSlots() throws IOException {
        for (int i = 0; i < 2 * SLOTS; i++) {
            beginUpload(i % 2 == 0 ? "Content-Length: " + BODY_LIMIT : "Transfer-Encoding: chunked");
        }
        assertTheAdministratorCanPost(BODY_LIMIT);

        sockets.get(0).getOutputStream().write(new byte[BODY_LIMIT]);
        assertThat(lines(sockets.get(0)).readLine()).contains("200");
    }

    @Test
    void anUnfinishedBodyMakesRoomForOthers() throws IOException {
        for (int i = 0; i < 6; i++) {
            beginUpload("Content-Length: " + BODY_LIMIT).getOutputStream().write(new byte[BODY_LIMIT - 1]);
        }
        Wait.until("one of the bodies is rejected", () -> sockets.stream().anyMatch(SlowClientsTest::isRejected));
        assertTheAdministratorCanPost(BODY_LIMIT);
    }

    private static boolean isRejected(Socket socket) {
        try {
            return socket.getInputStream().available() > 0
                    && lines(socket).readLine().contains("503");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void oneUserCannotTakeAllSlots() throws IOException {
        for (int i = 0; i < SLOTS; i++) {
            assertThat(lines(send(head("GET /api/v1/stream", EVE))).readLine())
                    .contains(i < SLOTS * 3 / 4 ? "200" : "503");
        }
        assertTheAdministratorCanPost(1);
    }

    @Test
    void aFewPipelinedRequestsAreServed() throws IOException {
        String post = head("POST /api/v1/length/a", EVE + "Content-Length: 3\r\n") + "abc";
        Socket socket = send((post + head("GET /", "")).repeat(50) + head("GET /", "Connection: close\r\n"));
        String responses = new String(socket.getInputStream().readAllBytes(), UTF_8);
        assertThat(responses.split("HTTP/1.1 200", -1)).hasSize(102);
    }

    @Test
    void requestsCannotPileUpBehindASlowOne() throws IOException {
        assertDisconnectedWhileSending(send(head("GET /stream", "")), head("GET /", ""));
    }

    @Test
    void responsesCannotPileUpForAClientThatDoesNotRead() throws IOException {
        assertDisconnectedWhileSending(send(""), head("GET /q/health", ""));
        assertDisconnectedWhileSending(send(""), "GET /without-a-host HTTP/1.1\r\n\r\n");
    }

    private static void assertDisconnectedWhileSending(Socket socket, String request) {
        byte[] requests = request.repeat(1_000).getBytes(UTF_8);
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 2_000; i++) {
                        socket.getOutputStream().write(requests);
                    }
                })
                .isInstanceOf(SocketException.class);
    }
}
