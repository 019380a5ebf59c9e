package io.rowlock.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The addresses and names are only data: nothing connects to them. */
class SourcePolicyTest {

    private static SourcePolicy policy(boolean allowRemote, String allowedHost) {
        return policy(allowRemote, allowedHost, HttpFixture.PLAIN);
    }

    private static SourcePolicy policy(boolean allowRemote, String allowedHost, HttpTransport transport) {
        return new SourcePolicy(new HttpSettings(
                true,
                allowRemote,
                Set.of(allowedHost),
                Set.of("node-1"),
                1024,
                1,
                Duration.ofHours(1),
                null,
                transport));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1 | localhost:8080         | false | logs.example | ''
            ::1       | [::1]:8080             | false | logs.example | ''
            192.0.2.1 | localhost:8080         | false | logs.example | rowlock.http.allow-remote
            192.0.2.1 | 192.0.2.2:8080         | true  | logs.example | ''
            192.0.2.1 | NODE-1                 | true  | logs.example | ''
            192.0.2.1 | logs.example:443       | true  | logs.example | ''
            192.0.2.1 | other.example          | true  | logs.example | rowlock.http.allowed-hosts
            192.0.2.1 | other.example          | true  | *            | ''
            127.0.0.1 | localhost.evil.example | false | logs.example | rowlock.http.allowed-hosts
            127.0.0.1 | 127.0.0.1.evil.example | false | logs.example | rowlock.http.allowed-hosts
            """)
    void aRejectionOfAnAnonymousClientNamesTheSetting(
            String client, String host, boolean allowRemote, String allowedHost, String setting) {
        RequestSource source = new RequestSource(new InetSocketAddress(client, 1), false, false, false, host, null);

        String rejection = policy(allowRemote, allowedHost).checkAnonymous(source);

        if (setting.isEmpty()) {
            assertThat(rejection).isNull();
        } else {
            assertThat(rejection).contains(setting);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://localhost:8080  | localhost:8080 | logs.example | true
            https://any.example    | any.example    | logs.example | true
            https://logs.example   | node-1:8080    | logs.example | true
            http://localhost:3000  | localhost:8080 | logs.example | false
            http://node-1:3000     | node-1:8080    | logs.example | false
            https://evil.example   | localhost:8080 | *            | false
            null                   | localhost:8080 | *            | false
            """)
    void onlyPagesOfTheHostOrOfAListedNameMaySendRequests(
            String origin, String host, String allowedHost, boolean admitted) {
        assertThat(policy(true, allowedHost).checkOrigin(new RequestSource(null, false, false, false, host, origin))
                        == null)
                .isEqualTo(admitted);
    }

    /** Behind a wildcard, a translated address from another host can equal the node's own. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1 | false | false | false | true  | true
            127.0.0.1 | false | true  | false | false | false
            192.0.2.1 | false | false | true  | false | false
            192.0.2.1 | true  | false | true  | false | true
            192.0.2.2 | false | false | true  | true  | true
            192.0.2.2 | false | true  | true  | false | false
            192.0.2.2 | false | false | false | false | false
            """)
    void onlyClientsOnThisMachineMayGoWithoutTls(
            String client,
            boolean encrypted,
            boolean forwarded,
            boolean bindsOneAddress,
            boolean local,
            boolean admitted) {
        SourcePolicy policy = policy(false, "*", new HttpTransport(true, 8443, bindsOneAddress));
        RequestSource source = new RequestSource(
                new InetSocketAddress(client, 1),
                client.equals("192.0.2.2"),
                encrypted,
                forwarded,
                "192.0.2.2:8080",
                null);

        assertThat(policy.checkAnonymous(source) == null).isEqualTo(local);
        assertThat(policy.checkEncryption(source) == null).isEqualTo(admitted);
    }

    @Test
    void aRejectionOfPlainHttpNamesTheHttpsAddress() {
        SourcePolicy policy = policy(true, "*", new HttpTransport(true, 8444, false));
        RequestSource source =
                new RequestSource(new InetSocketAddress("192.0.2.1", 1), false, false, false, "node-1:8081", null);

        assertThat(policy.checkEncryption(source)).contains("https://node-1:8444/", "rowlock.http.tls-proxy=true");
        assertThat(policy.httpsUrl(source)).isEqualTo("https://node-1:8444/");
    }
}
