package io.rowlock.systemtest.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.Link;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.TcpProxy;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A database that {@code rowlock database attach} has attached, with a published table, a parked row that holds back its key, and a group
 * that belongs to a role and is being rewound, with the result of its cancellation.
 */
final class SampleAttachment implements AutoCloseable {
    private static final String NAME = "crm";

    /** The cluster stores the database's URL beside its encrypted password, so its port is fixed, like that of {@link SampleLinks}. */
    private static final int PORT = 9742;

    private static final TopicPartition CUSTOMERS = new TopicPartition("customers", 0);
    private static final TopicPartition INVOICES = new TopicPartition("invoices", 0);
    private static final String LARGE = "x".repeat(2_000);
    private static final String CONSUME = "SELECT rowlock.consume_or_raise('billing', 'customers', 0, 0)";

    private final RowlockProcess node;
    private final OutboxDatabase database;
    private final PostgresAccess otherRole;
    private final TcpProxy address;

    /** Creates the roles and the empty database, in the server that {@code admin} administers. */
    SampleAttachment(RowlockProcess node, PostgresAccess admin) {
        this.node = node;
        PostgresAccess owner = OutboxDatabase.createEmpty(admin, NAME);
        OutboxDatabase.run(
                admin, "CREATE ROLE crm_app LOGIN PASSWORD 'app'", "CREATE ROLE crm_other LOGIN PASSWORD 'app'");
        this.database = new OutboxDatabase(owner, new PostgresAccess(owner.url(), "crm_app", "app"));
        this.otherRole = new PostgresAccess(owner.url(), "crm_other", "app");
        int port = URI.create(admin.url().substring("jdbc:".length())).getPort();
        this.address = new TcpProxy(PORT, () -> port, connection -> new Link());
    }

    /** Needs a running node. */
    void write() throws ExecutionException, InterruptedException {
        List<String> attach =
                new ArrayList<>(List.of("env", "PGPASSWORD=" + database.owner().password()));
        attach.addAll(node.commandLine(
                "database",
                "attach",
                NAME,
                "jdbc:postgresql://127.0.0.1:" + PORT + "/" + NAME,
                "--username=" + NAME,
                "--grant=crm_app",
                "--grant=crm_other",
                "--bootstrap-server=" + node.bootstrap()));
        CommandResult.of(attach, "").expectSuccess();
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            SampleData.createTopic(admin, CUSTOMERS.topic());
            SampleData.createTopic(admin, INVOICES.topic(), Map.of("max.message.bytes", "1000"));
        }
        database.own(
                "CREATE TABLE customer (id integer PRIMARY KEY, secret text)",
                "INSERT INTO customer VALUES (1, 'private')",
                "SELECT rowlock.publish('customer', 'customers', columns => '{id}')");
        SampleData.awaitValues(node.bootstrap(), CUSTOMERS, List.of("{\"id\":1}"));
        database.run(
                "SELECT rowlock.schedule('timeout', '2100-01-01', 'invoices', 'key', 'never')",
                consumeAndCancel("off"),
                "SELECT rowlock.rewind('billing', 'customers')");
        database.run(produce(LARGE), produce("later"));
        database.await("SELECT reason FROM rowlock.v_outbox_parked WHERE length(value) > 1000", "TOO_LARGE");
    }

    /** Needs a running node. A loaded dump is a copy with waiting rows, so it needs {@code rowlock.adopt_copy} first. */
    void assertContinues() throws ExecutionException, InterruptedException, SQLException {
        database.own("INSERT INTO customer VALUES (2, 'private')");
        SampleData.awaitValues(node.bootstrap(), CUSTOMERS, List.of("{\"id\":1}", "{\"id\":2}"));
        assertThat(SampleData.committedValues(node.bootstrap(), INVOICES)).isEmpty();
        try (Admin admin = SampleData.admin(node.bootstrap())) {
            SampleData.set(
                    admin,
                    new ConfigResource(ConfigResource.Type.TOPIC, INVOICES.topic()),
                    "max.message.bytes",
                    "10000");
        }
        SampleData.awaitValues(node.bootstrap(), INVOICES, List.of(LARGE, "later"));
        assertThatThrownBy(() -> OutboxDatabase.run(otherRole, CONSUME))
                .hasMessageContaining("belongs to another role");
        assertThat(database.query("SELECT end_offset FROM rowlock.replay_offsets('billing', 'customers')"))
                .containsExactly("1");
        database.run(consumeAndCancel("on"));
    }

    /** Fails unless the cancellation succeeds. In a replay, that is the stored result of the first time. */
    private static String consumeAndCancel(String replaying) {
        return CONSUME + "; SELECT set_config('rowlock.replaying', '" + replaying
                + "', true); DO $$ BEGIN ASSERT rowlock.cancel('timeout'); END $$";
    }

    private static String produce(String value) {
        return "SELECT rowlock.produce('invoices', 'key', '" + value + "')";
    }

    @Override
    public void close() {
        address.close();
    }
}
