package io.rowlock.store.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.sql.SourceSettings;
import io.rowlock.store.database.ConnectionSettings.Configured;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test connects as a new role, which has no privileges and no settings yet. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(180)
class DatabaseCheckTest {

    private static final AtomicInteger ROLES = new AtomicInteger();
    private static final Map<String, String> PATIENT =
            Map.of("connectTimeout", "120", "loginTimeout", "120", "socketTimeout", "120");

    private final String role = "checked_" + ROLES.incrementAndGet();
    private final List<AgroalDataSource> opened = new ArrayList<>();
    private final AgroalDataSource admin;
    private String address = "";

    @Inject
    DatabaseCheckTest(AgroalDataSource admin) {
        this.admin = admin;
    }

    @BeforeEach
    void createRole() throws SQLException {
        address = DirectConnections.factoryOf(admin).jdbcUrl().replaceFirst("\\?.*", "");
        TestDatabase.run(admin, "CREATE ROLE " + role + " LOGIN PASSWORD 'secret'");
    }

    @AfterEach
    void closePools() {
        opened.forEach(AgroalDataSource::close);
    }

    private AgroalDataSource pool(String url, String sql) throws SQLException {
        return pool(Pool.METADATA, url, sql);
    }

    private AgroalDataSource pool(Pool kind, String url, String sql) throws SQLException {
        Configured configured = new Configured(url, PATIENT, sql);
        ConnectionSettings settings = new ConnectionSettings(kind, configured, configured);
        AgroalDataSourceConfigurationSupplier configuration = new AgroalDataSourceConfigurationSupplier();
        var factory = configuration
                .connectionPoolConfiguration()
                .maxSize(1)
                .connectionFactoryConfiguration()
                .jdbcUrl(settings.url())
                .initialSql(settings.initialSql())
                .principal(new NamePrincipal(role))
                .credential(new SimplePassword("secret"))
                .connectionProviderClass(org.postgresql.Driver.class);
        settings.properties().forEach(factory::jdbcProperty);
        AgroalDataSource pool = AgroalDataSource.from(configuration);
        opened.add(pool);
        return pool;
    }

    private List<String> check(String url, String sql) throws SQLException, DatabaseProblem {
        AgroalDataSource pool = pool(url, sql);
        return DatabaseCheck.run(new Pools(pool, pool, pool(Pool.COORDINATOR, url, sql), pool));
    }

    private DatabaseProblem problem(String url) {
        return catchThrowableOfType(DatabaseProblem.class, () -> check(url, ""));
    }

    private void alterRole(String... changes) throws SQLException {
        for (String change : changes) {
            TestDatabase.run(admin, "ALTER ROLE " + role + " " + change);
        }
    }

    private void grantAll() throws SQLException {
        TestDatabase.run(admin, "GRANT pg_read_all_data, pg_write_all_data TO " + role);
    }

    private String database(String name) {
        return address.substring(0, address.lastIndexOf('/') + 1) + name;
    }

    @Test
    void sessionsOverrideTheRolesDefaultsAndTheUrlsOptions() throws Exception {
        Map<String, List<String>> defaultAndUsed = new HashMap<>(Map.of(
                "default_transaction_isolation",
                List.of("serializable", "read committed"),
                "synchronous_commit",
                List.of("remote_write", "on"),
                "statement_timeout",
                List.of("1h", "10s"),
                "lock_timeout",
                List.of("1ms", "0"),
                "idle_in_transaction_session_timeout",
                List.of("0", "5s"),
                "idle_session_timeout",
                List.of("1h", "0"),
                "search_path",
                List.of("", "rowlock"),
                "standard_conforming_strings",
                List.of("off", "on"),
                "array_nulls",
                List.of("off", "on"),
                "DateStyle",
                List.of("German, MDY", "ISO, MDY")));
        defaultAndUsed.put("bytea_output", List.of("escape", "hex"));
        for (var setting : defaultAndUsed.entrySet()) {
            alterRole("SET " + setting.getKey() + " = '" + setting.getValue().get(0) + "'");
        }
        AgroalDataSource pool = pool(
                address + "?options=-c%20work_mem=7MB%20-c%20statement_timeout=0",
                "SET synchronous_commit = off -- a comment");
        for (var setting : defaultAndUsed.entrySet()) {
            assertThat(TestDatabase.ask(pool, "SHOW " + setting.getKey()))
                    .as(setting.getKey())
                    .isEqualTo(setting.getValue().get(1));
        }
        assertThat(TestDatabase.ask(pool, "SHOW work_mem")).isEqualTo("7MB");
    }

