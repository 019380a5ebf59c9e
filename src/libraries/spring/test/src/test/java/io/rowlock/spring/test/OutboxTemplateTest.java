package io.rowlock.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.spring.OutboxTemplate;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest
@EmbeddedRowlock
@SafetyTier
class OutboxTemplateTest {
    private final EmbeddedBroker broker;
    private final OutboxTemplate<String, String> outbox;
    private final TransactionTemplate transactions;

    @Autowired
    OutboxTemplateTest(EmbeddedBroker broker, OutboxTemplate<String, String> outbox, TransactionTemplate transactions) {
        this.broker = broker;
        this.outbox = outbox;
        this.transactions = transactions;
    }

    @Test
    void onlyCommittedRecordsArriveAndKeepTheirHeaders() {
        ProducerRecord<String, String> tombstone = new ProducerRecord<>("events", 0, "Zoë", null);
        tombstone
                .headers()
                .add("a \"b\" \\ \n é 😀", new byte[] {0, -1})
                .add("twice", null)
                .add("twice", new byte[0]);

        transactions.executeWithoutResult(status -> {
            outbox.send("events", "rolled back");
            status.setRollbackOnly();
        });
        transactions.executeWithoutResult(status -> {
            outbox.send(tombstone);
            outbox.send("events", "last");
        });

        List<ConsumerRecord<String, String>> records = TestApplication.readUntil(broker, "events", "last"::equals);
        assertThat(records).extracting(ConsumerRecord::key).containsExactly("Zoë", null);
        assertThat(records).extracting(ConsumerRecord::value).containsExactly(null, "last");
        assertThat(records.get(0).headers().toArray())
                .isEqualTo(tombstone.headers().toArray());
    }

    @Test
    void aCommitWakesTheRelay(@Autowired DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("LISTEN rowlock_outbox");
            Wait.until("the template wakes the relay", () -> {
                transactions.executeWithoutResult(status -> outbox.send("wake-ups", "record"));
                return connection.unwrap(PGConnection.class).getNotifications(1_000).length > 0;
            });
            statement.execute("UNLISTEN rowlock_outbox");
        }
    }

    @Test
    void scheduledRecordArrivesWhenDueUnlessItsCancelCommits() {
        Instant due = Instant.now().plusSeconds(1);
        Instant tomorrow = due.plusSeconds(86_400);
        transactions.executeWithoutResult(status -> outbox.schedule("moved", tomorrow, "reminders", "key", "tomorrow"));
        transactions.executeWithoutResult(status -> {
            assertThat(outbox.cancel("moved")).isTrue();
            status.setRollbackOnly();
        });
        assertThatThrownBy(() -> transactions.executeWithoutResult(
                        status -> outbox.schedule("moved", due, "reminders", "key", "duplicate")))
                .isInstanceOf(DuplicateKeyException.class);

        transactions.executeWithoutResult(status -> {
            outbox.schedule("cancelled", due, "reminders", "key", "cancelled");
            assertThat(outbox.cancel("cancelled")).isTrue();
            assertThat(outbox.cancel("moved")).isTrue();
            outbox.schedule("moved", due, new ProducerRecord<>("reminders", 0, "key", "today"));
        });

        assertThat(TestApplication.readUntil(broker, "reminders", "today"::equals))
                .singleElement()
                .satisfies(record -> {
                    assertThat(record.key()).isEqualTo("key");
                    assertThat(record.timestamp()).isGreaterThanOrEqualTo(due.toEpochMilli());
                });
        transactions.executeWithoutResult(
                status -> assertThat(outbox.cancel("moved")).isFalse());
    }

    @Test
    void sentAndScheduledRecordsContinueTheListenersTrace(@Autowired KafkaTemplate<String, String> kafka) {
        ProducerRecord<String, String> input = new ProducerRecord<>("traced", "input");
        input.headers().add(HeaderTracer.HEADER, "trace-1".getBytes(StandardCharsets.UTF_8));
        kafka.send(input).join();

        assertThat(TestApplication.readUntil(broker, "traces", "scheduled"::equals))
                .hasSize(2)
                .allSatisfy(record -> assertThat(record.headers().toArray())
                        .isEqualTo(input.headers().toArray()));
    }

    @Test
    void rejectsSchedulingAndCancellingOutsideATransaction() {
        assertThatThrownBy(() -> outbox.schedule("id", Instant.now(), "events", "key", "value"))
                .isInstanceOf(IllegalTransactionStateException.class);
        assertThatThrownBy(() -> outbox.cancel("id")).isInstanceOf(IllegalTransactionStateException.class);
    }

    @Test
    void rejectsARecordOutsideATransaction() {
        assertThatThrownBy(() -> outbox.send("events", "value"))
                .isInstanceOf(IllegalTransactionStateException.class)
                .hasMessageContaining("@Transactional");
    }

    @Test
    void rejectsATimestampAndAnOversizedRecord() {
        assertThatThrownBy(() -> send(new ProducerRecord<>("events", 0, 1L, "key", "value")))
                .hasMessageContaining("sets a timestamp");
        assertThatThrownBy(() -> send(new ProducerRecord<>("events", "x".repeat(2 << 20))))
                .isInstanceOf(DataAccessException.class)
                .rootCause()
                .hasMessageContaining("bytes");
    }

    private void send(ProducerRecord<String, String> record) {
        transactions.executeWithoutResult(status -> outbox.send(record));
    }
}
