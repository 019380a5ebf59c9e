package io.rowlock.node.config.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DollarSignsTest {

    private static final String ADMIN_PASSWORD = "rowlock.security.admin.password";
    private static final String DATABASE_PASSWORD = "quarkus.datasource.password";

    @TempDir
    Path root;

    private WorkingDirectory node;

    @BeforeEach
    void create() {
        node = new WorkingDirectory(root);
        node.environment.put("ROWLOCK_SECURITY_ADMIN_USERNAME", "admin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wq7$$Lm2", "$$$", "a\\$b", "a$b$", "a${b", "a${b}c", "$${b}", "a${x::y}", "${a"})
    void aSecretIsTakenAsWritten(String secret) {
        node.environment.put("ROWLOCK_SECURITY_ADMIN_PASSWORD", secret);
        assertThat(password(node.read())).isEqualTo(secret);

        node.environment.remove("ROWLOCK_SECURITY_ADMIN_PASSWORD");
        node.environment.put("GENERATED", secret);
        NodeConfigReader.Result result = node.read(ADMIN_PASSWORD + "=${GENERATED}");

        assertThat(password(result)).isEqualTo(secret);
        assertThat(password(secret.replace("\\", "\\\\"))).isEqualTo(secret);
        assertThat(result.warnings()).noneMatch(warning -> warning.contains(secret));
    }

    @Test
    void referencesInASecretStillWork() {
        node.environment.put("FIRST", "${UNSET_ONE}");
        node.environment.put("SECOND", "b$$");

        assertThat(password("${FIRST}")).isEqualTo("${UNSET_ONE}");
        assertThat(password("a-${SECOND}-${SECOND:c}")).isEqualTo("a-b$$-b$$");
        assertThat(password("${UNSET:fallback}")).isEqualTo("fallback");
        assertThat(password("a-${UNSET:b}")).isEqualTo("a-b");
        assertThat(password("${UNSET:${SECOND}}/${SECOND:${UNSET}}")).isEqualTo("b$$/b$$");
        assertThatThrownBy(() -> password("${UNSET:${UNSET_TOO}}")).hasMessageContaining("not set");
    }

    @ParameterizedTest
    @ValueSource(strings = {DATABASE_PASSWORD, "quarkus.tls.trust-store.p12.password"})
    void quarkusTakesAPasswordAsWrittenToo(String key) {
        node.write(WorkingDirectory.FILE, ADMIN_PASSWORD + "=plain\n" + key + "=a$$b");

        assertThat(node.quarkusValue(key)).isEqualTo("a$$b");
    }

    @Test
    void warnsOfAnUnsetVariableInsideASecret() {
        assertThat(node.read(ADMIN_PASSWORD + "=a-${UNSET}").warnings())
                .singleElement()
                .asString()
                .contains("names no variable");
    }

    private String password(String written) {
        return password(node.read(ADMIN_PASSWORD + "=" + written));
    }

    private static String password(NodeConfigReader.Result result) {
        return Objects.requireNonNull(result.settings().administrator()).password();
    }

    @Test
    void otherSettingsKeepTheEscapeAndWarn() {
        NodeConfigReader.Result result = node.read("rowlock.rack=a$$b", ADMIN_PASSWORD + "=plain$one");

        assertThat(result.settings().rack()).isEqualTo("a$b");
        assertThat(result.warnings()).singleElement().asString().contains("rowlock.rack has $$");
    }
}
