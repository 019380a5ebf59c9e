package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Rights;
import io.rowlock.testkit.wait.Wait;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** A topic that is materialized in an application's database in both modes. Each table has parked a record. */
final class SampleTables {
    private static final String TOPIC = "customers";

    private final OutboxDatabase database;

    SampleTables(OutboxDatabase database) {
        this.database = database;
    }

    void write(String bootstrap, Admin admin) throws ExecutionException, InterruptedException {
        SampleData.createTopic(admin, TOPIC);
        Rights.grant(
                admin, List.of(Rights.allow(database.owner().user(), AclOperation.READ, ResourceType.TOPIC, TOPIC)));
        OutboxDatabase.run(
                database.owner(),
                "SELECT rowlock.materialize('" + TOPIC + "', 'customer')",
                "SELECT rowlock.materialize('" + TOPIC + "', 'customer_history', 'all')");
        send(bootstrap, "ada", "1");
        send(bootstrap, "ada", "not JSON");
        send(bootstrap, "bob", "2");
        send(bootstrap, "eve", "3");
        awaitRows("customer", "ada=1", "bob=2", "eve=3");
        awaitRows("customer_history", "ada=1", "bob=2", "eve=3");
    }

    /** Both tables take an update and a tombstone. A table that started over would park its record again. */
    void assertTablesContinue(String bootstrap) throws ExecutionException, InterruptedException, SQLException {
        send(bootstrap, "ada", "4");
        send(bootstrap, "bob", null);
        awaitRows("customer", "eve=3", "ada=4");
        awaitRows("customer_history", "ada=1", "bob=2", "eve=3", "ada=4", "bob=");
        assertThat(database.query("SELECT reason FROM rowlock.v_sink_parked WHERE topic = '" + TOPIC + "'"))
                .containsExactly("REJECTED", "REJECTED");
    }

    /** Checks the tables again, after {@link #assertTablesContinue}. */
    void assertStillWork(String bootstrap) throws ExecutionException, InterruptedException {
        send(bootstrap, "eve", "5");
        awaitRows("customer", "ada=4", "eve=5");
        awaitRows("customer_history", "ada=1", "bob=2", "eve=3", "ada=4", "bob=", "eve=5");
    }

    private void awaitRows(String table, String... rows) {
        String query = "SELECT concat(key, '=', value) FROM " + table + " ORDER BY record_offset";
        Wait.await(table + " has " + List.of(rows)).until(() -> database.query(query), List.of(rows)::equals);
    }

    private static void send(String bootstrap, String key, @Nullable String value)
            throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = SampleData.producer(bootstrap, Map.of())) {
            producer.send(new ProducerRecord<>(TOPIC, 0, SampleData.time(0), key, value))
                    .get();
        }
    }
}
