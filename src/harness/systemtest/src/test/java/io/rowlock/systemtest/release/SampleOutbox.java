package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.Rights;
import io.rowlock.systemtest.process.PostgresAccess;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** A position and an outbox in one database. The outbox has a row in each state that a crash can leave. */
final class SampleOutbox {
    private static final String OWNER = "shop";
    private static final String ROLE = "shop_app";
    private static final long POSITION = 5;

    private final OutboxDatabase database;
    private final String name;
    private final TopicPartition output;

    /** @param source the name of the outbox in the node's settings */
    SampleOutbox(OutboxDatabase database, String source) {
        this.database = database;
        this.name = BrokerContents.UNLISTED + "sql-" + source;
        this.output = new TopicPartition(name, 0);
    }

    /** Creates the application's role and its empty database, which a dump does not contain. */
    static void createRolesAndDatabase(PostgresAccess cluster) {
        OutboxDatabase.createEmpty(cluster, OWNER);
        OutboxDatabase.run(cluster, "CREATE ROLE " + ROLE + " LOGIN PASSWORD 'app'");
    }

    static OutboxDatabase clusterDatabase(PostgresAccess cluster) {
        return new OutboxDatabase(cluster, new PostgresAccess(cluster.url(), ROLE, "app"));
    }

    static OutboxDatabase applicationDatabase(PostgresAccess cluster) {
        String url = cluster.url().replaceFirst("[^/]*$", OWNER);
        return new OutboxDatabase(
                new PostgresAccess(url, OWNER, OWNER + "-secret"), new PostgresAccess(url, ROLE, "app"));
    }

    /** Stores the position, and writes a row that is relayed and one that is parked. */
    void write(String bootstrap, Admin admin) throws ExecutionException, InterruptedException, SQLException {
        SampleData.createTopic(admin, name);
        Rights.grant(
                admin,
                List.of(
                        Rights.allow(ROLE, AclOperation.WRITE, ResourceType.TOPIC, name),
                        Rights.allow(ROLE, AclOperation.READ, ResourceType.TOPIC, "orders"),
                        Rights.allow(ROLE, AclOperation.READ, ResourceType.GROUP, name)));
        grantAccess();
        assertThat(consume(POSITION - 1)).isTrue();
        produce("relayed", 0);
        produce("parked", 1);
        SampleData.awaitValues(bootstrap, output, List.of("relayed"));
        database.awaitEmpty();
    }

    void grantAccess() {
        OutboxDatabase.run(database.owner(), "SELECT rowlock.grant_access('" + ROLE + "')");
    }

    /** Leaves a row in the outbox whose record is already in the topic. A trigger stops the relay from deleting the row. */
    void writeUnconfirmedRow(String bootstrap) {
        OutboxDatabase.run(
                database.owner(),
                "CREATE FUNCTION public.keep_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''kept''; END'",
                "CREATE TRIGGER keep_row BEFORE DELETE ON rowlock.outbox FOR EACH ROW EXECUTE FUNCTION public.keep_row()");
        produce("unconfirmed", 0);
        SampleData.awaitValues(bootstrap, output, List.of("relayed", "unconfirmed"));
    }

    /** Removes the trigger, and adds a row that no relay has seen. The node must be down. */
    void writePendingRow() throws SQLException {
        OutboxDatabase.run(database.owner(), "DROP FUNCTION public.keep_row CASCADE");
        produce("pending", 0);
        assertThat(database.query("SELECT records FROM rowlock.v_outbox_backlog"))
                .containsExactly("2");
    }

    /** Each row reaches the topic once, the parked one once its partition exists, and so does a new row. */
    void assertRelayedOnce(String bootstrap) throws ExecutionException, InterruptedException, SQLException {
        produce("new", 0);
        database.awaitEmpty();
        assertThat(SampleData.committedValues(bootstrap, output))
                .containsExactly("relayed", "unconfirmed", "pending", "new");
        // A negative size shows that the relay has checked a row of an earlier release, and will retry it.
        database.await("SELECT reason FROM rowlock.outbox_parked WHERE size < 0", "UNKNOWN_PARTITION");

        try (Admin admin = SampleData.admin(bootstrap)) {
            admin.createPartitions(Map.of(name, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
        }
        database.await("SELECT id FROM rowlock.v_outbox_parked");
        database.awaitEmpty();
        assertThat(SampleData.committedValues(bootstrap, new TopicPartition(name, 1)))
                .containsExactly("parked");
    }

    /** The position rejects the last processed record, and admits the next one. */
    void assertPositionAdvances() throws SQLException {
        assertThat(consume(POSITION - 1)).isFalse();
        assertThat(consume(POSITION)).isTrue();
    }

    /** Checks the database again, after {@link #assertRelayedOnce} and {@link #assertPositionAdvances}. */
    void assertStillWorks(String bootstrap) throws SQLException {
        assertThat(consume(POSITION)).isFalse();
        produce("newer", 0);
        SampleData.awaitValues(bootstrap, output, List.of("relayed", "unconfirmed", "pending", "new", "newer"));
    }

    private void produce(String value, int partition) {
        database.run("SELECT rowlock.produce('%s', 'key'::text, '%s'::text, '{\"unit\": \"größe\"}', %d)"
                .formatted(name, value, partition));
    }

    private boolean consume(long offset) throws SQLException {
        OutboxDatabase asApplication = new OutboxDatabase(database.application(), database.application());
        return asApplication
                .query("SELECT rowlock.consume('%s', 'orders', 0, %d)".formatted(name, offset))
                .equals(List.of("t"));
    }
}