    @Test
    void remoteApplyIsNotWeakened() throws Exception {
        grantAll();
        alterRole("SET synchronous_commit = remote_apply");
        assertThat(TestDatabase.ask(pool(address, ""), "SHOW synchronous_commit"))
                .isEqualTo("remote_apply");
        assertThat(check(address, "")).noneMatch(warning -> warning.contains("synchronous_commit"));
    }

    @Test
    void aSoundServerGivesNoWarningExceptForFsync() throws Exception {
        grantAll();
        // Testcontainers turns fsync off, and the embedded server leaves it on.
        int expected = TestDatabase.ask(admin, "SHOW fsync").equals("off") ? 1 : 0;
        assertThat(check(address, "")).hasSize(expected).allMatch(warning -> warning.contains("fsync=off"));
    }

    @Test
    void riskySettingsAreReported() throws Exception {
        grantAll();
        alterRole(
                "SET synchronous_commit = off",
                "SET default_transaction_isolation = 'repeatable read'",
                "SET session_replication_role = replica",
                "CONNECTION LIMIT 3");
        assertThat(String.join("\n", check(address, "SET statement_timeout = 0")))
                .contains("synchronous_commit=off. Rowlock uses synchronous_commit=on")
                .contains("default_transaction_isolation=repeatable read")
                .contains("session_replication_role=replica")
                .contains("allows this role 3 connections")
                .contains("The lease datasource runs with statement_timeout=0");
    }

    @Test
    void aReadOnlyRoleIsNamedAndWaitedFor() throws Exception {
        alterRole("SET default_transaction_read_only = on");
        for (String url : List.of(address, address + "?targetServerType=any")) {
            DatabaseProblem problem = problem(url);
            assertThat(problem).hasMessageContaining("default_transaction_read_only is on (source: user)");
            assertThat(problem.isTemporary()).isTrue();
        }
    }

    @Test
    void aRequestForAStandbyIsNamed() {
        assertThat(problem(address + "?targetServerType=secondary").advice()).startsWith("Remove targetServerType");
    }

    @Test
    void missingPrivilegesComeWithTheirGrant() throws Exception {
        for (String grant : List.of("USAGE, CREATE ON SCHEMA rowlock", "ALL ON ALL TABLES IN SCHEMA rowlock")) {
            String statement = "GRANT " + grant + " TO " + role;
            assertThat(problem(address).advice()).contains(statement);
            TestDatabase.run(admin, statement);
        }
        assertThat(problem(address)).isNull();
    }

    @Test
    void aNewDatabaseNeedsTheCreatePrivilegeAndUtf8() throws Exception {
        TestDatabase.run(admin, "CREATE DATABASE " + role + " ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
        String url = database(role);
        String grant = "GRANT CREATE ON DATABASE " + role + " TO " + role;
        assertThat(problem(url).advice()).contains(grant);
        TestDatabase.run(admin, grant);
        assertThat(problem(url)).hasMessageContaining("encoding LATIN1");

        TestDatabase.run(pool(url, ""), "CREATE SCHEMA rowlock", "CREATE TABLE rowlock.cluster ()");
        assertThat(check(url, "")).anyMatch(warning -> warning.contains("encoding LATIN1"));
    }

    @Test
    void aFailureOfANamedDatasourceNamesIt() throws Exception {
        grantAll();
        AgroalDataSource good = pool(address, "");
        Pools pools = new Pools(good, pool(database("absent"), ""), good, good);
        assertThatThrownBy(() -> DatabaseCheck.run(pools)).hasMessageContainingAll("lease datasource", "absent");
    }

    @Test
    void aHostThatIsDownDoesNotHideTheProblemOfAnother() throws Exception {
        grantAll();
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String down = "localhost:" + notListening.getLocalPort();
            for (String hosts : List.of("//$1," + down, "//" + down + ",$1")) {
                String url = database("absent").replaceFirst("//([^/]*)", hosts);
                DatabaseProblem problem = problem(url);
                assertThat(problem).hasMessageContainingAll("absent", down);
                assertThat(problem.advice()).startsWith("Create the database");
                assertThat(problem.isTemporary()).isTrue();
                assertThatThrownBy(new SourceSettings(
                                "shop", url + "?loginTimeout=120&connectTimeout=120", role, "secret", null)::connect)
                        .hasMessageContainingAll("absent", down);
                assertThat(problem(address.replaceFirst("//([^/]*)", hosts))).isNull();
            }
        }
    }

    @Test
    void aMalformedUrlIsNotWaitedFor() {
        DatabaseProblem problem = problem(address + "?password=100%");
        assertThat(problem).hasMessage("The driver cannot parse the URL.");
        assertThat(problem.isTemporary()).isFalse();
    }

    @Test
    void version14IsTheOldest() throws Exception {
        EndpointCheck.requireVersion(14);
        assertThatThrownBy(() -> EndpointCheck.requireVersion(13)).hasMessageContaining("PostgreSQL 13");
    }
}
