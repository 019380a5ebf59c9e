package io.rowlock.store.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.sql.InstallScript;
import io.rowlock.store.metadata.PostgresResource;
import io.rowlock.store.metadata.TestDatabase;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests {@code rowlock.consume} in an application's database. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class ApplicationPositionsTest extends ConsumeContract {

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
            query(connection, "DELETE FROM rowlock.consumer_position");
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
}
