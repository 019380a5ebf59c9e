package io.rowlock.sqlapp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.connector.ConsumerRecord;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.reactive.messaging.health.HealthReport;
import io.smallrye.reactive.messaging.providers.extension.HealthCenter;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.SystemException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Turning on exactly-once or the outbox changes nothing else about a method. */
@QuarkusTest
@SafetyTier
@SuppressWarnings("NullAway.Init")
class SameMethodTest {

    @Inject
    RowlockCompanion companion;

    @Inject
    ObjectMapper json;

    @Inject
    Twins twins;

    @Inject
    Senders senders;

    @Inject
    Event<Senders.Phases> phases;

    @Inject
    DataSource database;

    @Inject
    HealthCenter health;

    /** @param record the result, or {@code dead letter} */
    private record Outcome(String record, List<String> rows, List<String> events) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            work    | ordinary  | of 'acme' signed   | 1
            work    | filtered  | by the interceptor | 1
            work    | recovered | recovered          | 2
            work    | unchecked | dead letter        | 0
            work    | tolerated | dead letter        | 1
            work    | deferred  | dead letter        | 0
            again   | flaky     | of 'acme' signed   | 1
            guarded | flaky     | of ''              | 1
            limited | flaky     | of ''              | 1
            """)
    void aMethodBehavesTheSame(String method, String scenario, String record, int rows) throws Exception {
        execute(
                "ALTER TABLE ticket DROP CONSTRAINT IF EXISTS one_seat, ADD CONSTRAINT one_seat UNIQUE (seat) INITIALLY DEFERRED");

        Outcome once = run(method + "-once", scenario);

        assertThat(once).isEqualTo(run(method + "-plain", scenario));
        assertThat(once.record()).isEqualTo(record);
        assertThat(once.rows()).hasSize(rows);
    }

    /** The flush for the result comes before the observers of the commit, so only the outcome is the same. */
    @Test
    void aFailedFlushMakesADeadLetter() throws IOException {
        assertThat(List.of(run("work-plain", "too long"), run("work-once", "too long")))
                .allSatisfy(outcome -> {
                    assertThat(outcome.record()).isEqualTo("dead letter");
                    assertThat(outcome.rows()).isEmpty();
                    assertThat(outcome.events()).endsWith("failure");
                });
    }

    @ParameterizedTest
    @CsvSource({"again", "guarded", "limited"})
    void theWritesOfAFailedAttemptAreUndone(String method) throws IOException {
        assertThat(run(method + "-once", "written twice").rows()).hasSize(1);
    }

    @Test
    void aDeadlockThatAnInterceptorHidesIsNotTheRecordsFault() throws IOException {
        Outcome outcome = run("work-once", "deadlock");

        assertThat(outcome.record()).isEqualTo("of 'acme' signed");
        assertThat(outcome.rows()).hasSize(1);
    }

    @Test
    void aDirectCallReturnsItsResultAndSendsNothing() throws IOException, SystemException {
        assertThat(twins.workOnce("direct").text).isEqualTo("of 'acme' signed");

        run("work-once", "later");
        assertThat(Twins.events("acks of work-once direct")).isEmpty();
    }

    private Outcome run(String channel, String scenario) throws IOException {
        String origin = channel + " " + scenario;
        companion.send(channel, scenario, scenario);
        ConsumerRecord<?, String> record = companion
                .within(Wait.TIMEOUT)
                .awaitRecord(channel + "-out", String.class, each -> scenario.equals(each.key()));
        List<Ticket> rows = rows(origin);
        String result = "dead letter";
        if (!scenario.equals(record.value())) {
            Ticket sent = json.readValue(record.value(), Ticket.class);
            assertThat(rows).map(SameMethodTest::all).contains(all(sent));
            assertThat(record.headers()).anyMatch(header -> header.name().equals("stamp"));
            Wait.until(
                    "the result is acknowledged",
                    () -> Twins.events("acks of " + origin).equals(List.of(sent.text)));
            // The relay can publish a result before its method has returned.
            String last = channel.matches("(work|again).*") ? "returned " + sent.text : "success";
            Wait.until("the method has returned", () -> Twins.events(origin).contains(last));
            result = sent.text;
        }
        return new Outcome(
                result,
                rows.stream()
                        .map(row -> row.text + " " + row.version + " " + row.updates)
                        .toList(),
                List.copyOf(Twins.events(origin)));
    }

    private static List<Ticket> rows(String origin) {
        return QuarkusTransaction.requiringNew().call(() -> Ticket.<Ticket>list("origin = ?1 ORDER BY id", origin));
    }

    private static String all(Ticket ticket) {
        return List.of(ticket.id, ticket.version, Objects.requireNonNull(ticket.changed), ticket.updates, ticket.text)
                .toString();
    }

    @ParameterizedTest
    @CsvSource({"emitted", "announced"})
    void anEntityThatIsEmittedOrAnnouncedByItsListenerHasTheValuesOfItsRow(String text) {
        long id = QuarkusTransaction.requiringNew().call(() -> Ticket.create(text, "new").id);

        QuarkusTransaction.requiringNew().run(() -> {
            Ticket ticket = Ticket.findById(id);
            ticket.text = text;
            if (text.equals("emitted")) {
                senders.send(ticket);
            }
        });

        Ticket row = rows(text).get(0);
        assertThat(List.of(row.version, row.updates)).containsOnly(1);
        assertThat(all(awaitTicket(text, text))).isEqualTo(all(row));
        assertThat(Twins.events("acks of " + text)).hasSize(1);
    }

    @Test
    void aSendAfterTheCommitIsRejected() {
        QuarkusTransaction.requiringNew().run(() -> phases.fire(new Senders.Phases("phases")));

        assertThat(senders.rejections)
                .singleElement()
                .asString()
                .startsWith("after")
                .contains("REQUIRES_NEW");
        awaitTicket("phases", "before");
        awaitTicket("phases", "new");
    }

    private Ticket awaitTicket(String origin, String text) {
        return Objects.requireNonNull(companion
                .within(Wait.TIMEOUT)
                .awaitRecord(
                        "tickets",
                        Ticket.class,
                        each -> each.value() != null
                                && each.value().origin.equals(origin)
                                && each.value().text.equals(text))
                .value());
    }

    @Test
    void anErrorFailsAnInboxAndCountsAsAnAttempt() {
        companion.send("fatal", "no memory left");

        Wait.until(
                "the channel has failed",
                () -> health.getLiveness().getChannels().stream()
                        .anyMatch(each -> each.getChannel().equals("fatal")
                                && !each.isOk()
                                && each.getMessage().contains("no memory left")));
        assertThat(QuarkusTransaction.requiringNew()
                        .call(() -> Ticket.getEntityManager()
                                .createNativeQuery("SELECT attempts FROM rowlock.inbox_record")
                                .getSingleResult()))
                .isEqualTo(1);
    }

    @Test
    void anOutboxThatNobodyRelaysIsReportedAndStaysHealthy() throws SQLException {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        Metrics.addRegistry(meters);
        try (Connection blocker = database.getConnection();
                Statement statement = blocker.createStatement()) {
            statement.execute("BEGIN; LOCK rowlock.outbox_relay");
            try {
                Wait.until(
                        "the health data says so",
                        () -> String.valueOf(tickets(health.getReadiness()).getMessage())
                                .contains("No node relays the outbox of channel tickets"));
                assertThat(tickets(health.getReadiness()).isOk()).isTrue();
                assertThat(tickets(health.getLiveness()).isOk()).isTrue();
                assertThat(meters.get("rowlock.database.unserved")
                                .tag("channel", "tickets")
                                .gauge()
                                .value())
                        .isPositive();
            } finally {
                statement.execute("ROLLBACK");
            }
        } finally {
            Metrics.removeRegistry(meters);
        }
        Wait.until("the relay is back", () -> tickets(health.getReadiness()).getMessage() == null);
    }

    private static HealthReport.ChannelInfo tickets(HealthReport report) {
        return report.getChannels().stream()
                .filter(each -> each.getChannel().equals("tickets"))
                .findAny()
                .orElseThrow();
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
