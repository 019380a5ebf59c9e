package io.rowlock.store.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSource.FlushMode;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The datasources as Quarkus creates them. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@Timeout(180)
class PoolsTest {

    private final Pools pools;

    @Inject
    PoolsTest(Pools pools) {
        this.pools = pools;
    }

    private AgroalDataSource source(Pool pool) {
        return Objects.requireNonNull(pools.all().get(pool));
    }

    /** {@link PostgresResource} sets these for the default datasource only. */
    @ParameterizedTest
    @EnumSource
    void everyDatasourceHasTheSettingsOfTheDefaultOne(Pool pool) throws SQLException {
        AgroalDataSource source = source(pool);
        assertThat(DirectConnections.factoryOf(source).jdbcProperties())
                .containsEntry("loginTimeout", "120")
                .containsEntry("targetServerType", "primary");
        assertThat(source.getConfiguration().connectionPoolConfiguration().acquisitionTimeout())
                .isEqualTo(Duration.ofMinutes(2));
        assertThat(TestDatabase.ask(source, "SHOW statement_timeout")).isEqualTo("2min");
    }

    /** {@link PostgresResource} sets the sizes of the other 2 pools. */
    @Test
    void aPoolHasOneConnectionUnlessItsSizeIsSet() {
        assertThat(List.of(Pool.METADATA, Pool.LEASE, Pool.COORDINATOR))
                .extracting(pool -> source(pool)
                        .getConfiguration()
                        .connectionPoolConfiguration()
                        .maxSize())
                .containsExactly(8, 1, 6);
    }

    @Test
    void aReturnedConnectionIsReadCommittedWhateverTheRolesDefault() throws SQLException {
        AgroalDataSource source = source(Pool.LEASE);
        TestDatabase.run(source, "ALTER ROLE CURRENT_USER SET default_transaction_isolation = 'repeatable read'");
        try {
            TestDatabase.disconnect(source);
            try (Connection connection = source.getConnection()) {
                assertThat(CatalogQueries.setting(connection, "transaction_isolation"))
                        .isEqualTo("read committed");
                connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            }
            assertThat(TestDatabase.ask(source, "SHOW transaction_isolation")).isEqualTo("read committed");
        } finally {
            TestDatabase.run(source, "ALTER ROLE CURRENT_USER RESET default_transaction_isolation");
            pools.flush(FlushMode.GRACEFUL);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedWriteReplacesTheConnectionsOfAllPools(Pool writer) throws SQLException {
        List<String> backends = new ArrayList<>();
        for (AgroalDataSource source : pools.all().values()) {
            backends.add(TestDatabase.ask(source, "SELECT pg_backend_pid()"));
        }
        assertThatThrownBy(() -> TestDatabase.run(
                        source(writer), "SET default_transaction_read_only = on", "DELETE FROM rowlock.refusal"))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("25006"));

        String remaining = "SELECT count(*) FROM pg_stat_activity WHERE pid IN (" + String.join(", ", backends) + ")";
        Wait.until(
                "the old connections are closed",
                () -> TestDatabase.ask(source(Pool.ANNOUNCEMENTS), remaining).equals("0"));
        assertThat(TestDatabase.ask(source(writer), "SHOW transaction_read_only"))
                .isEqualTo("off");
    }
}
