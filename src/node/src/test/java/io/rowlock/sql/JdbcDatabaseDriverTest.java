package io.rowlock.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.outbox.attach.DatabaseException;
import io.rowlock.broker.outbox.attach.DatabaseLogin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcDatabaseDriverTest {
    private static final String URL = "jdbc:postgresql://db:5432/shop";

    private static SourceSettings settings(String url, boolean clientsUseTls) {
        return JdbcDatabaseDriver.settingsOf(new DatabaseLogin("shop", url, "relay", "", "", "", ""), clientsUseTls);
    }

    @ParameterizedTest
    @CsvSource({
        "socketFactory=hidden, the parameter socketFactory",
        "sslmode=require&sslkey=hidden, the parameter sslkey",
        "sslrootcert=hidden, the parameter sslrootcert",
        "service=hidden, the parameter service",
        "options=hidden, the parameter options",
        "PGHOST=hidden, the parameter PGHOST",
        "SSLMODE=hidden, the parameter SSLMODE",
        "sslfactory=hidden, sslfactory must be org.postgresql.ssl.DefaultJavaSSLFactory",
        "sslmode=hidden, sslmode must be disable or allow",
        "loginTimeout=0, from 1 to 15",
        "loginTimeout=16, from 1 to 15",
        "password=hidden, has credentials",
        "user=hidden, has credentials",
        "hidden, has a parameter"
    })
    void rejectsAParameterWithoutShowingItsValue(String parameters, String message) {
        assertThatThrownBy(() -> settings(URL + "?" + parameters, false))
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"jdbc:postgresql://relay:hidden@db/shop", "postgres://relay:hidden@db/shop", "jdbc:h2:hidden", ""
            })
    void rejectsOtherUrlsWithoutShowingThem(String url) {
        assertThatThrownBy(() -> settings(url, false))
                .hasMessageContaining("the URL is invalid")
                .hasMessageNotContaining("hidden");
    }

    @Test
    void acceptsTheAllowedParameters() {
        String url = URL + "?sslmode=verify-full&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory&loginTimeout=15";

        assertThat(settings(url, true).url()).isEqualTo(url);
    }

    @Test
    void requiresTlsOnceTheClientsUseIt() {
        assertThat(settings(URL, true).url()).isEqualTo(URL + "?sslmode=require");
        assertThat(settings(URL, false).url()).isEqualTo(URL);
    }
}
