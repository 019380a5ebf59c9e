package io.rowlock.store.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.sql.InstallScript;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import io.rowlock.testkit.tier.SafetyTier;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.util.PSQLWarning;

/** Tests {@code rowlock.consume} in an application's database. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
@SafetyTier
class ApplicationPositionsTest extends ConsumeContract {

    private static final UUID PROMOTED = new UUID(8, 8);

    private final AgroalDataSource cluster;
    private final PGSimpleDataSource application = new PGSimpleDataSource();

    @Inject
    ApplicationPositionsTest(AgroalDataSource cluster) {
        this.cluster = cluster;
        Config config = ConfigProvider.getConfig();
        application.setUrl(config.getValue("quarkus.datasource.jdbc.url", String.class));
        application.setUser(config.getValue("quarkus.datasource.username", String.class));
        application.setPassword(config.getValue("quarkus.datasource.password", String.class));
        application.setDatabaseName("positions");
    }

    @BeforeEach
    void install() throws SQLException {
        if (TestDatabase.ask(cluster, "SELECT count(*) FROM pg_database WHERE datname = 'positions'")
                .equals("0")) {
            TestDatabase.run(cluster, "CREATE DATABASE positions");
        }
        try (Connection connection = connect()) {
            InstallScript.install(connection);
            query(connection, "DELETE FROM rowlock.consumer_position; DELETE FROM rowlock.position_move");
        }
    }

    @Override
    Connection connect() throws SQLException {
        return application.getConnection();
    }

    @Test
    void aResetAppliesOnlyToTheVersionThatWasRead() {
        assertThat(query("SELECT rowlock.reset_position('g', 't', 0, 5, 0)")).isEqualTo("t");
        String version = query("SELECT version FROM rowlock.stored_position('g', 't', 0)");
        assertThat(consume("5, 5, '" + TOPIC + "'")).isTrue();
        assertThat(query("SELECT rowlock.reset_position('g', 't', 0, 5, " + version + ")"))
                .isEqualTo("f");
        assertThat(query("SELECT next_offset FROM rowlock.stored_position('g', 't', 0)"))
                .isEqualTo("6");

        assertThat(query("SELECT rowlock.reset_position('g', 't', 0, 2)")).isEqualTo("t");
        assertThatThrownBy(() -> consume("6, 6")).hasMessageStartingWith("RL001");
        assertThat(consume("2, 2, gen_random_uuid()")).isTrue();
    }

    private String move(String boundaries) {
        return query("SELECT string_agg(concat_ws(' ', group_id, partition, old_offset, next_offset), ', ')"
                + " FROM rowlock.move_positions('t', '" + PROMOTED + "', " + boundaries + ")");
    }

    @Test
    void aMoveReplacesTheTopicIdAndLowersPositionsToTheBoundary() {
        assertThat(consume("19, NULL, '" + TOPIC + "', 7")).isTrue();
        query("SELECT rowlock.consume('g', 't', 1, 2, leader_epoch => 7), rowlock.consume('g', 'other', 0, 19)");
        assertThatThrownBy(() -> consume("11, 10, '" + PROMOTED + "', 0")).hasMessageStartingWith("RL002");

        assertThat(move("'{10,10}'")).isEqualTo("g 0 20 10, g 1 3 3");
        assertThat(query("SELECT next_offset FROM rowlock.v_positions WHERE topic = 'other'"))
                .isEqualTo("20");
        assertThat(query("SELECT rowlock.consume('g', 't', 1, 3, 3, leader_epoch => 0)"))
                .isEqualTo("t");
        assertThat(consume("9, NULL, '" + PROMOTED + "', 9")).isFalse();
        assertThat(consume("11, 10, '" + PROMOTED + "', 0")).isTrue();
        assertThatThrownBy(() -> consume("20, NULL, '" + TOPIC + "', 7")).hasMessageStartingWith("RL002");
    }

    @Test
    void aLateMoveWarnsOfRepeatedRecordsAndNamesTheRemedy() throws SQLException {
        assertThat(consume("19")).isTrue();
        query("SELECT rowlock.consume('behind', 't', 0, 9), rowlock.consume('with id', 't', 0, 19, NULL, '" + TOPIC
                + "')");
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT * FROM rowlock.move_positions('t', '" + PROMOTED + "', '{10}')");

            PSQLWarning warning = (PSQLWarning) statement.getWarnings();
            assertThat((Throwable) warning).hasMessageContaining("\"g\" in t-0 is lowered from 20 to 10");
            assertThat((Throwable) warning.getNextWarning()).isNull();
            String hint = String.valueOf(warning.getServerErrorMessage().getHint());
            statement.execute(hint.substring(hint.indexOf("SELECT")));
        }
        assertThat(consume("19")).isFalse();
    }

    @Test
    void aRepeatedMoveLeavesLaterPositionsAlone() {
        assertThat(consume("19")).isTrue();
        assertThat(move("'{10}'")).isEqualTo("g 0 20 10");
        query("SELECT rowlock.reset_position('g', 't', 0, 30)");
        assertThat(move("'{10}'")).isEqualTo("null");
        assertThat(query("SELECT next_offset FROM rowlock.v_positions")).isEqualTo("30");
    }

    @Test
    void aMoveNeedsABoundaryForEachPosition() {
        query("SELECT rowlock.consume('g', 't', 1, 2)");
        for (String boundaries :
                List.of("NULL", "'{}'", "'{1,NULL}'", "'{1,-1}'", "'{{1},{2}}'", "'[0:1]={1,2}'", "'{5}'")) {
            assertThatThrownBy(() -> move(boundaries)).as(boundaries).hasMessageStartingWith("22023");
        }
        assertThat(move("'{5,0}'")).isEqualTo("g 1 3 0");
    }
}
