package io.rowlock.node.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One local server is STS, the container's credential endpoint and the bucket. */
@SafetyTier
class S3CredentialsTest {

    private static final String TOKEN = "eyJhbGciOi-JSUzI1NiJ9.eyJzdWIiOi_Jyb3dsb2NrIn0.c2lnbmF0-dXJl";
    private static final String ROLE = "arn:aws:iam::123456789012:role/backups";
    private static final String DENIAL = "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not authorized with "
            + TOKEN + "</Message></Error></ErrorResponse>";

    private record Response(int status, String body) {}

    @TempDir
    Path directory;

    private final Map<String, Optional<String>> formerProperties = new HashMap<>();
    private volatile Response login = new Response(403, DENIAL);
    private volatile Response upload = new Response(200, "");
    private HttpServer server;
    private String endpoint;
    private ObjectStore store;

    @BeforeAll
    static void requireNoCredentials() {
        assumeTrue(
                System.getenv().keySet().stream()
                        .noneMatch(name -> name.matches("AWS_(ACCESS|WEB|ROLE|PROFILE|CONTAINER).*")),
                "the environment has credentials");
    }

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                Response response = exchange.getRequestURI().getPath().startsWith("/bucket") ? upload : login;
                byte[] body = response.body().getBytes(UTF_8);
                exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        set("aws.disableEc2Metadata", "true");
        set("aws.endpointUrlSts", endpoint);
        set("aws.region", "us-east-1");
        set("aws.maxAttempts", "1");
        set("aws.configFile", directory.resolve("config").toString());
        set("aws.sharedCredentialsFile", directory.resolve("credentials").toString());
        store = ObjectStores.open(new BucketSettings(
                "s3://bucket", endpoint, null, null, null, Duration.ofMinutes(1), Duration.ofDays(1)));
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
        formerProperties.forEach((name, former) ->
                former.ifPresentOrElse(value -> System.setProperty(name, value), () -> System.clearProperty(name)));
    }

    @Test
    void aDeniedWebIdentityIsNamedUntilStsAcceptsIt() throws IOException {
        useWebIdentity();
        assertFailure("Sts", "403", "Not authorized");

        issueKeys("2999");
        assertThatCode(this::put).doesNotThrowAnyException();
    }

    @Test
    void aDeniedRenewalIsNamedOnceTheCredentialsHaveExpired() throws IOException {
        useWebIdentity();
        issueKeys("2001");
        put();
        login = new Response(403, DENIAL);
        upload = new Response(400, "<Error><Code>ExpiredToken</Code></Error>");

        assertFailure("credential chain", "have expired");
        assertFailure("403", "Not authorized");
    }

    @Test
    void anUnreachableStsIsNamed() throws IOException {
        useWebIdentity();
        server.stop(0);

        assertFailure("Connection refused");
    }

    @Test
    void anUnreadableTokenFileIsNamed() throws IOException {
        Path token = useWebIdentity();
        Files.delete(token);

        assertFailure(token.toString());
    }

    @Test
    void aTokenNeedsARole() throws IOException {
        useWebIdentity();
        System.clearProperty("aws.roleArn");

        assertFailure("AWS_ROLE_ARN");
    }

    @Test
    void aContainersDenialIsNamed() {
        set("aws.containerCredentialsFullUri", endpoint + "/credentials");
        login = new Response(403, "{\"code\":\"AccessDenied\",\"message\":\"No association\"}");

        assertFailure("ContainerCredentialsProvider(): Failed to load");
    }

    @Test
    void aMissingProfileIsNamed() {
        set("aws.profile", "backups");

        assertFailure("no credentials for profile 'backups'");
    }

    @Test
    void anIncompleteProfileIsNamed() throws IOException {
        Files.writeString(directory.resolve("credentials"), "[default]\naws_access_key_id=key\n");

        assertFailure("aws_secret_access_key");
    }

    @Test
    void aKeyNeedsItsSecret() {
        set("aws.accessKeyId", "key");

        assertFailure("aws.secretAccessKey");
    }

    @Test
    void aLaterSourceIsUsed() throws IOException {
        useWebIdentity();
        Files.writeString(
                directory.resolve("credentials"), "[default]\naws_access_key_id=key\naws_secret_access_key=secret\n");
        put();
        upload = new Response(403, "<Error><Code>AccessDenied</Code></Error>");

        assertFailure("s3:PutObject", "credential chain");
    }

    @Test
    void anEnvironmentWithoutAnySourceHasNoCredentials() {
        assertThatThrownBy(this::put).hasMessageContainingAll("no AWS credentials", "access-key");
    }

    private void assertFailure(String... parts) {
        assertThatThrownBy(this::put)
                .isExactlyInstanceOf(IOException.class)
                .hasNoCause()
                .hasMessageContainingAll(parts)
                .hasMessageNotContaining("eyJ");
    }

    private void put() throws IOException {
        store.put("key", List.of(new byte[1]));
    }

    private Path useWebIdentity() throws IOException {
        Path token = Files.writeString(directory.resolve("1234567890123456789012345678901234567890.token"), TOKEN);
        set("aws.webIdentityTokenFile", token.toString());
        set("aws.roleArn", ROLE);
        return token;
    }

    private void issueKeys(String expiryYear) {
        login = new Response(200, """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult>
            <Credentials><AccessKeyId>issued</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
            <SessionToken>session</SessionToken><Expiration>%s-01-01T00:00:00Z</Expiration></Credentials>
            </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""".formatted(expiryYear));
    }

    private void set(String name, String value) {
        formerProperties.putIfAbsent(name, Optional.ofNullable(System.setProperty(name, value)));
    }
}
