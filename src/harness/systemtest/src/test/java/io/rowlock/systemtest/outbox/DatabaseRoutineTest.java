package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.positions.Inbox;
import io.rowlock.positions.JdbcSession;
import io.rowlock.positions.RelayWatch;
import io.rowlock.sql.ExposedFunctions;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The SQL of an application's database through upgrades, restores, copies and changes of roles. */
@SafetyTier
class DatabaseRoutineTest extends InboxFixture {
    private static final String DEFINITIONS = """
        SELECT pg_get_functiondef(oid) || has_function_privilege('public', oid, 'EXECUTE') FROM pg_proc WHERE pronamespace = 'rowlock'::regnamespace
        UNION ALL SELECT concat_ws(' ', table_name, ordinal_position, column_name, data_type, column_default)
            FROM information_schema.columns WHERE table_schema = 'rowlock'
        UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'rowlock'
        UNION ALL SELECT definition FROM pg_views WHERE schemaname = 'rowlock'
        UNION ALL SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal""";

    @Test
    void aChangedScriptHasANewRevisionAndKeepsLaterFunctions() {
        assertThat(InstallScript.REVISION + ": " + (InstallScript.text() + InstallScript.forCluster()).hashCode())
                .as("Raise InstallScript.REVISION, and then update this text")
                .isEqualTo("8: 954327635");
        assertThatThrownBy(() -> shop.own(
                        "CREATE OR REPLACE FUNCTION rowlock.sql_revision() RETURNS integer LANGUAGE sql AS 'SELECT 999';"
                                + InstallScript.text()))
                .hasMessageContaining("functions of a later release");
    }

    @Test
    void anApplicationsRoleNoticesWhetherANodeServesItsDatabase() throws SQLException {
        OutboxDatabase database = OutboxDatabase.create(postgres.access(), "unserved");
        RelayWatch watch = RelayWatch.ofOutbox("channel receipts", System::nanoTime);
        try (Connection connection = database.application().connect()) {
            Wait.until("the watch reports a problem", () -> !JdbcSession.run(connection, watch::check));
            assertThat(watch.problem())
                    .contains("No node relays the outbox of channel receipts", "Attach the database");
            assertThat(watch.seconds()).isPositive();

            database.attachTo(broker, "unserved");

            Wait.until("the problem ends", () -> JdbcSession.run(connection, watch::check));
            assertThat(watch.problem()).isNull();
            assertThat(watch.seconds()).isZero();
        }
    }

    @Test
    void aWorkerNoticesAHeldKeyAndAnInboxThatTheNodesNoLongerFill() throws SQLException {
        Inbox inbox = new Inbox("watchers", "watched", 1, 0, null);
        RelayWatch watch = RelayWatch.ofInbox(inbox, System::nanoTime);
        createTopic("watched", 1);
        try (Connection connection = shop.application().connect()) {
            Callable<String> problem = () -> {
                JdbcSession.run(connection, watch::check);
                return String.valueOf(watch.problem());
            };
            Wait.await("no inbox").until(problem, "null"::equals);
            shop.run("SELECT rowlock.open_inbox('watchers/watched', 'watched', 1)");
            send("watched", 0, 1, "private=1");
            awaitInbox(inbox.name(), "records", "1");
            shop.run("SELECT rowlock.retry(id, error => 'no account') FROM rowlock.inbox_reserve('watchers/watched')");

            assertThat(Wait.await("the held key").until(problem, text -> text.contains("holds the key of watched-0")))
                    .contains("no account")
                    .doesNotContain("private");

            try (Admin admin = Clients.admin(broker::bootstrapServers)) {
                Clients.done(admin.deleteTopics(List.of("watched")).all());
            }
            Wait.await("the node's problem").until(problem, text -> text.contains("Topic watched does not exist"));
        } finally {
            shop.run("SELECT rowlock.drop_inbox('watchers/watched')");
        }
    }

