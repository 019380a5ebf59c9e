package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.RowlockClient;
import io.rowlock.client.admin.BrokerAddress;
import io.rowlock.protocol.message.DescribeProblemsRequest;
import io.rowlock.protocol.message.DescribeProblemsResponse;
import io.rowlock.testkit.wait.Wait;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Inboxes in an attached database. Each has the name of its topic. */
abstract class InboxFixture extends TableFixture {

    void open(String name, String settings, String... records) {
        createTopic(name, 1);
        shop.run("SELECT rowlock.open_inbox('%1$s', '%1$s'%2$s)".formatted(name, settings));
        send(name, 0, 1, records);
        awaitInbox(name, "records", Integer.toString(records.length));
    }

    void awaitInbox(String name, String columns, String expected) {
        shop.await(
                "SELECT concat_ws(' ', " + columns + ") FROM rowlock.v_inboxes WHERE name = '" + name + "'", expected);
    }

    /** Selects from the first record of each key. */
    List<String> keys(String name, String columns) throws SQLException {
        return shop.query("SELECT concat_ws(' ', " + columns + ") FROM rowlock.v_inbox_keys WHERE inbox = '" + name
                + "' ORDER BY id");
    }

    Connection worker() throws SQLException {
        Connection connection = shop.application().connect();
        connection.setAutoCommit(false);
        return connection;
    }

    static String take(Connection worker, String name) throws SQLException {
        return first(worker, "SELECT encode(key || value, 'escape') FROM rowlock.take('" + name + "')");
    }

    static String first(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? row.getString(1) : "none";
        }
    }

    void awaitTaken(String name, String expected) {
        assertThat(Wait.await("a record is due")
                        .until(
                                () -> shop.query(
                                        "SELECT encode(key || value, 'escape') FROM rowlock.take('" + name + "')"),
                                rows -> !rows.isEmpty()))
                .containsExactly(expected);
    }

    /** Returns all problems, once one matches. */
    List<String> awaitProblem(String pattern) {
        Vertx vertx = Vertx.vertx();
        RowlockClient client = RowlockClient.create(vertx, ClientConfig.of(broker.bootstrapServers()));
        try {
            Uni<DescribeProblemsResponse> doctor = client.admin()
                    .send(
                            new BrokerAddress("127.0.0.1", broker.port()),
                            new DescribeProblemsRequest(),
                            DescribeProblemsResponse.class);
            return Wait.await(pattern)
                    .until(
                            () -> doctor.await().atMost(Wait.TIMEOUT).problems().stream()
                                    .map(each -> each.kind() + " " + each.message())
                                    .toList(),
                            lines -> lines.stream().anyMatch(line -> line.matches(pattern)));
        } finally {
            client.close().await().atMost(Wait.TIMEOUT);
            Wait.result(vertx.close().toCompletionStage());
        }
    }
}
