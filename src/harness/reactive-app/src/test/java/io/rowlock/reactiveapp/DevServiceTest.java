package io.rowlock.reactiveapp;

import static io.quarkus.vertx.VertxContextSupport.subscribeAndAwait;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.hibernate.reactive.panache.Panache;
import io.quarkus.hibernate.reactive.panache.common.WithTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.rowlock.connector.ConsumerRecord;
import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.connector.ScheduledRecords;
import io.rowlock.connector.sql.ReactiveDatabase;
import io.rowlock.quarkus.test.RowlockCompanion;
import io.rowlock.reactiveapp.Handlers.Note;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.MutinyEmitter;
import io.smallrye.reactive.messaging.annotations.Blocking;
import io.smallrye.reactive.messaging.providers.extension.HealthCenter;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.hibernate.reactive.mutiny.Mutiny;
import org.junit.jupiter.api.Test;

/** Tests the Dev Service's database and relay with a reactive datasource that has its own credentials. */
@QuarkusTest
@SafetyTier
@SuppressWarnings("NullAway.Init")
class DevServiceTest {

    @Inject
    RowlockCompanion companion;

    @Inject
    Mutiny.SessionFactory sessions;

    @Inject
    @Channel("notes")
    MutinyEmitter<Note> notes;

    @Inject
    ReactiveDatabase database;

    @Inject
    HealthCenter health;

    @Inject
    Pool pool;

    @Inject
    ScheduledRecords scheduled;

    @Inject
    Counter.Increments increments;

    @Test
    void theResultOfAnExactlyOnceMethodReachesItsTopic() throws Throwable {
        companion.send("orders", "exception");
        companion.send("orders", "b");

        assertThat(companion.awaitRecords("receipts", 2, String.class))
                .extracting(ConsumerRecord::value)
                .containsExactly("exception", "b");
        assertThat(subscribeAndAwait(() -> Panache.withSession(() -> Entry.count("channel", "orders"))))
                .isEqualTo(2);
    }

    @Test
    void aReturnedEntityHasTheValuesOfItsRowAndADirectCallSendsNothing() throws Throwable {
        run("INSERT INTO counter (name, version, total, updates) VALUES ('a', 0, 0, 0)");

        assertThat(subscribeAndAwait(() -> increments.increment("a")).total).isEqualTo(1);
        companion.send("increments", "a");

        Counter sent = Objects.requireNonNull(companion
                .within(Wait.TIMEOUT)
                .awaitRecords("counters", 1, Counter.class)
                .get(0)
                .value());
        assertThat(new int[] {sent.total, sent.version, sent.updates}).containsOnly(2);
    }

    @Test
    void eachElementOfAResultIsARecord() {
        Stream.of(2, 0, 1).forEach(from -> companion.send("countdowns", "ada", from));

        assertThat(companion.within(Wait.TIMEOUT).awaitRecords("steps", 3, Integer.class))
                .extracting(record -> record.key() + ": " + record.value())
                .containsExactly("from 2: 2", "from 2: 1", "from 1: 1");
    }

    @Test
    void anEmitterWritesOnlyInATransactionThatCommits() throws Throwable {
        assertThatThrownBy(() -> subscribeAndAwait(() -> Panache.withSession(() -> send("outside"))))
                .hasMessageContaining("not in a transaction");
        subscribeAndAwait(() -> sessions.withTransaction(
                (session, transaction) -> send("undone").invoke(transaction::markForRollback)));
        subscribeAndAwait(() -> Panache.withTransaction(() -> send("managed")));
        subscribeAndAwait(() -> sessions.withStatelessTransaction(session -> send("stateless")));
        subscribeAndAwait(() -> Panache.withTransaction(() ->
                notes.sendMessage(Message.of(new Note("scheduled")).addMetadata(ScheduledDelivery.at(Instant.now())))));

        assertThat(companion.awaitRecords("notes", 3, Note.class))
                .extracting(record -> Objects.requireNonNull(record.value()).text())
                .containsExactly("managed", "stateless", "scheduled");
    }

    @Test
    void aCancellationJoinsTheTransaction() throws Throwable {
        subscribeAndAwait(() -> Panache.withTransaction(() -> notes.sendMessage(Message.of(new Note("never"))
                .addMetadata(
                        ScheduledDelivery.at(Instant.now().plusSeconds(3_600)).withId("note")))));
        Supplier<Uni<Boolean>> cancel = () -> scheduled.cancelReactive("notes", "note");

        assertThatThrownBy(() -> subscribeAndAwait(cancel)).hasMessageContaining("not in a transaction");
        Boolean undone = subscribeAndAwait(() ->
                sessions.withTransaction((session, transaction) -> cancel.get().invoke(transaction::markForRollback)));
        assertThat(undone).isTrue();
        assertThat(subscribeAndAwait(() -> Panache.withTransaction(cancel))).isTrue();
        assertThat(subscribeAndAwait(() -> Panache.withTransaction(cancel))).isFalse();
    }

    @Test
    void anInboxIsNotReadyWhileItsTakesFailAndRetriesEachFailedRecord() {
        run("CREATE FUNCTION reject() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'No take now'; END $$");
        run("CREATE TRIGGER outage BEFORE DELETE ON rowlock.inbox_record EXECUTE FUNCTION reject()");
        String[] values = {"exception", "rollback", "recovered", "b"};
        Stream.of(values).forEach(value -> companion.send("keyed", value));
        Wait.await("the channel is not ready")
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    run("UPDATE rowlock.inbox_record SET due = now()");
                    return health.getReadiness().getChannels().stream()
                            .anyMatch(each -> !each.isOk() && each.getMessage().contains("No take now"));
                });
        run("DROP FUNCTION reject CASCADE");

        assertThat(companion.awaitRecords("handled", values.length, String.class))
                .extracting(ConsumerRecord::value)
                .containsExactlyInAnyOrder(values);
    }

    private void run(String sql) {
        pool.query(sql).execute().await().atMost(Wait.TIMEOUT);
    }

    private Uni<Void> send(String text) {
        return notes.send(new Note(text));
    }

    interface OutsideTheTransaction {
        @WithTransaction("other")
        Uni<Void> otherUnit();

        @WithTransaction(stateless = true)
        Uni<Void> stateless();

        @Blocking
        Uni<Void> blocking();
    }

    @Test
    void aMethodThatWouldLeaveTheTransactionIsRejected() {
        assertThat(OutsideTheTransaction.class.getMethods())
                .hasSize(3)
                .allSatisfy(method -> assertThat(database.obstacle(method)).contains("Remove @"));
    }
}
