package io.rowlock.node.config.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.node.config.OidcSettings;
import io.rowlock.ports.settings.InvalidConfigException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings below {@code rowlock.http.oidc}. No test here sends a request. */
class OidcSettingsTest {

    private static final String PREFIX = "rowlock.http.oidc.";
    private static final String ISSUER = PREFIX + "issuer=https://login.example/";
    private static final String CLIENT = PREFIX + "client-id=console";
    private static final String CONSOLE = PREFIX + "console-url=https://rowlock.example";

    @TempDir
    Path root;

    private WorkingDirectory node;

    @BeforeEach
    void createDirectory() {
        node = new WorkingDirectory(root);
    }

    @Test
    void theLoginIsOffWithoutAnIssuer() {
        NodeConfigReader.Result result = node.read(CLIENT);

        assertThat(result.settings().oidc()).isNull();
        assertThat(result.unused()).singleElement().asString().startsWith(PREFIX + "client-id would be ignored");
    }

    @Test
    void threeSettingsAreEnough() {
        assertThat(node.read(ISSUER, CLIENT, CONSOLE).settings().oidc())
                .isEqualTo(new OidcSettings(
                        "https://login.example/",
                        "console",
                        null,
                        URI.create("https://rowlock.example/"),
                        "sub",
                        "oidc/",
                        List.of("profile", "email"),
                        null));
    }

    @Test
    void variablesSetTheOthersAndTheSecretIsNeverShown() {
        node.environment.putAll(Map.of(
                "ROWLOCK_HTTP_OIDC_CLIENT_SECRET", "s3$$cret",
                "ROWLOCK_HTTP_OIDC_USER_PREFIX", "none",
                "ROWLOCK_HTTP_OIDC_SCOPES", "openid profile, groups"));

        NodeConfigReader.Result result = node.read(PREFIX + "issuer=http://login.example", CLIENT, CONSOLE);

        OidcSettings settings = Objects.requireNonNull(result.settings().oidc());
        assertThat(settings.clientSecret()).isEqualTo("s3$$cret");
        assertThat(settings.userPrefix()).isEmpty();
        assertThat(settings.scopes()).containsExactly("profile", "groups");
        assertThat(result.warnings()).anyMatch(warning -> warning.contains("is an http URL"));
        assertThat(result.toString()).doesNotContain("s3$");
    }

    @Test
    void aMissingSettingIsNamed() {
        assertThatThrownBy(() -> node.read(ISSUER, CLIENT)).hasMessageStartingWith(PREFIX + "console-url is not set");
        assertThatThrownBy(() -> node.read(ISSUER, CONSOLE)).hasMessageStartingWith(PREFIX + "client-id is not set");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ISSUER      | login.example                                          | an https or http URL
            ISSUER      | https://ada:s3cret@login.example                       | without a user
            ISSUER      | https://login.example/.well-known/openid-configuration | without /.well-known
            CONSOLE_URL | javascript:alert(1)                                    | an https or http URL
            CONSOLE_URL | https://rowlock.example/#/topics                       | a fragment
            USER_CLAIM  | preferred username                                     | without spaces
            """)
    void aWrongValueIsExplained(String variable, String value, String advice) {
        node.environment.put("ROWLOCK_HTTP_OIDC_" + variable, value);

        assertThatThrownBy(() -> node.read(ISSUER, CLIENT, CONSOLE))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(advice)
                .hasMessageNotContaining("s3cret");
    }
}
