package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Rights;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** Scheduled records in one database, from SQL and from an intake that has also delivered one record and parked another. */
final class SampleSchedule {
    private static final String FUTURE = "2100-01-01T00:00:00Z";
    private static final String PAST = "2000-01-01T00:00:00Z";
    private static final String DUE = "rowlock-due";
    private static final String ID = "rowlock-schedule-id";
    private static final String PENDING =
            "SELECT convert_from(value, 'UTF8') FROM rowlock.v_scheduled WHERE due = '" + FUTURE + "' ORDER BY value";

    private final OutboxDatabase database;
    private final TopicPartition output;
    private final TopicPartition intake;

    /** @param source the name of the outbox in the node's settings */
    SampleSchedule(OutboxDatabase database, String source) {
        this.database = database;
        this.output = new TopicPartition(BrokerContents.UNLISTED + "reminders-" + source, 0);
        this.intake = new TopicPartition(output.topic() + ".scheduled", 0);
    }

    void write(String bootstrap, Admin admin) throws ExecutionException, InterruptedException {
        SampleData.createTopic(admin, output.topic());
        SampleData.createTopic(admin, intake.topic());
        String role = database.application().user();
        Rights.grant(
                admin,
                List.of(
                        Rights.allow(role, AclOperation.WRITE, ResourceType.TOPIC, output.topic()),
                        Rights.allow(role, AclOperation.READ, ResourceType.TOPIC, intake.topic())));
        database.run("SELECT rowlock.open_intake('" + output.topic() + "')");
        schedule("sql cancelled", FUTURE);
        schedule("sql kept", FUTURE);
        send(bootstrap, "intake cancelled", Map.of(DUE, FUTURE, ID, "unwanted"));
        send(bootstrap, "intake kept", Map.of(DUE, FUTURE));
        send(bootstrap, "parked", Map.of(DUE, "never"));
        send(bootstrap, "delivered", Map.of(DUE, PAST));
        SampleData.awaitValues(bootstrap, output, List.of("delivered"));
        database.awaitEmpty();
    }

    /** The node must be down. */
    void writeOverdueRecord() {
        schedule("overdue", PAST);
    }

    /** Each pending record is delivered once unless it is cancelled, and the intake continues at its position. */
    void assertDeliveredOrCancelled(String bootstrap) throws ExecutionException, InterruptedException, SQLException {
        SampleData.awaitValues(bootstrap, output, List.of("delivered", "overdue"));
        assertThat(database.query(PENDING))
                .containsExactly("intake cancelled", "intake kept", "sql cancelled", "sql kept");
        database.run("SELECT rowlock.cancel('sql cancelled')");
        send(bootstrap, "", Map.of("rowlock-cancel", "unwanted"));
        send(bootstrap, "new", Map.of(DUE, FUTURE));
        Wait.await("the intake has read both records")
                .until(() -> database.query(PENDING), List.of("intake kept", "new", "sql kept")::equals);

        // A test cannot wait for the due time.
        OutboxDatabase.run(database.owner(), "UPDATE rowlock.scheduled SET due = now()");
        SampleData.awaitValues(bootstrap, output, List.of("delivered", "overdue", "sql kept", "intake kept", "new"));
        assertThat(database.query("SELECT reason FROM rowlock.v_sink_parked WHERE topic = '" + intake.topic() + "'"))
                .containsExactly("INVALID");
    }

    private void schedule(String value, String due) {
        database.run("SELECT rowlock.schedule('%s', '%s', '%s', 'key'::text, '%s'::text, '{\"unit\": \"größe\"}', 0)"
                .formatted(value, due, output.topic(), value));
    }

    private void send(String bootstrap, String value, Map<String, String> headers)
            throws ExecutionException, InterruptedException {
        ProducerRecord<String, String> record = SampleData.record(intake, value);
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(StandardCharsets.UTF_8)));
        try (Producer<String, String> producer = SampleData.producer(bootstrap, Map.of())) {
            producer.send(record).get();
        }
    }
}
