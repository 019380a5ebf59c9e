package io.rowlock.sqlapp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.connector.ConsumerRecord;
import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.connector.ScheduledRecords;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.sqlapp.OrderEvents.Break;
import io.rowlock.sqlapp.OrderEvents.Event;
import io.rowlock.sqlapp.OrderEvents.Place;
import io.rowlock.sqlapp.OrderEvents.Reserved;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sealed payloads, and results that stand for several records or none. */
@QuarkusTest
@SafetyTier
@SuppressWarnings("NullAway.Init")
class OrderEventsTest {

    private static final String UNKNOWN = "{\"type\":\"Ship\",\"id\":\"0\"}";

    @Inject
    RowlockCompanion injected;

    @Inject
    OrderEvents methods;

    @Inject
    ScheduledRecords scheduled;

    @Inject
    @Channel("reminders")
    Emitter<String> reminders;

    private RowlockCompanion companion;

    @BeforeEach
    void waitLonger() {
        companion = injected.within(Wait.TIMEOUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listed", "streamed", "streamed-plain"})
    void eachElementIsARecordWithTheIncomingKey(String channel) {
        companion.send(channel, "ada", new Place("1", 2));
        companion.send(channel, "ada", UNKNOWN);
        companion.send(channel, "ada", new Place("2", 0));
        companion.send(channel, "ada", new Break("3"));
        companion.send(channel, "ada", new Place("4", -1));
        companion.send(channel, "ada", new Place("5", 1));
        companion.send(channel, "ada", UNKNOWN);

        List<ConsumerRecord<String, Event>> results = companion.awaitRecords(channel + "-out", 3, Event.class);
        assertThat(results)
                .extracting(ConsumerRecord::value)
                .containsExactly(new Reserved("1", 0), new Reserved("1", 1), new Reserved("5", 0));
        assertThat(results).extracting(ConsumerRecord::key).containsOnly("ada");
        assertThat(companion.awaitRecords("dead-letter-topic-" + channel, 1, String.class))
                .extracting(ConsumerRecord::value)
                .containsExactly("{\"type\":\"Break\",\"id\":\"3\"}");
        companion.awaitCaughtUp(channel, channel);
        assertThat(query("SELECT text FROM entry WHERE channel = '" + channel + "' AND text <> '4' ORDER BY id"))
                .containsExactly("1", "2", "5");
    }

    @Test
    void aDirectCallReceivesTheStream() {
        List<Event> events =
                methods.streamed(new Place("4", 1)).collect().asList().await().atMost(Wait.TIMEOUT);

        assertThat(events).containsExactly(new Reserved("4", 0));
    }

    @Test
    void anInboxSkipsUnknownTypesAndWritesNothingForAnEmptyOptional() {
        companion.send("optional", "ada", UNKNOWN);
        companion.send("optional", "ada", new Place("1", 0));
        companion.send("optional", "ada", new Place("2", 1));

        ConsumerRecord<String, Event> result =
                companion.awaitRecords("optional-out", 1, Event.class).get(0);
        assertThat(result.key()).isEqualTo("own");
        assertThat(result.value()).isEqualTo(new Reserved("2", 0));
        assertThat(query("SELECT text FROM entry WHERE channel = 'optional' ORDER BY id"))
                .containsExactly("1", "2");
    }

    @Test
    void aBatchThatRetriesItsFailuresSkipsUnknownTypesAndSchedulesAnElement() {
        companion.send("deferred", "ada", UNKNOWN);
        companion.send("deferred", "ada", new Place("1", 0));
        companion.send("deferred", "ada", UNKNOWN);

        assertThat(companion.awaitRecords("deferred-out", 1, Event.class))
                .extracting(ConsumerRecord::value)
                .containsExactly(new Reserved("1", 0));
        companion.awaitCaughtUp("deferred", "deferred");
        assertThat(query("SELECT convert_from(value, 'UTF8') FROM rowlock.scheduled WHERE id = 'expire-1'"))
                .containsExactly("{\"type\":\"Expired\",\"id\":\"1\"}");
    }

    @Test
    void aCancellationJoinsTheTransaction() {
        query("SELECT rowlock.schedule('cancel-me', now() + interval '1 hour', 'deferred-out', 'ada', 'late') IS NULL");

        assertThatThrownBy(() -> scheduled.cancel("deferred-out", "cancel-me"))
                .hasMessageContaining("not in a JTA transaction");
        QuarkusTransaction.begin();
        assertThat(scheduled.cancel("deferred-out", "cancel-me")).isTrue();
        QuarkusTransaction.rollback();

        assertThat(QuarkusTransaction.requiringNew().call(() -> scheduled.cancel("deferred-out", "cancel-me")))
                .isTrue();
        assertThat(QuarkusTransaction.requiringNew().call(() -> scheduled.cancel("deferred-out", "cancel-me")))
                .isFalse();
    }

    @Test
    void aCancellationInTheSchedulingTopicRemovesItsRecord() {
        query("SELECT rowlock.open_intake('reminders') IS NULL");
        String pending = "SELECT id FROM rowlock.scheduled WHERE id = 'reminders.scheduled/call'";
        reminders.send(Message.of("call Ada")
                .addMetadata(
                        ScheduledDelivery.at(Instant.now().plusSeconds(3_600)).withId("call")));
        Wait.until("the record is scheduled", () -> !query(pending).isEmpty());

        scheduled
                .sendCancellation("reminders", null, "call")
                .toCompletableFuture()
                .join();

        Wait.until("the record is cancelled", () -> query(pending).isEmpty());
    }

    private static List<String> query(String sql) {
        List<?> rows = QuarkusTransaction.requiringNew()
                .call(() -> Entry.getEntityManager().createNativeQuery(sql).getResultList());
        return rows.stream().map(String::valueOf).toList();
    }
}
