package io.rowlock.store.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.store.database.ConnectionSettings.Configured;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionSettingsTest {

    private static final String URL = "jdbc:postgresql://db/rowlock";

    /** Only the default datasource is configured. */
    private static ConnectionSettings settings(Pool pool, String url, Map<String, String> properties) {
        Configured shared = new Configured(url, properties, "");
        return new ConnectionSettings(pool, shared, pool == Pool.METADATA ? shared : new Configured(url, Map.of(), ""));
    }

    @ParameterizedTest
    @EnumSource
    void defaultsAskForThePrimaryAndSendNoStartupOptions(Pool pool) {
        ConnectionSettings settings = settings(pool, URL, Map.of());
        assertThat(settings.properties())
                .containsEntry("targetServerType", "primary")
                .doesNotContainKey("options");
        assertThat(settings.url()).isEqualTo(URL);
        assertThat(settings.warnings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void driverPropertiesReachEveryDatasource(Pool pool) {
        Map<String, String> properties = Map.of(
                "sslmode",
                "verify-full",
                "sslcert",
                "/tls/client.crt",
                "targetServerType",
                "any",
                "connectTimeout",
                "9");
        ConnectionSettings settings = settings(pool, URL, properties);
        assertThat(settings.properties()).containsAllEntriesOf(properties);
        assertThat(settings.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"targetservertype", "target.server.type", "target-server-type"})
    void namesFromEnvironmentVariablesGetTheDriversSpelling(String name) {
        assertThat(settings(Pool.LEASE, URL, Map.of(name, "any")).properties())
                .containsEntry("targetServerType", "any");
    }

    @Test
    void aNamedDatasourceOverridesTheDefaultOne() {
        ConnectionSettings settings = new ConnectionSettings(
                Pool.LEASE,
                new Configured(URL, Map.of("sslmode", "require", "sslcert", "shared.crt"), "SET ROLE shared"),
                new Configured(
                        URL,
                        Map.of("sslcert", "own.crt", "socketTimeout", "8", "options", "-c statement_timeout=7s"),
                        "SET ROLE own"));
        assertThat(settings.properties())
                .containsAllEntriesOf(Map.of("sslmode", "require", "sslcert", "own.crt", "socketTimeout", "8"));
        assertThat(settings.initialSql())
                .contains("SET statement_timeout = '7s'", "SET ROLE own")
                .doesNotContain("shared");
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void tlsIsRequiredForEachDatasourceWithARemoteServerAndNoMode() {
        Configured pooler = new Configured("jdbc:postgresql://localhost:6432/rowlock", Map.of(), "");
        Configured direct = new Configured("jdbc:postgresql://db/rowlock", Map.of(), "");
        List<ConnectionSettings> all = List.of(
                new ConnectionSettings(Pool.METADATA, pooler, pooler),
                new ConnectionSettings(Pool.LEASE, pooler, direct),
                settings(Pool.LEASE, direct.url(), Map.of("sslmode", "verify-full")));

        all.forEach(ConnectionSettings::requireTls);

        assertThat(all)
                .map(each -> each.properties().getOrDefault("sslmode", "unset"))
                .containsExactly("unset", "require", "verify-full");
    }

    @Test
    void aNamedDatasourceMayHaveItsOwnUrl() {
        String own = "jdbc:postgresql://direct/rowlock?socketTimeout=8";
        ConnectionSettings settings = new ConnectionSettings(
                Pool.LEASE, new Configured(URL, Map.of(), "SET ROLE shared"), new Configured(own, Map.of(), ""));
        assertThat(settings.url()).isEqualTo(own);
        assertThat(settings.initialSql()).contains("SET ROLE shared");
    }

    @Test
    void queryTimeoutsOfTheDefaultDatasourceDoNotSlowDownTheLease() {
        Map<String, String> properties = Map.of("socketTimeout", "600", "options", "--statement-timeout=9min");
        ConnectionSettings metadata = settings(Pool.METADATA, URL, properties);
        assertThat(metadata.properties()).containsEntry("socketTimeout", "600");
        assertThat(metadata.initialSql()).contains("SET statement_timeout = '9min'");
        ConnectionSettings lease = settings(Pool.LEASE, URL, properties);
        assertThat(lease.properties()).containsEntry("socketTimeout", "3");
        assertThat(lease.initialSql()).contains("SET statement_timeout = '2s'");
    }

    @Test
    void optionsOfTheUrlAndOfPropertiesAddUp() {
        ConnectionSettings settings = settings(
                Pool.COORDINATOR,
                URL + "?password=a%26b&options=-c%20work_mem%3D8MB&ssl",
                Map.of("options", "endpoint=abc"));
        assertThat(settings.url()).isEqualTo(URL + "?password=a%26b&ssl=");
        assertThat(settings.properties()).containsEntry("options", "endpoint=abc -c work_mem=8MB");
        assertThat(settings.initialSql()).contains("SET statement_timeout = '5s'", "SET lock_timeout = '1s'");
        assertThat(settings.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "socketTimeout=0, socketTimeout=0",
        "queryTimeout=1, queryTimeout=1",
        "tcpKeepAlive=false, tcpKeepAlive=false",
        "readOnly=true, readOnly=true",
        "currentSchema=other, currentSchema=other",
        "autosave=always, autosave=always",
        "options=-c%20statement_timeout=0, statement_timeout=0",
        "options=-cidle_in_transaction_session_timeout=0, idle_in_transaction_session_timeout=0",
        "options=--synchronous-commit=local, synchronous_commit=local",
        "options=-c+default_transaction_isolation=repeatable%5C+read, default_transaction_isolation=repeatable read",
    })
    void aUrlParameterThatWouldWeakenTheNodeIsIgnoredWithAWarning(String parameter, String named) {
        for (Pool pool : Pool.values()) {
            ConnectionSettings settings = settings(pool, URL + "?" + parameter, Map.of());
            assertThat(settings.url()).isEqualTo(URL);
            assertThat(settings.properties()).containsAllEntriesOf(pool.driverDefaults());
            assertThat(settings.initialSql())
                    .isEqualTo(settings(pool, URL, Map.of()).initialSql());
            assertThat(settings.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("Ignoring " + named + " in quarkus.datasource.jdbc.url");
        }
    }

    @Test
    void aRemovedSocketTimeoutIsReported() {
        assertThat(settings(Pool.METADATA, URL, Map.of("socketTimeout", "0")).warnings())
                .singleElement()
                .asString()
                .contains("socketTimeout=0");
    }

    @Test
    void anUnknownParameterIsReportedWithoutRevealingAPassword() {
        assertThat(settings(Pool.METADATA, URL + "?sslMode=require&password=first&xq7half", Map.of())
                        .warnings())
                .hasSize(2)
                .anyMatch(warning -> warning.endsWith("did you mean sslmode?"))
                .noneMatch(warning -> warning.contains("xq7half"));
    }
}
