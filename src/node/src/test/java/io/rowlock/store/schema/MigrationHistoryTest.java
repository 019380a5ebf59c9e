package io.rowlock.store.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.store.metadata.PostgresResource;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class MigrationHistoryTest {

    @Inject
    AgroalDataSource dataSource;

    @Inject
    Flyway flyway;

    @Test
    void aSchemaThatFlywayHasMigratedIsCurrent() throws SQLException {
        assertThat(isCurrentAfter("SELECT 1")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM rowlock.flyway_schema_history_2 WHERE version = '35'",
                "DELETE FROM rowlock.flyway_schema_history WHERE version = '3'",
                "UPDATE rowlock.flyway_schema_history_2 SET checksum = checksum # 1 WHERE version = '20'",
                "UPDATE rowlock.flyway_schema_history_2 SET success = false WHERE version = '35'",
                "DROP TABLE rowlock.flyway_schema_history_2"
            })
    void anyOtherHistoryIsLeftToFlyway(String change) throws SQLException {
        assertThat(isCurrentAfter(change)).isFalse();
    }

    private boolean isCurrentAfter(String change) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            try {
                statement.execute(change);
                return MigrationHistory.isCurrent(connection, flyway.getConfiguration());
            } finally {
                connection.rollback();
            }
        }
    }
}
