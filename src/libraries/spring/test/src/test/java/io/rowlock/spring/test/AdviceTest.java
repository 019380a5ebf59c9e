package io.rowlock.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.spring.test.AdvisedApplication.Tenants;
import io.rowlock.sql.InstallScript;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Compares what Spring does around a transactional listener without exactly-once, with it, and with an inbox. */
@SpringBootTest
@EmbeddedRowlock
@SafetyTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdviceTest {
    private static final List<String> GROUPS = List.of("without", "once", "inboxed");
    private static final String VALUES = "attributes,schema,database,retried,fails,swallowed,forgiven,skipped,filtered,"
            + "invalid,kept,too long,sends late,checked,rollback-only,disconnects,last";
    private static final String START = "interceptor, aspect outside";
    private static final String CALL = "aspect inside, method";
    private static final String COMMIT = "before commit, after commit";

    private final EmbeddedBroker broker;
    private final KafkaTemplate<String, String> kafka;
    private final Applications applications;
    private final Map<String, JdbcTemplate> tenants = new HashMap<>();
    private final Map<String, List<String>> deadLetters = new HashMap<>();
    private final Tenants routing;

    @Autowired
    AdviceTest(EmbeddedBroker broker, JdbcConnectionDetails database, KafkaTemplate<String, String> kafka)
            throws SQLException {
        this.broker = broker;
        this.kafka = kafka;
        this.applications = new Applications(broker, database);
        String standard = applications.url();
        String schema = standard.replace("=public", "=acme");
        String own = applications.createDatabase("globex");
        Map.of("default", standard, "schema", schema, "database", own)
                .forEach((name, url) -> tenants.put(name, new JdbcTemplate(applications.pool(url, true))));
        tenant("default").execute("CREATE SCHEMA acme");
        tenants.values().forEach(jdbc -> jdbc.execute("CREATE TABLE note (id uuid, text varchar(40))"));
        try (Connection connection = applications.pool(own, true).getConnection()) {
            InstallScript.install(connection);
        }
        this.routing = new Tenants(
                applications.pool(standard, false),
                Map.of("schema", applications.pool(schema, false), "database", applications.pool(own, false)));
    }

    private JdbcTemplate tenant(String name) {
        return Objects.requireNonNull(tenants.get(name));
    }

    @BeforeAll
    void deliverAllValues() {
        for (String group : GROUPS) {
            for (String value : VALUES.split(",", -1)) {
                // An inbox cannot share a transaction with another database.
                if (!(group.equals("inboxed") && value.equals("database"))) {
                    kafka.send(group, "key", value).join();
                }
            }
        }
        applications
                .runner()
                .withBean(DataSource.class, () -> routing)
                .withUserConfiguration(AdvisedApplication.class)
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    for (String group : GROUPS) {
                        deadLetters.put(
                                group,
                                TestApplication.readUntil(broker, group + "-dlt", "last"::equals).stream()
                                        .map(ConsumerRecord::value)
                                        .toList());
                    }
                });
    }

    @AfterAll
    void closePools() {
        applications.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            attributes | default | START, CALL, repeatable read, timeout true, new true, Listener.handle, COMMIT
            schema     | schema  | START, CALL, COMMIT
            retried    | default | START, CALL, after rollback, caught ArithmeticException, aspect outside, CALL, COMMIT
            fails      | dead    | START, CALL, after rollback, caught IllegalArgumentException
            swallowed  | ''      | START, CALL, after rollback, caught IllegalArgumentException
            forgiven   | ''      | START, CALL, after rollback, caught IllegalArgumentException
            skipped    | ''      | START
            filtered   | ''      | interceptor
            invalid    | dead    | interceptor
            too long   | dead    | START, CALL, before commit, after rollback, caught DataIntegrityViolationException
            """)
    void isTheSameWithAndWithoutExactlyOnce(String value, String results, String trace) {
        for (String group : GROUPS) {
            assertDelivery(group, value, results, trace);
        }
    }

    /** An inbox has deleted the record with the commit, so it cannot make it a dead letter. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kept       | START, CALL, COMMIT, caught UnsupportedOperationException
            sends late | START, CALL, COMMIT, caught IllegalTransactionStateException
            """)
    void anExceptionAfterTheCommitKeepsTheWork(String value, String trace) {
        assertDelivery("without", value, "default dead", trace);
        assertDelivery("once", value, "default dead", trace);
        assertDelivery("inboxed", value, "default", trace);
    }

    @Test
    void aCheckedExceptionRollsBackAndRollbackOnlyIsAFailure() {
        assertDelivery("without", "checked", "default dead", "START, CALL, COMMIT");
        assertDelivery("without", "rollback-only", "", "START, CALL, after rollback");
        for (String group : List.of("once", "inboxed")) {
            assertDelivery(group, "checked", "dead", "START, CALL, after rollback");
            assertDelivery(group, "rollback-only", "dead", "START, CALL, after rollback");
        }
    }

    @Test
    void anAspectCannotSwallowARecordWhileTheDatabaseIsDown() {
        assertThat(GROUPS).map(group -> results(group, "disconnects")).containsExactly("", "default", "default");
    }

    @Test
    void anAspectSelectsATenantsOwnDatabase() {
        assertDelivery("without", "database", "database", "START, CALL, COMMIT");
        assertDelivery("once", "database", "database", "START, CALL, COMMIT");
    }

    static class LateTenant {
        private final JdbcTemplate jdbc;

        LateTenant(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @KafkaListener(id = "lazy", topics = "lazy", batch = "true")
        @Transactional(noRollbackFor = UnsupportedOperationException.class)
        public void on(List<String> values) {
            AdvisedApplication.TENANT.set("database");
            try {
                for (String value : values) {
                    jdbc.update("INSERT INTO note (text) VALUES (?)", "lazy " + value);
                    if (value.equals("kept")) {
                        throw new UnsupportedOperationException();
                    }
                }
            } finally {
                AdvisedApplication.TENANT.remove();
            }
        }
    }

    /** The tenant's position is that of a crash between its commit and that of the default database. The exception must not pass the last record. */
    @Test
    void aMethodSelectsTheTenantOfALazyConnectionAndRepeatsNothingAfterACrash() {
        List<String> values = List.of("a", "b", "c", "kept", "e");
        values.forEach(value -> kafka.send("lazy", value).join());
        tenant("database").execute("""
                CREATE UNIQUE INDEX ON note (text);
                INSERT INTO note (text) VALUES ('lazy c');
                SELECT rowlock.consume('lazy', 'lazy', 0, 2)""");

        applications
                .runner()
                .withBean(DataSource.class, () -> new LazyConnectionDataSourceProxy(routing))
                .withBean(LateTenant.class)
                .run(context -> Wait.await("the position in the default database")
                        .untilAsserted(() -> assertThat(tenant("default")
                                        .queryForList(
                                                "SELECT next_offset FROM rowlock.v_positions WHERE group_id = 'lazy'",
                                                Long.class))
                                .containsExactly(5L)));

        assertThat(values)
                .map(value -> results("lazy", value))
                .containsExactly("", "", "database", "database", "database");
    }

    private void assertDelivery(String group, String value, String results, String trace) {
        assertThat(String.join(", ", AdvisedApplication.TRACES.get(group + " " + value)))
                .as("the trace in group %s", group)
                .isEqualTo(trace.replace("START", START).replace("CALL", CALL).replace("COMMIT", COMMIT));
        assertThat(results(group, value)).as("the results in group %s", group).isEqualTo(results);
    }

    /** Returns the tenant of each row, and the word dead for each dead letter. */
    private String results(String group, String value) {
        List<String> results = new ArrayList<>();
        tenants.forEach((name, jdbc) -> results.addAll(
                jdbc.queryForList("SELECT ? FROM note WHERE text = ?", String.class, name, group + " " + value)));
        deadLetters.getOrDefault(group, List.of()).stream()
                .filter(value::equals)
                .forEach(each -> results.add("dead"));
        return String.join(" ", results);
    }
}