    @Test
    void everyViewAndColumnHasAComment() throws SQLException {
        assertThat(shop.query("""
                SELECT relname || '.' || attname FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
                WHERE relnamespace = 'rowlock'::regnamespace AND relkind = 'v' AND starts_with(relname, 'v_')
                    AND (obj_description(attrelid, 'pg_class') IS NULL OR col_description(attrelid, attnum) IS NULL)""")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIRST")
    void anUpgradedDatabaseEqualsAFreshOne(Release release) throws SQLException {
        OutboxDatabase older = OutboxDatabase.createReleased(release, postgres.access(), "release_" + release);
        older.own(InstallScript.text());
        assertThat(older.query(DEFINITIONS)).containsExactlyInAnyOrderElementsOf(shop.query(DEFINITIONS));
    }

    @Test
    void theRowsAndConsumersOfOutdatedSqlWaitForInstallSql() throws SQLException {
        OutboxDatabase older = OutboxDatabase.createReleased(Release.FOURTH, postgres.access(), "waiting");
        createTopic("waiting", 1);
        older.run("SELECT rowlock.produce('waiting', 'a', '1'), rowlock.schedule('i', now(), 'waiting', 'b', '2')");
        older.own("SELECT rowlock.materialize('waiting', 'waiting')");
        older.attachTo(broker, "waiting");
        OutboxSource source = sourceOf(older.owner());
        try {
            awaitProblem("outbox-failing .*outbox waiting .*run rowlock install-sql.*");
            assertThat(older.query("SELECT topic FROM rowlock.outbox UNION ALL SELECT topic FROM rowlock.scheduled"))
                    .containsExactly("waiting", "waiting");
            assertThatThrownBy(() -> Wait.result(source.consumersOf(Set.of("waiting"))))
                    .hasStackTraceContaining("run rowlock install-sql");
            assertThatThrownBy(() -> Wait.result(source.progress("waiting", List.of())))
                    .hasStackTraceContaining("run rowlock install-sql");

            older.own(InstallScript.text());

            older.await(
                    "SELECT concat(key, '=', value, '@', record_offset) FROM waiting ORDER BY key", "a=1@0", "b=2@1");
            assertThat(Wait.result(source.consumersOf(Set.of("waiting"))).topics())
                    .containsExactly("waiting");
        } finally {
            source.close();
        }
    }

    @Test
    void aDatabaseWithoutTheSqlHasNoConsumers() {
        OutboxSource source = sourceOf(OutboxDatabase.createEmpty(postgres.access(), "bare"));
        try {
            assertThat(Wait.result(source.consumersOf(Set.of("any"))).topics()).isEmpty();
            assertThat(Wait.result(source.progress("bare", List.of()))).isEmpty();
            assertThatThrownBy(() -> Wait.result(source.claim("cluster", 1, 1, Duration.ZERO)))
                    .hasStackTraceContaining("run rowlock install-sql");
        } finally {
            source.close();
        }
    }

    private static OutboxSource sourceOf(PostgresAccess owner) {
        return JdbcOutboxSource.of(new SourceSettings(owner.user(), owner.url(), owner.user(), owner.password(), null));
    }

    @Test
    void rightsThatARestoreHasLostAreReportedAndRepaired() throws SQLException {
        OutboxDatabase restored = OutboxDatabase.createReleased(Release.FIFTH, postgres.access(), "restored");
        restored.own(
                "GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA rowlock TO PUBLIC",
                "REVOKE ALL ON FUNCTION rowlock.take FROM PUBLIC");
        restored.attachTo(broker, "restored");
        awaitProblem("sql-rights In database restored.*: "
                + String.join(", ", shop.query("SELECT unnest(rowlock.access_functions()) ORDER BY 1")) + ".");

        restored.own(InstallScript.text());

        assertThat(restored.query(DEFINITIONS)).containsExactlyInAnyOrderElementsOf(shop.query(DEFINITIONS));
        assertThat(restored.query("SELECT " + ExposedFunctions.NAMES)).containsExactly("");
    }

    @Test
    void aRestrictedRoleUsesOnlyItsGroups() {
        OutboxDatabase team = OutboxDatabase.withApplication(postgres.access(), shop.owner(), "team");
        shop.own("SELECT rowlock.restrict_groups('team', '{own,team-*}')");
        for (String call : List.of(
                "consume('%s', 't', 0, 0)",
                "stored_position('%s', 't', 0)",
                "reset_position('%s', 't', 0, 5)",
                "open_inbox('%s/t', 'u')",
                "open_inbox('%1$s', 't', from_group => '%1$s')")) {
            String select = "SELECT rowlock." + call;
            assertThatThrownBy(() -> team.run(select.formatted("owner")))
                    .hasMessageContaining("may not use group 'owner'");
            team.run(select.formatted("own"), select.formatted("team-a"));
            shop.run(select.formatted("owner"));
        }
        assertThatThrownBy(() -> team.run("SELECT rowlock.open_inbox('theirs', 't')"))
                .hasMessageContaining("may not use group 'theirs'");
        shop.run("SELECT rowlock.schedule('theirs', '9999-01-01', 't', 'k', 'v')");
        assertThatThrownBy(() -> team.run("SELECT rowlock.cancel('theirs')")).hasMessageStartingWith("42501");
        assertThatThrownBy(() -> team.run("SELECT rowlock.restrict_groups('team', NULL)"))
                .hasMessageStartingWith("42501");
    }

    @Test
    void anInboxAndATableOutliveTheLoginThatOpenedThem() throws SQLException {
        for (String login : List.of("monday", "tuesday")) {
            OutboxDatabase.run(
                    postgres.access(),
                    "CREATE ROLE " + login + " LOGIN NOINHERIT PASSWORD 'p' IN ROLE shop_app",
                    "ALTER ROLE " + login + " SET role = shop_app");
        }
        shop.own("CREATE SCHEMA copies", "GRANT ALL ON SCHEMA copies TO shop_app");
        createTopic("rotated", 1);
        String open = "SELECT rowlock.open_inbox('rotated', 'rotated')";
        OutboxDatabase.run(
                new PostgresAccess(shop.owner().url(), "monday", "p"),
                open,
                "SELECT rowlock.materialize('rotated', 'copies.rotated')");
        OutboxDatabase.run(postgres.access(), "DROP ROLE monday");

        send("rotated", 0, 1, "a=1");
        awaitRows("copies.rotated", "a=1");
        awaitInbox("rotated", "records, creator", "1 shop_app");
        try (Connection next = new PostgresAccess(shop.owner().url(), "tuesday", "p").connect()) {
            first(next, open);
            assertThat(take(next, "rotated")).isEqualTo("a1");
        }
    }

    @Test
    void materializeRepairsATableThatHasLostItsGrantsOrItsOwner() {
        shop.own("CREATE SCHEMA moved", "GRANT ALL ON SCHEMA moved TO shop_app");
        createTopic("moved", 1);
        String materialize = "SELECT rowlock.materialize('moved', 'moved.rows')";
        shop.run(materialize, "REVOKE ALL ON moved.rows FROM shop", materialize);
        send("moved", 0, 1, "a=1");
        awaitRows("moved.rows", "a=1");

        PostgresAccess admin = new PostgresAccess(
                shop.owner().url(), postgres.access().user(), postgres.access().password());
        OutboxDatabase.run(admin, "ALTER TABLE moved.rows OWNER TO shop");
        shop.own(materialize);
        send("moved", 0, 1, "a=2");
        awaitRows("moved.rows", "a=2");
    }

    @Test
    void oneCallClearsEveryTableOfACopyButNotOfTheOriginal() throws SQLException {
        OutboxDatabase copy = OutboxDatabase.create(postgres.access(), "staging");
        copy.own(
                "CREATE TABLE before AS SELECT relname, relfilenode FROM pg_class WHERE relnamespace = 'rowlock'::regnamespace AND relkind = 'r'",
                "SELECT rowlock.clear_copy()");
        assertThat(copy.query("SELECT relname FROM before JOIN pg_class USING (relname, relfilenode)"))
                .as("the tables that were not truncated")
                .containsExactlyInAnyOrder("role_group", "role_identity");

        copy.own("SELECT rowlock.outbox_claim('cluster', 1, 1, 0)");
        assertThatThrownBy(() -> copy.own("SELECT rowlock.clear_copy()")).hasMessageContaining("has served");
        try (Connection relay = copy.owner().connect()) {
            relay.setAutoCommit(false);
            first(relay, "SELECT rowlock.outbox_claim('cluster', 1, 2, 1000)");
            CompletableFuture<Void> clearing =
                    CompletableFuture.runAsync(() -> copy.own("SELECT rowlock.clear_copy(true)"));
            Wait.until(
                    "the call waits",
                    () -> clearing.isDone()
                            || !copy.query(
                                            "SELECT pid FROM pg_stat_activity WHERE datname = 'staging' AND wait_event_type = 'Lock'")
                                    .isEmpty());
            relay.commit();
            assertThatThrownBy(clearing::join).hasMessageContaining("may be the original");
        }
    }

    @Test
    void aRejectedRowWithTheIdOfAParkedOneIsParkedToo() {
        createTopic("narrow", 1);
        OutboxDatabase copy = OutboxDatabase.create(postgres.access(), "behind");
        copy.attachTo(broker, "behind");
        String rejected = "SELECT rowlock.produce('narrow', 'k', 'v', partition => 7)";
        copy.run(rejected);
        copy.await("SELECT id FROM rowlock.v_outbox_parked", "1");
        copy.own("ALTER SEQUENCE rowlock.outbox_id RESTART;" + rejected);
        copy.await("SELECT id FROM rowlock.v_outbox_parked", "1", "2");
    }
}
