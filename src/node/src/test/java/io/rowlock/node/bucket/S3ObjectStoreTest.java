package io.rowlock.node.bucket;

import static io.rowlock.node.bucket.ObjectStoreContract.HUGE;
import static io.rowlock.node.bucket.ObjectStoreContract.parts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of the S3 adapter, and its handling of responses that a healthy server does not send. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SafetyTier
class S3ObjectStoreTest {

    private static final String ACCESS_KEY = "the-access-key";

    private record Request(String line, Headers headers) {}

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile HttpHandler handler = exchange -> respond(exchange, 200, "");
    private HttpServer server;
    private BucketSettings settings;
    private ObjectStore store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(new Request(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI(), exchange.getRequestHeaders()));
            handler.handle(exchange);
        });
        server.start();
        settings = settingsFor(server.getAddress().getPort());
        store = ObjectStores.open(settings);
    }

    private static BucketSettings settingsFor(int port) {
        return S3ServerContract.settings("s3://bucket/prefix", "http://127.0.0.1:" + port, ACCESS_KEY, "the-secret");
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            byte[] bytes = body.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static String error(String code) {
        return "<Error><Code>" + code + "</Code><Message>Failed for " + ACCESS_KEY + "</Message></Error>";
    }

    @Test
    void anUploadHasTheChecksumThatObjectLockRequiresAndIsNotChunked() throws IOException {
        store.put("a/key", parts("ab", "c"));

        assertThat(requests).singleElement().satisfies(request -> {
            assertThat(request.line()).isEqualTo("PUT /bucket/prefix/a/key");
            assertThat(request.headers().getFirst("x-amz-content-sha256")).isEqualTo("UNSIGNED-PAYLOAD");
            assertThat(request.headers().getFirst("Content-Length")).isEqualTo("3");
            assertThat(request.headers().keySet()).noneMatch(name -> name.matches("(?i).*(checksum|trailer).*"));
            assertThat(request.headers().getFirst("Content-MD5")).isEqualTo("kAFQmDzST7DWlj99KOF/cg==");
        });
    }

    @Test
    void aWebIdentityTokenIsExchangedForKeys(@TempDir Path directory) throws IOException {
        assumeTrue(System.getenv("AWS_ACCESS_KEY_ID") == null, "keys in the environment take precedence");
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        Path token = Files.writeString(directory.resolve("token"), "the-token");
        Map<String, String> properties = Map.of(
                "aws.webIdentityTokenFile",
                token.toString(),
                "aws.roleArn",
                "arn:aws:iam::123456789012:role/backups",
                "aws.endpointUrlSts",
                endpoint,
                "aws.region",
                "us-east-1");
        handler = exchange -> {
            boolean login = new String(exchange.getRequestBody().readAllBytes(), UTF_8).contains("=the-token");
            respond(exchange, 200, login ? """
                    <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult>
                    <Credentials><AccessKeyId>issued</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                    <SessionToken>the-session</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration></Credentials>
                    </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""" : "");
        };

        properties.forEach(System::setProperty);
        try (ObjectStore withRole = ObjectStores.open(new BucketSettings(
                settings.url(), endpoint, settings.region(), null, null, settings.interval(), settings.retention()))) {
            withRole.put("key", parts("x"));
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }

        assertThat(requests).extracting(Request::line).containsExactly("POST /", "PUT /bucket/prefix/key");
        assertThat(requests.get(1).headers().getFirst("Authorization")).contains("Credential=issued/");
        assertThat(requests.get(1).headers().getFirst("X-Amz-Security-Token")).isEqualTo("the-session");
    }

    @Test
    void aRetriedUploadSendsAllItsBytesAgain() throws IOException {
        List<String> bodies = new CopyOnWriteArrayList<>();
        handler = exchange -> {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            respond(exchange, bodies.size() == 1 ? 500 : 200, "");
        };

        store.put("key", parts("ab", "c"));

        assertThat(bodies).containsExactly("abc", "abc");
    }

    @Test
    void theServerCopiesBetweenItsOwnBuckets() throws IOException {
        handler = exchange -> respond(exchange, 200, "<CopyObjectResult><ETag>1</ETag></CopyObjectResult>");

        try (ObjectStore source = ObjectStores.open(settings.withUrl("s3://other/old"))) {
            store.copyFrom(source, "from", "to", 100);
        }

        assertThat(requests).singleElement().satisfies(request -> {
            assertThat(request.line()).isEqualTo("PUT /bucket/prefix/to");
            assertThat(request.headers().getFirst("x-amz-copy-source")).isEqualTo("other/old/from");
        });
    }

    @Test
    void aDeniedCopyFallsBackToADownload() throws IOException {
        handler = exchange -> {
            if (exchange.getRequestHeaders().containsKey("x-amz-copy-source")) {
                respond(exchange, 403, error("AccessDenied"));
            } else {
                respond(exchange, 200, exchange.getRequestMethod().equals("GET") ? "abc" : "");
            }
        };
        try (ObjectStore source = ObjectStores.open(settings.withUrl("s3://other/old"))) {
            store.copyFrom(source, "from", "to", 3);
        }

        assertThat(requests)
                .extracting(Request::line)
                .containsExactly("PUT /bucket/prefix/to", "GET /other/old/from", "PUT /bucket/prefix/to");
    }

    @Test
    void aRejectedUploadKeepsTheServersReason() {
        handler = exchange -> respond(
                exchange, 400, "<Error><Code>InvalidRequest</Code><Message>The key is disabled</Message></Error>");

        assertThatThrownBy(() -> store.put("key", parts("x"))).hasMessageContaining("The key is disabled");
    }

    @Test
    void aBrokenResponseIsNoShortObject() {
        handler = exchange -> {
            exchange.sendResponseHeaders(200, 10);
            exchange.getResponseBody().write(new byte[4]);
            exchange.getResponseBody().flush();
            throw new IOException("The server closes the connection");
        };

        assertThatThrownBy(() -> store.get("key", 0, HUGE)).isExactlyInstanceOf(IOException.class);
        assertThat(requests).hasSize(S3Clients.ATTEMPTS);
    }

    @Test
    void aResponseWithAnotherRangeIsRejected() {
        handler = exchange -> respond(exchange, 200, "0123456789");

        assertThatThrownBy(() -> store.get("key", 5, 2)).hasMessageContaining("ignores the range");
    }

    @Test
    void aListingContinuesAfterAShortPageAndSkipsFolders() throws IOException {
        handler = exchange -> respond(exchange, 200, requests.size() == 1 ? """
                <ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>next</NextContinuationToken>
                <Contents><Key>prefix/</Key></Contents><Contents><Key>prefix/a</Key></Contents></ListBucketResult>""" : """
                <ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>prefix/b</Key></Contents></ListBucketResult>""");

        assertThat(store.list("", "")).containsExactly("a", "b");
        assertThat(requests.get(1).line()).contains("continuation-token=next");
    }

    @Test
    void aPageOfAnotherServiceIsNoEmptyListing() {
        handler = exchange -> respond(exchange, 200, "<html><body>Welcome</body></html>");

        assertThatThrownBy(() -> store.list("", "")).hasMessageContaining("rowlock.object-storage.endpoint");
    }

    @Test
    void aDeleteFailsIfOneObjectRemains() {
        handler = exchange -> respond(
                exchange,
                200,
                "<DeleteResult><Error><Key>prefix/b</Key><Code>AccessDenied</Code></Error></DeleteResult>");

        assertThatThrownBy(() -> store.delete(List.of("a", "b")))
                .hasMessageContainingAll("1 of 2 objects", "AccessDenied", "s3:DeleteObject");
        assertThat(requests.get(0).headers().getFirst("Content-MD5")).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "301, PermanentRedirect, 1, rowlock.object-storage.region",
        "403, AccessDenied, 1, s3:ListBucket",
        "403, InvalidAccessKeyId, 1, rowlock.object-storage.access-key",
        "403, InvalidObjectState, 1, lifecycle rule",
        "404, NoSuchBucket, 1, Create it",
        "400, InvalidArgument, 1, the server's log",
        "500, InternalError, 3, has failed"
    })
    void aFailureNamesItsCauseAndItsRemedy(int status, String code, int attempts, String remedy) {
        handler = exchange -> respond(exchange, status, error(code));

        assertThatThrownBy(() -> store.get("key", 0, 1))
                .isExactlyInstanceOf(IOException.class)
                .hasNoCause()
                .hasMessageContainingAll("Cannot read key from s3://bucket/prefix", status + " " + code, remedy)
                .hasMessageNotContaining(ACCESS_KEY);
        assertThat(requests).hasSize(attempts);
    }

    @Test
    void anUnreachableServerFailsOnlyRequests() {
        try (ObjectStore unreachable = ObjectStores.open(settingsFor(FreePorts.take()))) {
            assertThatThrownBy(() -> unreachable.list("", ""))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContainingAll("ConnectException", "rowlock.object-storage.endpoint");
        }
    }

    /** The upload is larger than the sockets' buffers, and a write to a socket has no timeout of its own. */
    @Test
    void callsEndAlthoughTheServerStalls() {
        handler = exchange -> {};

        try (ObjectStore impatient =
                new S3ObjectStore(settings, new BucketUrl.S3("bucket", ""), bytes -> Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> impatient.get("key", 0, 1)).hasMessageContaining("timed out");
            assertThatThrownBy(() -> impatient.put("key", Collections.nCopies(64, new byte[1 << 20])))
                    .hasMessageContaining("timed out");
        }
    }

    @Test
    void aRepeatedUploadToASlowServerSucceeds() {
        handler = exchange -> {
            LockSupport.parkNanos(Duration.ofMillis(600).toNanos());
            respond(exchange, 200, "");
        };

        try (ObjectStore impatient =
                new S3ObjectStore(settings, new BucketUrl.S3("bucket", ""), bytes -> Duration.ofMillis(200))) {
            Wait.await("the limit has grown")
                    .untilAsserted(() -> assertThatCode(() -> impatient.put("key", parts("x")))
                            .doesNotThrowAnyException());
        }
    }

    @Test
    void aClosedStoreSendsNothing() {
        store.close();

        assertThatThrownBy(() -> store.list("", "")).hasMessageContaining("is closed");
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"200, true, crc crc", "400, false, crc md5 md5", "501, false, crc md5 md5"})
    void aLargeUploadUsesMd5UnlessTheServerConfirmsItsCrc(int status, boolean confirms, String expected)
            throws IOException {
        String header = "x-amz-checksum-crc32c";
        handler = exchange -> {
            String crc = exchange.getRequestHeaders().getFirst(header);
            if (confirms) {
                exchange.getResponseHeaders().add(header, crc);
            }
            respond(exchange, crc == null ? 200 : status, "");
        };
        store.put("one", List.of(new byte[1 << 20]));
        store.put("two", List.of(new byte[1 << 20]));

        assertThat(requests)
                .map(request -> request.headers().containsKey("Content-MD5") ? "md5" : "crc")
                .containsExactly(expected.split(" "));
        assertThat(requests)
                .allMatch(request -> "1048576".equals(request.headers().getFirst("Content-Length")));
    }

    @Test
    void aBucketWithoutOverwritesThatConfirmsNoCrcReceivesEachObjectOnce() throws IOException {
        forbidOverwrites(200, 403);

        store.put("one", List.of(new byte[3 << 20]));
        store.put("two", List.of(new byte[3 << 20]));

        assertThat(requests)
                .map(Request::line)
                .containsExactly("PUT /bucket/prefix/one", "GET /bucket/prefix/one", "PUT /bucket/prefix/two");
        assertThat(requests.get(2).headers()).containsKey("Content-MD5");
    }

    @Test
    void anUnconfirmedUploadThatArrivedDamagedIsRepeatedWithMd5() throws IOException {
        handler = exchange ->
                respond(exchange, 200, exchange.getRequestMethod().equals("GET") ? "x".repeat(1 << 20) : "");

        store.put("key", List.of(new byte[1 << 20]));

        assertThat(requests)
                .map(Request::line)
                .containsExactly("PUT /bucket/prefix/key", "GET /bucket/prefix/key", "PUT /bucket/prefix/key");
        assertThat(requests.get(2).headers()).containsKey("Content-MD5");
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 409, 412})
    void aRejectedRetrySucceedsIfTheFirstAttemptHasStoredTheObject(int rejection) throws IOException {
        forbidOverwrites(500, rejection);

        store.put("key", parts("ab", "c"));

        assertThat(requests)
                .map(Request::line)
                .containsExactly("PUT /bucket/prefix/key", "PUT /bucket/prefix/key", "GET /bucket/prefix/key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ab", "abd", "abcd"})
    void anObjectThatCannotBeReplacedIsNamedAsTheCause(String stored) throws IOException {
        forbidOverwrites(200, 403);
        store.put("key", parts(stored));

        assertThatThrownBy(() -> store.put("key", parts("ab", "c")))
                .hasMessageContainingAll("403", "exists with other content", "forbids overwrites");
    }

    private void forbidOverwrites(int firstStatus, int laterStatus) {
        Map<URI, String> objects = new ConcurrentHashMap<>();
        handler = exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            if (exchange.getRequestMethod().equals("GET")) {
                respond(exchange, 200, objects.getOrDefault(exchange.getRequestURI(), ""));
            } else if (objects.putIfAbsent(exchange.getRequestURI(), body) == null) {
                respond(exchange, firstStatus, "");
            } else {
                respond(exchange, laterStatus, error("ObjectExists"));
            }
        };
    }
}
