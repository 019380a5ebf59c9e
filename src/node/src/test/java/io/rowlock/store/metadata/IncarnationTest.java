package io.rowlock.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.broker.cluster.rollcall.RollCallCheck;
import io.rowlock.store.jdbc.Sql;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs {@code rowlock.incarnation} against stand-ins for managed services. */
@QuarkusTest
@QuarkusTestResource(PostgresResource.class)
class IncarnationTest {

    private final AgroalDataSource dataSource;

    @Inject
    IncarnationTest(AgroalDataSource dataSource) {
        this.dataSource = dataSource;
    }

    private RollCallCheck checkAfter(String statements) throws SQLException {
        return Sql.inTransaction(dataSource, sql -> {
            sql.executeUnprepared("SAVEPOINT stand_in; " + statements);
            RollCallCheck check = StoreCheck.read(sql, null, List.of()).rollCall();
            sql.executeUnprepared("ROLLBACK TO stand_in");
            return check;
        });
    }

    @Test
    void anotherBranchOfNeonIsAnotherOrigin() throws SQLException {
        assertThat(checkAfter("SET LOCAL neon.timeline_id = 'a'").current().origin())
                .isNotEqualTo(
                        checkAfter("SET LOCAL neon.timeline_id = 'b'").current().origin());
    }

    @Test
    void aServerThatHidesItsWalTimelineKeepsItsOrigin() throws SQLException {
        RollCallCheck check = checkAfter("""
                CREATE FUNCTION rowlock.pg_current_wal_lsn() RETURNS pg_lsn
                LANGUAGE plpgsql AS 'BEGIN RAISE object_not_in_prerequisite_state; END';
                SET LOCAL search_path = rowlock, pg_catalog
                """);

        assertThat(check.current().walTimeline()).isEmpty();
        assertThat(check.current().origin())
                .isEqualTo(check.stored().incarnation().origin());
    }
}
