package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.project.Release;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests materialized tables that their owners replace, partition or empty, or whose schema belongs to another role. */
class TableMigrationTest extends TableFixture {
    private void awaitProblem(String topic, String pattern) {
        shop.await(
                "SELECT coalesce(problem, '') LIKE '" + pattern + "' FROM rowlock.v_sinks WHERE topic = '" + topic
                        + "'",
                "t");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dropped | latest | DROP TABLE dropped                    | %public.dropped was dropped%           | a=2,c=3,d=4
            history | all    | DROP TABLE history                    | %public.history was dropped%           | a=1,a=2,b=1,b=,c=3,d=4
            swapped | latest | ALTER TABLE swapped RENAME TO retired | %public.swapped is now another table% | a=2,c=3,d=4
            """)
    void aReplacedTableIsReportedAndItsCopyContinues(
            String name, String mode, String removal, String problem, String rows) {
        createTopic(name, 2);
        String materialize = "SELECT rowlock.materialize('%1$s', '%1$s', '%2$s')".formatted(name, mode);
        shop.own(materialize);
        send(name, 0, 1, "a=1", "b=1");
        awaitRead(name, 2);
        shop.own("CREATE TABLE copy AS TABLE " + name);
        send(name, 0, 2, "a=2", "b");
        send(name, 1, 2, "c=3");
        awaitRead(name, 5);

        shop.own(removal, "ALTER TABLE copy RENAME TO " + name);
        send(name, 0, 3, "d=4");
        shop.await(
                "SELECT target_table IS NULL OR former_name IS NOT NULL FROM rowlock.sink WHERE topic = '" + name + "'",
                "t");
        shop.own(
                "ALTER TABLE IF EXISTS retired RENAME TO archived",
                "SELECT rowlock.table_observe(s) FROM rowlock.sink AS s");
        shop.run("SELECT rowlock.dematerialize('" + name + "')");
        awaitProblem(name, problem);
        shop.own(materialize);

        awaitRows(name, rows.split(","));
        awaitProblem(name, "");
        awaitParked(name);
    }

    @Test
    void aCopyKeepsDeletedKeysAndParkedRecords() {
        createTopic("copied", 2);
        send("copied", 0, 1, "a=1", "gone=1", "bad=no JSON");
        send("copied", 1, 2, "gone", "b=1");
        shop.own("SELECT rowlock.materialize('copied', 'copied')");
        awaitRead("copied", 5);

        shop.own(
                "CREATE TABLE copy AS TABLE copied",
                "DROP TABLE copied",
                "ALTER TABLE copy RENAME TO copied",
                "SELECT rowlock.materialize('copied', 'copied')");

        awaitRead("copied", 5);
        awaitRows("copied", "a=1", "b=1");
        awaitParked("copied", "REJECTED");
    }

    @ParameterizedTest
    @CsvSource({"stale, latest, true", "stale_all, all, true", "locked, latest, false"})
    void aCopyFromBeforeARetryIsReported(String name, String mode, boolean isEarly) {
        createTopic(name, 1);
        String materialize = "SELECT rowlock.materialize('%1$s', '%1$s', '%2$s')".formatted(name, mode);
        shop.own(
                "CREATE TABLE %1$s_parent (key text PRIMARY KEY); INSERT INTO %1$s_parent VALUES ('b')".formatted(name),
                "CREATE TABLE %1$s (key text REFERENCES %1$s_parent, value jsonb, text text GENERATED ALWAYS AS (value::text) STORED)"
                        .formatted(name),
                materialize);
        send(name, 0, 1, "a=1", "b=1");
        awaitParked(name, "REJECTED");
        String copy = "CREATE TABLE copy (LIKE %1$s INCLUDING ALL); INSERT INTO copy (%2$s) SELECT %2$s FROM %1$s;"
                .formatted(name, "key, value, headers, record_partition, record_offset, record_time");
        if (isEarly) {
            shop.own(copy);
        }
        shop.own("INSERT INTO " + name + "_parent VALUES ('a')");
        awaitRows(name, "a=1", "b=1");

        shop.own("BEGIN; LOCK %1$s; %2$s DROP TABLE %1$s; ALTER TABLE copy RENAME TO %1$s; %3$s; COMMIT"
                .formatted(name, isEarly ? "" : copy, materialize));

        if (isEarly) {
            awaitParked(name, "COPY_OUTDATED");
            shop.own("SELECT rowlock.dematerialize('" + name + "')", "TRUNCATE " + name, materialize);
        }
        send(name, 0, 2, "c=2");
        shop.await("SELECT key || text FROM " + name + " ORDER BY key", "a1", "b1", "c2");
        awaitParked(name);
    }

    @Test
    void aTableThatIsCreatedAgainReplacesItsSink() {
        createTopic("fresh", 1);
        send("fresh", 0, 1, "a=1");
        for (int i = 0; i < 2; i++) {
            shop.own("DROP TABLE IF EXISTS fresh", "SELECT rowlock.materialize('fresh', 'fresh')");
            awaitRows("fresh", "a=1");
            awaitProblem("fresh", "");
        }
    }

    @Test
    void aTruncatedTableIsReportedAndARewrittenOneIsNot() {
        createTopic("emptied", 1);
        send("emptied", 0, 1, "a=1");
        shop.own("SELECT rowlock.materialize('emptied', 'emptied')");
        awaitRows("emptied", "a=1");
        shop.own("VACUUM FULL emptied");
        send("emptied", 0, 1, "a");
        awaitRows("emptied");
        shop.own("VACUUM FULL emptied");
        send("emptied", 0, 1, "b=2");
        awaitRows("emptied", "b=2");
        awaitParked("emptied");

        shop.own("TRUNCATE emptied");

        awaitParked("emptied", "TABLE_EMPTIED");
    }

    @ParameterizedTest
    @CsvSource({"whole, whole", "part, part_rest"})
    void aTruncatedPartitionIsReportedAndOtherMaintenanceIsNot(String name, String truncated) {
        createTopic(name, 1);
        shop.own("""
                CREATE TABLE %1$s (key text, value jsonb) PARTITION BY LIST (key);
                CREATE TABLE %1$s_a PARTITION OF %1$s FOR VALUES IN ('a');
                CREATE TABLE %1$s_b PARTITION OF %1$s FOR VALUES IN ('b');
                CREATE TABLE %1$s_c PARTITION OF %1$s FOR VALUES IN ('c');
                CREATE TABLE %1$s_nested PARTITION OF %1$s DEFAULT PARTITION BY LIST (key);
                CREATE TABLE %1$s_rest PARTITION OF %1$s_nested DEFAULT;
                SELECT rowlock.materialize('%1$s', '%1$s')""".formatted(name));
        send(name, 0, 1, "a=1", "b=1", "c=1", "d=1");
        awaitRead(name, 4);
        send(name, 0, 1, "a", "b");
        awaitRead(name, 6);
        for (String maintenance : List.of(
                "VACUUM FULL %s_a",
                "ALTER TABLE %s ADD noise float DEFAULT random()", "TRUNCATE %s_a", "VACUUM FULL %s")) {
            shop.own(maintenance.formatted(name), "SELECT rowlock.table_observe(s) FROM rowlock.sink AS s");
        }
        send(name, 0, 1, "a=2");
        awaitRows(name, "a=2", "c=1", "d=1");
        awaitParked(name);

        shop.own("TRUNCATE " + truncated);
        send(name, 0, 1, "e=1");
        awaitRead(name, 8);
        awaitParked(name, "TABLE_EMPTIED");

        shop.own("SELECT rowlock.dematerialize('%1$s'); TRUNCATE %1$s; SELECT rowlock.materialize('%1$s', '%1$s')"
                .formatted(name));
        awaitRows(name, "a=2", "c=1", "d=1", "e=1");
        awaitParked(name);
    }

    @Test
    void aTableThatIsPartitionedByTimeTakesRecordsOnceTheirPartitionExists() {
        createTopic("timed", 1);
        shop.own(
                "CREATE TABLE timed (key text, value jsonb, record_time timestamptz) PARTITION BY RANGE (record_time)",
                "CREATE TABLE early PARTITION OF timed FOR VALUES FROM (MINVALUE) TO ('2000-01-01Z')");
        assertThatThrownBy(() -> shop.own("SELECT rowlock.materialize('timed', 'timed')"))
                .hasMessageContaining("use the mode 'all'");
        shop.own("SELECT rowlock.materialize('timed', 'timed', 'all')");
        send("timed", 0, 1, "a=1");
        send("timed", 0, System.currentTimeMillis(), "a=2");
        awaitParked("timed", "REJECTED");

        shop.own("CREATE TABLE late PARTITION OF timed DEFAULT");

        awaitRows("timed", "a=1", "a=2");
        awaitParked("timed");
    }

    @Test
    void aSchemaOfAnotherRoleServesWhileNobodyElseCanRenameIt() {
        OutboxDatabase hosted = OutboxDatabase.create(postgres.access(), "hosted");
        PostgresAccess admin = new PostgresAccess(
                hosted.owner().url(),
                postgres.access().user(),
                postgres.access().password());
        OutboxDatabase.run(
                admin,
                "CREATE ROLE provider LOGIN",
                "ALTER SCHEMA public OWNER TO provider",
                "GRANT ALL ON SCHEMA public TO hosted");
        createTopic("hosted", 1);
        send("hosted", 0, 1, "a=1");
        hosted.own("SELECT rowlock.materialize('hosted', 'hosted')");
        hosted.await("SELECT problem LIKE 'No node serves%' FROM rowlock.v_sinks", "t");
        hosted.attachTo(broker, "hosted");
        hosted.await("SELECT key FROM hosted", "a");

        hosted.own("GRANT CREATE ON DATABASE hosted TO provider");
        send("hosted", 0, 1, "b=1");
        hosted.await("SELECT problem LIKE '%materialize_as_owner%' FROM rowlock.v_sinks", "t");
        hosted.own("SELECT rowlock.materialize_as_owner('hosted', 'hosted')");
        hosted.await("SELECT key FROM hosted ORDER BY key", "a", "b");
    }

    @Test
    void aTableWaitsForTheLoginOfItsOwner() {
        createTopic("owned", 1);
        shop.own("GRANT CREATE ON SCHEMA public TO shop_app");
        shop.run("SELECT rowlock.materialize_as_owner('owned', 'owned')");

        awaitProblem("owned", "%login of role shop_app%table-owner%");
        OutboxDatabase.run(postgres.access(), "GRANT shop_app TO shop");
        assertThatThrownBy(() -> shop.own("SELECT rowlock.materialize_as_owner('owned', 'owned')"))
                .hasMessageContaining("would gain the rights");
        shop.run("SELECT rowlock.materialize('owned', 'owned')");
        send("owned", 0, 1, "a=1");
        awaitRows("owned", "a=1");
    }

    @Test
    void aSinkOfAnOlderReleaseWorksAfterTheUpgrade() throws SQLException {
        OutboxDatabase older = OutboxDatabase.createReleased(Release.THIRD, postgres.access(), "older");
        createTopic("older", 2);
        older.own("SELECT rowlock.materialize('older', 'older')", """
                INSERT INTO rowlock.sink_parked (sink_id, partition, record_offset, reason, message)
                SELECT id, 0, 0, 'REJECTED', 'No JSON' FROM rowlock.sink""");
        send("older", 0, 2, "a=2");

        older.own(InstallScript.text());
        older.attachTo(broker, "older");
        send("older", 1, 1, "a=1", "b=3");

        older.await("SELECT value FROM older ORDER BY key", "2", "3");
        assertThat(older.query("SELECT rowlock.retry_sink_parked(id) FROM rowlock.v_sink_parked"))
                .containsExactly("f");
        older.own("DROP TABLE older");
        older.await("SELECT problem LIKE '%was dropped%' FROM rowlock.v_sinks", "t");
    }
}
