package io.rowlock.sqlapp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.connector.SerializationException;
import io.rowlock.connector.cdi.RowlockConnector;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.sqlapp.Fragile.Amount;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.reactive.messaging.health.HealthReport;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one test leaves behind does not reach the next one. */
@QuarkusTest
@SafetyTier
@SuppressWarnings("NullAway.Init")
class CompanionTest {

    @Inject
    RowlockCompanion companion;

    @Inject
    Fragile fragile;

    @Inject
    DataSource database;

    @Inject
    @Any
    RowlockConnector connector;

    private RowlockCompanion rowlock;

    @BeforeEach
    @AfterEach
    void reset() {
        rowlock = companion.within(Wait.TIMEOUT);
        rowlock.reset();
        fragile.calls.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fragile-plain", "fragile-once", "fragile-inbox", "fragile-queue", "fragile-retried"})
    void aChannelContinuesAfterAFailedRecord(String channel) {
        rowlock.send(channel, "key", new Amount(-1));
        rowlock.send(channel, "key", new Amount(-2));
        assertThat(rowlock.awaitFailure(channel))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("-1 is negative");

        assertThatResetLetsContinue(channel);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fragile-plain", "fragile-once", "fragile-inbox"})
    void aChannelContinuesAfterAnUnreadableRecord(String channel) {
        rowlock.send(channel, "key", "{");
        assertThat(rowlock.awaitFailure(channel)).isInstanceOf(SerializationException.class);

        assertThatResetLetsContinue(channel);
    }

    private void assertThatResetLetsContinue(String channel) {
        reset();
        rowlock.send(channel, "key", new Amount(7));

        if (channel.endsWith("queue")) {
            rowlock.awaitDrained(channel, channel);
        } else {
            rowlock.awaitCaughtUp(channel, channel);
        }
        assertThat(fragile.calls).containsExactly(7);
        assertThat(rowlock.awaitRecords(channel, 1, Amount.class).get(0).value())
                .isEqualTo(new Amount(7));
        assertThat(connector.getLiveness().isOk()).isTrue();
    }

    @Test
    void aWaitReportsTheExceptionThatHasStoppedAChannel() {
        rowlock.send("fragile-plain", new Amount(-3));
        rowlock.send("fragile-plain", new Amount(4));
        Throwable failure = rowlock.awaitFailure("fragile-plain");
        Wait.until("the channel has stopped", () -> !connector.getLiveness().isOk());

        assertThatThrownBy(
                        () -> rowlock.within(Duration.ofMillis(200)).awaitRecords("fragile-results", 1, String.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("Channel fragile-plain has stopped at offset", "-3 is negative")
                .hasCause(failure);
        assertThat(fragile.calls).containsExactly(-3);
    }

    @Test
    void theHealthDataOfAnInboxNamesAFailingRecordUntilItIsGone() throws SQLException {
        rowlock.send("fragile-inbox", "key", new Amount(-5));
        rowlock.awaitFailure("fragile-inbox");

        // Saves the wait for the delays.
        Wait.await("the sixth attempt").untilAsserted(() -> {
            run(
                    "UPDATE rowlock.inbox_record SET due = now() WHERE attempts < 6 AND NOT is_reserved AND last_error LIKE '%-5 is%'");
            assertThat(inboxHealth().getMessage())
                    .contains("fragile-inbox-0 at offset", "failed attempts", "-5 is negative");
        });
        assertThat(inboxHealth().isOk()).isTrue();

        reset();
        Wait.until("the problem has ended", () -> inboxHealth().getMessage() == null);
    }

    private HealthReport.ChannelInfo inboxHealth() {
        return connector.getReadiness().getChannels().stream()
                .filter(each -> each.getChannel().equals("fragile-inbox"))
                .findAny()
                .orElseThrow();
    }

    @Test
    void scheduledRecordsBecomeDueInOrderUnlessAResetHasDeletedThem() throws SQLException {
        run("SELECT rowlock.schedule('old', now() + interval '1 min', 'alarms', 'key', 'old')");
        reset();
        run("SELECT rowlock.schedule('second', now() + interval '2 h', 'alarms', 'key', 'second')");
        run("SELECT rowlock.schedule('first', now() + interval '1 h', 'alarms', 'key', 'first')");
        run("SELECT rowlock.schedule('third', now() + interval '3 days', 'alarms', 'key', 'third')");

        assertThat(rowlock.advanceScheduled(Duration.ofDays(2))).isEqualTo(2);

        assertThat(rowlock.awaitRecords("alarms", 2, String.class))
                .map(record -> record.value())
                .containsExactly("first", "second");
    }

    private void run(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
