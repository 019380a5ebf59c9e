package io.rowlock.systemtest.outbox;

import static io.rowlock.systemtest.outbox.InboxFixture.first;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SQL of published tables. No node relays the database {@code crm}, so its outbox shows every record in order. */
@SuppressWarnings("NullAway.Init")
class PublishTest extends TableFixture {
    private OutboxDatabase crm;

    /** It has no right in the schema {@code rowlock}. */
    private PostgresAccess clerk;

    @BeforeAll
    void createDatabase() {
        crm = OutboxDatabase.create(postgres.access(), "crm");
        OutboxDatabase.run(postgres.access(), "CREATE ROLE clerk LOGIN PASSWORD 'c'");
        clerk = new PostgresAccess(crm.owner().url(), "clerk", "c");
        crm.own("GRANT ALL ON SCHEMA public TO crm_app, clerk");
        crm.run("ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO clerk");
    }

    @Test
    void aMigrationPublishesATableThatAnotherDatabaseKeeps() {
        OutboxDatabase source = OutboxDatabase.create(postgres.access(), "source");
        source.own("""
                CREATE TABLE customer (id bigint PRIMARY KEY, name text);
                INSERT INTO customer VALUES (1, 'Ada'), (2, 'Bob'), (3, repeat('x', 2000000));
                SELECT rowlock.publish('customer', 'customers');
                SELECT rowlock.produce('unrelated', 'k', 'v');
                DELETE FROM customer WHERE id = 3""");
        source.attachTo(broker, "source");
        source.awaitEmpty();
        shop.own("SELECT rowlock.materialize('customers', 'customer')");
        source.own("UPDATE customer SET id = 4 WHERE id = 2");

        awaitRows("customer", "1={\"id\": 1, \"name\": \"Ada\"}", "4={\"id\": 4, \"name\": \"Bob\"}");
        assertThatThrownBy(() -> shop.own("SELECT rowlock.publish('customer', 'customers')"))
                .hasMessageContaining("would come back");
        assertThat(cleanupPolicy("customers")).isEqualTo("compact");
        assertThat(cleanupPolicy("unrelated")).isEqualTo("delete");
    }

    @Test
    void aTopicThatAConsumerHasCreatedFirstIsCompacted() {
        broker.createTopic("watched", 2);
        shop.own("""
                CREATE TABLE watched (id integer PRIMARY KEY);
                INSERT INTO watched VALUES (1);
                SELECT rowlock.publish('watched', 'watched'), rowlock.materialize('watched', 'watched_copy')""");

        awaitRows("watched_copy", "1={\"id\": 1}");
        assertThat(cleanupPolicy("watched")).isEqualTo("compact");
    }

