package io.rowlock.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.http.HttpFixture.Server;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The sessions and limits of a login at a provider, which here admits the user that a callback names. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SafetyTier
class OidcLoginFeatureTest implements OidcProvider {

    private static final String CONSOLE = "https://rowlock.example/console/";

    private final CompletableFuture<String> loginPage = new CompletableFuture<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private HttpFixture fixture;
    private Server server;
    private String identity = "staff";

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        fixture = new HttpFixture(data, 1);
        fixture.secure();
        server = serve(this);
    }

    private Server serve(@Nullable OidcProvider provider) {
        return fixture.serve(new HttpRoutes(
                fixture.vertx(),
                HttpFixture.DEFAULTS,
                List.of(new EchoFeature("/api/v1", false)),
                provider,
                context -> context.end("unnamed"),
                () -> fixture.gateway(1)));
    }

    @AfterAll
    void stop() throws IOException {
        fixture.close();
    }

    @Override
    public URI consoleUrl() {
        return URI.create(CONSOLE);
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public CompletionStage<String> begin(RoutingContext context, String stateKey) {
        waiting.incrementAndGet();
        return loginPage;
    }

    @Override
    public CompletionStage<String> finish(RoutingContext context, String stateKey) {
        String user = context.request().getParam("user");
        return user.isEmpty()
                ? CompletableFuture.failedFuture(new OidcFailure(OidcFailure.Kind.NAME, "the code is invalid"))
                : CompletableFuture.completedFuture(user);
    }

    private HttpResponse<String> logIn(String user) {
        return server.send(
                server.request("/" + CALLBACK_PATH + "?user=" + URLEncoder.encode(user, StandardCharsets.UTF_8)));
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    private HttpResponse<String> userOf(HttpResponse<String> login) {
        return userOf(server, login);
    }

    private static HttpResponse<String> userOf(Server node, HttpResponse<String> login) {
        return node.send(node.request("/api/v1/user")
                .header("Cookie", header(login, "Set-Cookie").replaceFirst(";.*", "")));
    }

    @Test
    void aSessionEndsWhenItsProviderIsRemovedOrReplaced() {
        HttpResponse<String> login = logIn("oidc/ada");
        Server restarted = serve(this);
        identity = "customers";
        Server replaced = serve(this);
        identity = "staff";

        assertThat(userOf(restarted, login).statusCode()).isEqualTo(200);
        assertThat(userOf(replaced, login).statusCode()).isEqualTo(401);
        assertThat(userOf(serve(null), login).statusCode()).isEqualTo(401);
    }

    @Test
    void theCookieIsSecureBehindAProxyThatEndsTls() {
        HttpResponse<String> login = logIn("auth0|zoë");

        assertThat(header(login, "Location")).isEqualTo(CONSOLE);
        assertThat(header(login, "Set-Cookie")).contains("Secure", "HTTPOnly", "SameSite=Strict");
        assertThat(userOf(login).body()).contains("User:auth0|zoë");
        assertThat(server.send(server.request("/api/v1/session")).body()).contains(CONSOLE + LOGIN_PATH);
    }

    @Test
    void aProviderCannotLogInAnotherKindOfUser() {
        for (String name : List.of(HttpFixture.ADMIN, "ANONYMOUS", "a\0b", "x".repeat(1001))) {
            HttpResponse<String> login = logIn(name);
            assertThat(header(login, "Location")).isEqualTo(CONSOLE + "?login-failure=name");
            assertThat(header(login, "Set-Cookie")).isEmpty();
        }
        assertThat(userOf(logIn("x".repeat(1000))).statusCode()).isEqualTo(200);
    }

    @Test
    void aSessionEndsWhenItsNameGetsAPassword() {
        HttpResponse<String> login = logIn("grace");
        assertThat(userOf(login).statusCode()).isEqualTo(200);

        fixture.cluster().setPassword("grace", "secret");

        Wait.until("the session ends", () -> userOf(login).statusCode() == 401);
    }

    /** It comes last, because its failures keep their slots for a while. */
    @Test
    @Order(Integer.MAX_VALUE)
    void failedLoginsInARowStopReachingTheProviderForAWhile() {
        Wait.until(
                "a login is rejected without the provider",
                () -> IntStream.range(0, OidcLoginFeature.WAITING_MAX + 1)
                        .mapToObj(i -> header(logIn(""), "Location"))
                        .anyMatch(location -> location.endsWith("=unavailable")));
        Wait.until("logins work again", () -> header(logIn("ada"), "Location").equals(CONSOLE));
    }

    @Test
    void fewLoginsWaitForTheProvider() {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        List<CompletableFuture<HttpResponse<Void>>> admitted = Stream.generate(
                        () -> client.sendAsync(server.request("/" + LOGIN_PATH).build(), BodyHandlers.discarding()))
                .limit(OidcLoginFeature.WAITING_MAX)
                .toList();
        Wait.until("all wait", () -> waiting.get() == OidcLoginFeature.WAITING_MAX);

        String rejected = header(logIn("ada"), "Location");
        loginPage.complete("https://provider.example/");

        assertThat(rejected).isEqualTo(CONSOLE + "?login-failure=unavailable");
        assertThat(admitted)
                .allMatch(one -> header(Wait.result(one), "Location").equals("https://provider.example/"));
        assertThat(header(logIn("ada"), "Location")).isEqualTo(CONSOLE);
    }
}
