package io.rowlock.store.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.sql.InstallScript;
import io.rowlock.store.metadata.PostgresResource;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class ClusterFunctionsTest {
    private static final String REVISION = "CREATE OR REPLACE FUNCTION rowlock.sql_revision() RETURNS integer RETURN ";

    @Inject
    AgroalDataSource dataSource;

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "false, SELECT 1",
                "true, " + REVISION + "0",
                "false, " + REVISION + "999",
                "true, GRANT ALL ON ALL FUNCTIONS IN SCHEMA rowlock TO PUBLIC",
                "false, SELECT rowlock.grant_access('public')"
            })
    void aNodeReplacesOnlyOlderOrExposedFunctions(boolean replaces, String change) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            try {
                statement.execute(change);
                assertThat(ClusterFunctions.areOutdated(connection)).isEqualTo(replaces);
                statement.setEscapeProcessing(false);
                statement.execute(InstallScript.forCluster());
                assertThat(ClusterFunctions.areOutdated(connection)).isFalse();
            } finally {
                connection.rollback();
            }
        }
    }
}