    @ParameterizedTest
    @ValueSource(strings = {"used", "limited"})
    void theRowsWaitWhileRetentionWouldDeleteThem(String name) throws SQLException {
        broker.createTopic(name, 1, name.equals("used") ? Map.of() : Map.of("retention.ms", "86400000"));
        if (name.equals("used")) {
            send(name, 0, System.currentTimeMillis(), "1=0");
        }
        shop.own("""
                CREATE TABLE %1$s (id integer PRIMARY KEY);
                INSERT INTO %1$s VALUES (1), (2);
                SELECT rowlock.publish('%1$s', '%1$s'), rowlock.materialize('%1$s', '%1$s_copy')""".formatted(name));

        shop.await("SELECT reason FROM rowlock.v_outbox_parked WHERE topic = '" + name + "'", "TOPIC_EXPIRES");
        assertThat(shop.query("SELECT key FROM " + name + "_copy WHERE value <> '0'"))
                .isEmpty();
        assertThat(cleanupPolicy(name)).isEqualTo("delete");

        ConfigEntry remedy = name.equals("used")
                ? new ConfigEntry("cleanup.policy", "compact")
                : new ConfigEntry("retention.ms", "-1");
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            Clients.done(admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, name),
                            List.of(new AlterConfigOp(remedy, AlterConfigOp.OpType.SET))))
                    .all());
        }
        awaitRows(name + "_copy", "1={\"id\": 1}", "2={\"id\": 2}");
    }

    private String cleanupPolicy(String topic) {
        try (Admin admin = Clients.admin(broker::bootstrapServers)) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            Config config = Clients.get(
                    admin.describeConfigs(List.of(resource)).values().get(resource));
            return config.get("cleanup.policy").value();
        }
    }

    @Test
    void everyWriterProducesTheSameTextAsTheTablesOwner() throws SQLException {
        crm.run(
                "CREATE TABLE \"It's %s\" (\"a%\" timestamptz, r bytea, v interval, secret text, PRIMARY KEY (\"a%\", r))",
                "INSERT INTO \"It's %s\" VALUES ('2020-01-02 03:00Z', 'x', '1 day', 'private')",
                "SELECT rowlock.publish('\"It''s %s\"', 'quoted', '{a%,r,v}')",
                "SELECT rowlock.publish('\"It''s %s\"', 'quoted')");
        OutboxDatabase.run(clerk, """
                DO $$ BEGIN
                    SET LOCAL TimeZone = 'Asia/Tokyo'; SET LOCAL DateStyle = German; SET LOCAL bytea_output = escape; SET LOCAL IntervalStyle = sql_standard;
                    UPDATE "It's %s" SET secret = 'other';
                    DELETE FROM "It's %s";
                    RESET ALL;
                END $$""");

        String key = "[\"2020-01-02T03:00:00+00:00\", \"\\\\x78\"]=";
        String row = key + "{\"a%\":\"2020-01-02T03:00:00+00:00\",\"r\":\"\\\\x78\",\"v\":\"P1D\"}";
        assertThat(records("quoted")).containsExactly(row, row, key);
        assertThat(crm.query("SELECT DISTINCT role_name FROM rowlock.outbox WHERE topic = 'quoted'"))
                .containsExactly("crm_app");
    }

    @Test
    void swappedKeysAndOtherTriggersLeaveTheLatestRows() throws SQLException {
        publish("swapped", "id integer PRIMARY KEY DEFERRABLE, v text", "(1, 'a'), (2, 'b')");
        crm.run("UPDATE swapped SET id = 3 - id", "UPDATE swapped SET id = id + 1");
        assertEqual("swapped");
        crm.run("""
                BEGIN; SET CONSTRAINTS ALL IMMEDIATE; INSERT INTO swapped VALUES (7, 'c'); SET CONSTRAINTS ALL DEFERRED;
                UPDATE swapped SET v = v || '!'; UPDATE swapped SET id = 8 WHERE id = 7; DELETE FROM swapped WHERE id = 2; COMMIT""");
        assertEqual("swapped");
        assertThat(crm.query("SELECT version FROM rowlock.publication_skip")).isEmpty();

        publish("nested", "id integer PRIMARY KEY, v text", "(1, 'a')");
        crm.run("""
                CREATE FUNCTION correct() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    UPDATE nested SET v = 'corrected' WHERE v = 'wrong';
                    INSERT INTO nested SELECT OLD.id, 'again' WHERE TG_OP = 'DELETE';
                    DELETE FROM nested WHERE v = 'gone';
                    RETURN NULL;
                END $$;
                CREATE TRIGGER first AFTER INSERT OR DELETE ON nested FOR EACH ROW WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION correct();
                INSERT INTO nested VALUES (2, 'wrong'), (3, 'gone');
                DELETE FROM nested WHERE id = 1""");
        assertEqual("nested");
    }

    @Test
    void aDeferredKeyBelongsToTheTransactionThatCommitsIt() throws SQLException {
        publish("deferred", "id integer PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, v text", "(1, 'old')");
        try (Connection open = begin("REPEATABLE READ", "INSERT INTO deferred VALUES (1, 'new')")) {
            crm.run("DELETE FROM deferred", "INSERT INTO deferred VALUES (2, 'holder')");
            execute(open, "INSERT INTO deferred VALUES (2, 'passing'); UPDATE deferred SET id = 3 WHERE id = 2");
            open.commit();
        }
        assertEqual("deferred");
    }

    @Test
    void aSnapshotFromBeforeThePublicationWritesRecordsToo() throws SQLException {
        crm.run("CREATE TABLE early (id integer PRIMARY KEY)", "INSERT INTO early VALUES (1)");
        try (Connection open = begin("SERIALIZABLE", "SELECT 1")) {
            crm.run("SELECT rowlock.publish('early', 'early')");
            execute(open, "UPDATE early SET id = 2");
            open.commit();
        }
        assertEqual("early");
    }

    @Test
    void theCopyStopsAtALockedRowAndMissesNoKeyThatMoves() throws SQLException {
        crm.run(
                "CREATE TABLE moving (a text, b integer, PRIMARY KEY (a, b))",
                "INSERT INTO moving SELECT a, b FROM unnest('{b,d}'::text[]) AS a, generate_series(1, 3) AS b",
                "SELECT rowlock.publish('moving', 'moving', copy_later => true)");
        String step = "SELECT rowlock.publish_rows('moving')";
        try (Connection writer = begin("READ COMMITTED", "UPDATE moving SET a = 'a' WHERE (a, b) = ('b', 3)")) {
            crm.run(step, step);
            assertThat(status("moving", "state, copied_rows")).isEqualTo("copying 2");
            execute(
                    writer,
                    "UPDATE moving SET a = 'e' WHERE (a, b) = ('b', 1); UPDATE moving SET a = 'a' WHERE (a, b) = ('d', 2)");
            writer.commit();
        }
        crm.run("DO $$ BEGIN WHILE rowlock.publish_rows('moving') LOOP COMMIT; END LOOP; END $$");

        assertThat(status("moving", "state, copied_rows")).isEqualTo("copied 5");
        assertEqual("moving", "json_build_array(a, b)");
    }

    @Test
    void theCopyStaysOnlyALittleAheadOfTheRelay() throws SQLException {
        OutboxDatabase large = OutboxDatabase.create(postgres.access(), "large");
        large.own("CREATE TABLE t (id integer PRIMARY KEY)", "INSERT INTO t SELECT generate_series(1, 10001)");
        assertThatThrownBy(() -> large.own("SELECT rowlock.publish('t', 't')"))
                .hasMessageContaining("more than 10000 rows")
                .hasMessageContaining("copy_later => true");
        large.own(
                "SELECT rowlock.publish('t', 't', copy_later => true)",
                "SELECT rowlock.produce_many('t', NULL::text[], array_fill('v'::text, '{20000}'))",
                "SELECT rowlock.publish_rows('t')");
        assertThat(large.query("SELECT copied_rows FROM rowlock.v_publications"))
                .containsExactly("0");
        large.own("DELETE FROM t WHERE id = 1", "SELECT rowlock.publish('t', 't')");
        assertThat(large.query("SELECT copied_rows FROM rowlock.v_publications"))
                .containsExactly("10000");
    }

    @Test
    void writersDoNotQueueBehindATriggerThatWaitsForALongTransaction() throws SQLException {
        crm.run("CREATE TABLE busy (id integer PRIMARY KEY)");
        CompletableFuture<Void> publishing;
        try (Connection open = begin("READ COMMITTED", "INSERT INTO busy VALUES (1)")) {
            assertThatThrownBy(() -> crm.run("SET lock_timeout = 200", "SELECT rowlock.publish('busy', 'busy')"))
                    .hasMessageStartingWith("55P03")
                    .hasMessageContaining("pid " + first(open, "SELECT pg_backend_pid()"));
            publishing = CompletableFuture.runAsync(() -> crm.run("SELECT rowlock.publish('busy', 'busy')"));
            new OutboxDatabase(crm.application(), clerk)
                    .await(
                            "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND query LIKE '%''busy''%'",
                            "1");
            OutboxDatabase.run(clerk, "SET lock_timeout = 1", "INSERT INTO busy VALUES (2)");
            open.commit();
        }
        Wait.result(publishing);
        assertEqual("busy");
    }

    @Test
    void partitionsArePublishedAndCannotBeTruncated() throws SQLException {
        crm.run("""
                CREATE TABLE parts (id integer PRIMARY KEY, v text) PARTITION BY RANGE (id);
                CREATE TABLE low PARTITION OF parts FOR VALUES FROM (0) TO (10);
                INSERT INTO parts VALUES (1, 'a'), (2, 'b');
                SELECT rowlock.publish('parts', 'parts');
                CREATE TABLE high (v text, id integer NOT NULL);
                INSERT INTO high VALUES ('attached', 15);
                ALTER TABLE parts ATTACH PARTITION high FOR VALUES FROM (10) TO (20);
                UPDATE parts SET id = 11 WHERE id = 1;
                INSERT INTO high VALUES ('c', 12)""");
        assertThat(status("parts", "problem")).contains("partitions have changed");
        crm.run("SELECT rowlock.publish('parts', 'parts')");
        assertEqual("parts");

        assertThatThrownBy(() -> crm.run("TRUNCATE high")).hasMessageContaining("forbids_truncate");
        assertThatThrownBy(() -> crm.run("TRUNCATE high CASCADE")).hasMessageContaining("published to topic \"parts\"");
        assertThatThrownBy(() -> crm.run("SELECT rowlock.publish('low', 'low')"))
                .hasMessageContaining("Publish public.parts instead");
        crm.run("SELECT rowlock.unpublish('parts')", "TRUNCATE parts");
    }

    @Test
    void aSchemaChangeIsReportedOrRejected() throws SQLException {
        publish("before", "id integer PRIMARY KEY, v text", "(1, 'a')");
        crm.run(
                "ALTER TABLE before RENAME id TO number",
                "ALTER TABLE before ADD w integer DEFAULT 7",
                "ALTER TABLE before RENAME TO after");
        crm.run("INSERT INTO after VALUES (2, 'b')");
        assertThat(status("before", "problem")).contains("columns or partitions have changed");
        crm.run("SELECT rowlock.publish('after', 'before')");
        assertThat(status("before", "state, problem")).isEqualTo("copied");
        assertThat(latest("before"))
                .containsExactly("1={\"number\":1,\"v\":\"a\",\"w\":7}", "2={\"number\":2,\"v\":\"b\",\"w\":7}");

        assertThatThrownBy(() -> crm.run("ALTER TABLE after DROP number")).hasMessageContaining("rowlock_publish_key");
        assertThatThrownBy(() -> crm.run(
                        "ALTER TABLE after DROP CONSTRAINT before_pkey, ADD PRIMARY KEY (v); DELETE FROM after"))
                .hasMessageContaining("no longer has the primary key");
        crm.run("ALTER TABLE after DISABLE TRIGGER USER");
        assertThat(status("before", "problem")).contains("disabled");
        crm.run("DROP TABLE after");
        assertThat(status("before", "state, problem")).startsWith("stopped The table was dropped");
        crm.run("CREATE TABLE after (id integer PRIMARY KEY)", "SELECT rowlock.publish('after', 'before')");
        assertThat(status("before", "state, problem")).startsWith("copied Its topic may have keys");
        crm.run("DROP TABLE after", "SELECT rowlock.unpublish('after')");
        assertThat(crm.query("SELECT state FROM rowlock.v_publications WHERE topic = 'before'"))
                .isEmpty();
    }

    @Test
    void theListOfColumnsFollowsRenames() throws SQLException {
        crm.run(
                "CREATE TABLE staff (id integer PRIMARY KEY, name text, salary text)",
                "SELECT rowlock.publish('staff', 'staff', '{id,name}')",
                "ALTER TABLE staff RENAME name TO full_name",
                "ALTER TABLE staff RENAME salary TO name",
                "INSERT INTO staff VALUES (1, 'Ada', 'private')");
        assertThat(latest("staff")).containsExactly("1={\"id\":1,\"full_name\":\"Ada\"}");
        crm.run("SELECT rowlock.publish('staff', 'staff')");
        assertThat(status("staff", "columns, state, problem")).isEqualTo("{full_name,id} copied");
        assertThat(latest("staff")).containsExactly("1={\"id\":1,\"full_name\":\"Ada\"}");

        String retype = "ALTER TABLE staff ALTER full_name TYPE varchar(80)";
        assertThatThrownBy(() -> crm.run(retype)).hasMessageContaining("rowlock_publish_columns");
        crm.run("SELECT rowlock.unpublish('staff'); " + retype
                + "; SELECT rowlock.publish('staff', 'staff', '{id,full_name}')");
        assertThat(status("staff", "state, problem")).isEqualTo("copied");
    }

    @Test
    void aTriggerThatWasDisabledForAWhileLeavesAProblem() throws SQLException {
        publish("paused", "id integer PRIMARY KEY", "(1), (2)");
        crm.run("ALTER TABLE paused DISABLE TRIGGER USER; DELETE FROM paused; ALTER TABLE paused ENABLE TRIGGER USER");
        assertThat(status("paused", "problem")).contains("disabled");
        for (String change : List.of("ADD v text", "ADD w text")) {
            crm.run("SELECT rowlock.publish('paused', 'paused')");
            assertThat(status("paused", "problem")).contains("keys that the table lacks");
            crm.run("ALTER TABLE paused " + change);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            plain  | id integer PRIMARY KEY                                      | (1)                    | 2
            unfit  | id integer PRIMARY KEY                                      | (1)                    | a
            padded | id integer PRIMARY KEY                                      | (1)                    | 01
            named  | text text COLLATE "C" PRIMARY KEY                           | ('a')                  | b
            pairs  | "A" timestamptz, b bytea, PRIMARY KEY ("A", b)              | ('2020-01-02Z', 'x')   | ["2020-01-02T00:00:00+00:00", "y"]
            nests  | a jsonb, b integer[], PRIMARY KEY (a, b)                    | ('"1"', '{1}')         | [1, [1]]
            former | a integer, b text, PRIMARY KEY (a, b)                       | (1, 'a')               | 1
            """)
    void onlyAKeyWithoutARowGetsATombstone(String name, String columns, String row, String stale) throws SQLException {
        publish(name, columns, row);
        String record = records(name).get(0);

        crm.run("SELECT rowlock.publication_prune('%s', ARRAY['%s', '%s'])"
                .formatted(name, record.substring(0, record.indexOf('=')), stale));

        assertThat(records(name)).containsExactly(record, stale + "=");
    }

    @Test
    void noTombstoneFollowsTheRecordOfAnOpenInsert() throws SQLException {
        publish("racing", "id integer PRIMARY KEY", "(1)");
        String prune = "SELECT rowlock.publication_prune('racing', '{2}')";
        try (Connection open = begin("READ COMMITTED", "INSERT INTO racing VALUES (2)")) {
            assertThatThrownBy(() -> crm.run("SET lock_timeout = 200", prune)).hasMessageStartingWith("55P03");
            open.commit();
        }
        crm.run(prune);
        assertEqual("racing");
    }

    @Test
    void aChangeThatTheTopicWouldMissIsRejected() throws SQLException {
        publish("guarded", "id integer PRIMARY KEY, v text", "(1, 'a')");
        assertThatThrownBy(() -> OutboxDatabase.run(clerk, "TRUNCATE guarded"))
                .hasMessageContaining("Cannot truncate a table that is published to topic \"guarded\"")
                .hasMessageContaining("Use DELETE");
        // The key and the rest of the JSON have 16 bytes.
        String resize = "UPDATE guarded SET v = repeat('x', 8388608 - 16 + %d)";
        crm.run(resize.formatted(0));
        assertThatThrownBy(() -> crm.run(resize.formatted(1)))
                .hasMessageStartingWith("54000")
                .hasMessageContaining("The row '1' of table public.guarded needs a record of 8388609 bytes");
        OutboxDatabase.run(admin("crm"), "SET session_replication_role = replica", "DELETE FROM guarded");
        assertThat(latest("guarded")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            TABLE bad (id integer)                                                            | NULL     | has no primary key
            UNLOGGED TABLE bad (id integer PRIMARY KEY)                                       | NULL     | unlogged or temporary
            VIEW bad AS SELECT 1 AS id                                                        | NULL     | is not a table
            TABLE other (id integer PRIMARY KEY)                                              | NULL     | has no table bad
            TABLE bad (id integer PRIMARY KEY); CREATE TABLE child () INHERITS (bad)          | NULL     | inherit from it
            TABLE bad (id integer PRIMARY KEY DEFERRABLE) PARTITION BY HASH (id)              | NULL     | deferrable primary key
            TABLE bad (id integer PRIMARY KEY); ALTER TABLE bad ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY | NULL | BYPASSRLS
            TABLE bad (id integer PRIMARY KEY, v text)                                        | '{v}'    | "id" of table public.bad cannot stay private
            TABLE bad (id integer PRIMARY KEY)                                                | '{}'     | cannot stay private
            TABLE bad (id integer PRIMARY KEY)                                                | '{id,V}' | has no column 'V'
            TABLE bad (id integer PRIMARY KEY); SELECT rowlock.publish('bad', 'first')        | NULL     | already published to topic "first"
            TABLE bad (); CREATE TABLE a (id integer PRIMARY KEY); SELECT rowlock.publish('a', 'bad') | NULL | public.a is already published
            """)
    void anUnsuitableTableIsRejected(String definition, String columns, String message) {
        assertThatThrownBy(() ->
                        crm.run("CREATE " + definition + "; SELECT rowlock.publish('bad', 'bad', " + columns + ")"))
                .hasMessageContaining(message);
    }

    @Test
    void onlyAnOwnerWithAccessPublishes() throws SQLException {
        publish("theirs", "id integer PRIMARY KEY", "(1)");
        OutboxDatabase team = OutboxDatabase.withApplication(postgres.access(), crm.owner(), "team");
        for (String call : List.of("publish('theirs', 'theirs')", "publish_rows('theirs')", "unpublish('theirs')")) {
            assertThatThrownBy(() -> team.run("SELECT rowlock." + call))
                    .hasMessageContaining("does not own table public.theirs");
        }
        assertThatThrownBy(() -> team.run("INSERT INTO rowlock.own_outbox VALUES (0, 'crm_app', 'theirs', '1', NULL)"))
                .hasMessageContaining("violates check option");
        assertThat(
                        new OutboxDatabase(team.application(), clerk)
                                .query(
                                        "SELECT topic FROM rowlock.v_publications UNION SELECT topic FROM rowlock.own_publication"))
                .isEmpty();

        OutboxDatabase.run(admin("crm"), "ALTER TABLE theirs OWNER TO clerk");
        assertThatThrownBy(() -> OutboxDatabase.run(clerk, "DELETE FROM theirs"))
                .hasMessageContaining("as its new owner");
        String publish = "SELECT rowlock.publish('theirs', 'theirs')";
        assertThatThrownBy(() -> OutboxDatabase.run(admin("crm"), publish))
                .hasMessageContaining("rowlock.grant_access('clerk')");
        OutboxDatabase.run(
                admin("crm"),
                "ALTER TABLE theirs OWNER TO team",
                "GRANT CREATE ON SCHEMA public TO team",
                publish,
                "DELETE FROM theirs");
        assertThat(crm.query("SELECT role_name FROM rowlock.outbox WHERE topic = 'theirs' ORDER BY id"))
                .containsExactly("crm_app", "team", "team");
    }

    private PostgresAccess admin(String database) {
        PostgresAccess admin = postgres.access();
        return new PostgresAccess(admin.url().replaceFirst("[^/]*$", database), admin.user(), admin.password());
    }

    private void publish(String table, String columns, String rows) {
        crm.run("CREATE TABLE %1$s (%2$s); INSERT INTO %1$s VALUES %3$s; SELECT rowlock.publish('%1$s', '%1$s')"
                .formatted(table, columns, rows));
    }

    private Connection begin(String isolation, String sql) throws SQLException {
        Connection connection = clerk.connect();
        connection.setAutoCommit(false);
        execute(connection, "SET TRANSACTION ISOLATION LEVEL " + isolation + "; " + sql);
        return connection;
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String status(String topic, String columns) throws SQLException {
        return crm.query("SELECT concat_ws(' ', " + columns + ") FROM rowlock.v_publications WHERE topic = '" + topic
                        + "'")
                .get(0);
    }

    private List<String> records(String topic) throws SQLException {
        return crm.query(
                "SELECT concat(convert_from(key, 'UTF8'), '=', convert_from(value, 'UTF8')) FROM rowlock.outbox WHERE topic = '"
                        + topic + "' ORDER BY id");
    }

    /** The records that compaction would leave. */
    private List<String> latest(String topic) throws SQLException {
        return crm.query(
                "SELECT convert_from(key || '=' || value, 'UTF8') FROM (SELECT DISTINCT ON (key) * FROM rowlock.outbox WHERE topic = '"
                        + topic + "' ORDER BY key, id DESC) AS last WHERE value IS NOT NULL ORDER BY key");
    }

    private void assertEqual(String table) throws SQLException {
        assertEqual(table, "id");
    }

    private void assertEqual(String table, String key) throws SQLException {
        assertThat(latest(table))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(new OutboxDatabase(clerk, clerk)
                        .query("SELECT " + key + " || '=' || to_json(t) FROM " + table + " AS t"));
    }
}
