package io.rowlock.http.api;

import static io.rowlock.http.api.ApiClient.each;
import static io.rowlock.http.api.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rowlock.http.HttpFixture;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.SourceSettings;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the tables of an outbox that no node relays. */
@LongTier
class OutboxApiTest {

    @Test
    void rowsAreShownByTheRightsOnTheirTopics(@TempDir Path database, @TempDir Path data) throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.launch(database);
                HttpFixture fixture = new HttpFixture(data, 1)) {
            postgres.awaitReady(Wait.TIMEOUT);
            SourceSettings source =
                    new SourceSettings("shop", postgres.jdbcUrl(), postgres.username(), postgres.password(), null);
            try (Connection connection = source.connect();
                    Statement statement = connection.createStatement()) {
                InstallScript.install(connection);
                statement.execute("""
                        SELECT rowlock.produce(topic, 'k', 'v') FROM unnest('{read,read,secret}'::text[]) AS topic;
                        INSERT INTO rowlock.outbox_parked (id, created_at, size, role_name, topic, value, reason, message)
                        SELECT 9007199254740992 + n, now(), 1, 'shop', topic, convert_to(repeat('€', 500), 'UTF8'), 'DENIED', 'm'
                        FROM unnest('{secret,described,read}'::text[]) WITH ORDINALITY AS t (topic, n);
                        SELECT rowlock.schedule('../' || topic || ' &', '2100-01-01Z', topic, 'k', 'v')
                        FROM unnest('{secret,described,read}'::text[]) AS topic;
                        SELECT rowlock.open_inbox(topic, topic) FROM unnest('{secret,described,read}'::text[]) AS topic;
                        INSERT INTO rowlock.inbox_record (id, sink_id, due, record_offset, record_millis, partition, size, attempts, last_error, key)
                        SELECT length(name), sink_id, 'infinity', 0, 0, 0, 1, 1, 'broken', 'k' FROM rowlock.inbox""");
            }
            fixture.secure();
            fixture.cluster().setPassword("ada", "password");
            fixture.cluster().allow("ada", AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
            fixture.cluster().allow("ada", AclOperation.DESCRIBE, ResourceType.TOPIC, "described");
            fixture.cluster().allow("ada", AclOperation.READ, ResourceType.TOPIC, "read");
            ApiClient ada =
                    ApiClient.serve(fixture, 1, Map.of("shop", source::connect)).as("ada", "password");

            assertThat(each(ada.get("/outboxes/shop/backlog"), "/records")).containsExactly("2");
            JsonNode parked = ada.get("/outboxes/shop/parked");
            assertThat(each(parked, "/id")).containsExactly("9007199254740994", "9007199254740995");
            assertThat(each(parked, "/value/size")).containsExactly("", "1500");
            assertThat(parked.at("/items/1/value/text").asText()).isEqualTo("€".repeat(1024 / 3));
            assertThat(each(ada.get("/outboxes/shop/parked?skip=1"), "/topic")).containsExactly("read");
            assertThat(ada.get("/outboxes/shop/parked?skip=2").get("total").asInt())
                    .isEqualTo(2);

            assertThat(parked.get("warning").asText()).contains("omits 1 parked row that you may not see");
            assertThat(each(ada.get("/outboxes/shop/parked?filter=SCRIBE"), "/topic"))
                    .containsExactly("described");
            assertThat(ada.get("/outboxes/shop/parked?filter=secret")).isEqualTo(json("{'items':[],'total':0}"));
            ada.expect(403, "POST", "/outboxes/shop/parked/retry", "");
            JsonNode scheduled = ada.get("/outboxes/shop/scheduled");
            assertThat(each(scheduled, "/id")).containsExactly("../described &", "../read &");
            assertThat(each(scheduled, "/value/text")).containsExactly("", "v");
            assertThat(each(ada.get(scheduled("read")), "/dueMs")).containsExactly("4102444800000");
            ada.expect(403, "DELETE", scheduled("read"), "");
            ada.expect(403, "DELETE", "/outboxes/shop/inbox-keys/4", "");
            ada.expect(403, "POST", "/outboxes/shop/inbox-keys/retry", "");
            retriesAndDiscardsWithAlterAndWrite(fixture, ada);
            resolvesInboxKeysWithAlterAndRead(ada);
            retriesAllReadableKeysUpToTheLimit(source, ada);
            assertThat(each(ada.get("/outboxes/shop/scheduled"), "/topic")).containsExactly("described");
            retriesAllWritableRowsUpToTheLimit(source, ada);
        }
    }

    private static void retriesAllWritableRowsUpToTheLimit(SourceSettings source, ApiClient ada) throws SQLException {
        try (Connection connection = source.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    INSERT INTO rowlock.outbox_parked (id, created_at, size, role_name, topic, value, reason, message)
                    SELECT 1000 + n, now(), 1, 'shop', 'read', 'v', CASE n WHEN 1 THEN 'OUTCOME_UNKNOWN' ELSE 'DENIED' END, 'm'
                    FROM generate_series(1, 100001) AS n;
                    SELECT rowlock.schedule('id-' || n, '2100-01-02Z', 'read', 'k', 'v') FROM generate_series(1, 12000) AS n""");
        }
        assertThat(ada.get("/outboxes/shop/parked").get("warning").asText())
                .contains("only the first 100,000 parked rows");
        assertThat(ada.post("/outboxes/shop/parked/retry", ""))
                .isEqualTo(json("{'retried':10000,'denied':0,'outcomeUnknown':1,'remaining':89999}"));
        JsonNode last = ada.get("/outboxes/shop/scheduled?skip=12000");
        assertThat(last.get("total").asInt()).isEqualTo(12001);
        assertThat(each(last, "/id")).containsExactly("id-12000");
    }

    private static String scheduled(String topic) {
        return "/outboxes/shop/scheduled?id=..%2F" + topic + "%20%26";
    }

    private static void retriesAndDiscardsWithAlterAndWrite(HttpFixture fixture, ApiClient ada) {
        String secret = "/outboxes/shop/parked/9007199254740993";
        String described = "/outboxes/shop/parked/9007199254740994";
        String read = "/outboxes/shop/parked/9007199254740995";
        fixture.cluster().allow("ada", AclOperation.WRITE, ResourceType.TOPIC, "read");
        assertThat(ada.problem(403, "POST", read + "/retry", "")).contains("Alter on the cluster");
        fixture.cluster().allow("ada", AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        assertThat(ada.problem(403, "DELETE", described, "")).contains("write on the topic described");
        ada.expect(404, "DELETE", secret, "");
        ada.expect(403, "DELETE", scheduled("described"), "");
        ada.expect(404, "DELETE", scheduled("secret"), "");
        ada.expect(204, "DELETE", scheduled("read"), "");
        ada.expect(404, "DELETE", scheduled("read"), "");

        ada.expect(204, "POST", read + "/retry", "");
        ada.expect(404, "POST", read + "/retry", "");
        fixture.cluster().allow("ada", AclOperation.WRITE, ResourceType.TOPIC, "described");
        ada.expect(204, "DELETE", described, "");

        assertThat(each(ada.get("/outboxes/shop/backlog"), "/records")).containsExactly("3");
        assertThat(each(ada.get("/outboxes/shop/parked"), "/id")).isEmpty();
    }

    /** A record's id is the length of its topic's name. */
    private static void resolvesInboxKeysWithAlterAndRead(ApiClient ada) {
        String keys = "/outboxes/shop/inbox-keys";
        assertThat(each(ada.get(keys), "/lastError")).containsExactly("broken", "null");
        assertThat(each(ada.get(keys), "/key/text")).containsExactly("k", "");
        assertThat(each(ada.get(keys + "?filter=BROK"), "/inbox")).containsExactly("read");
        assertThat(each(ada.get(keys + "?filter=k"), "/inbox")).containsExactly("read");
        assertThat(each(ada.get(keys + "?filter=Scribe"), "/inbox")).containsExactly("described");
        assertThat(each(ada.get(keys + "?inbox=described"), "/inbox")).containsExactly("described");
        for (String query : List.of("inbox=rea", "inbox=secret", "filter=%25", "filter=%00")) {
            assertThat(each(ada.get(keys + "?" + query), "/inbox")).as(query).isEmpty();
        }
        ada.expect(404, "DELETE", keys + "/6", "");
        ada.expect(403, "POST", keys + "/9/retry", "");
        ada.expect(204, "POST", keys + "/4/retry", "");
        assertThat(ada.get(keys).at("/items/0/dueMs").asLong()).isPositive();
        ada.expect(204, "DELETE", keys + "/4", "");
        assertThat(each(ada.get(keys), "/topic")).containsExactly("described");
    }

    private static void retriesAllReadableKeysUpToTheLimit(SourceSettings source, ApiClient ada) throws SQLException {
        String retry = "/outboxes/shop/inbox-keys/retry";
        try (Connection connection = source.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    INSERT INTO rowlock.inbox_record (id, sink_id, due, record_offset, record_millis, partition, size, attempts, last_error)
                    SELECT 100 + n, sink_id, 'infinity', n, 0, 0, 1, 1, 'error ' || n || '.'
                    FROM rowlock.inbox, generate_series(1, 10003) AS n WHERE name = 'read'""");
            connection.setAutoCommit(false);
            statement.execute("SELECT FROM rowlock.inbox_record WHERE id = 101 FOR UPDATE");
            assertThat(ada.post(retry + "?filter=error%201.", "")).isEqualTo(json("{'retried':0,'remaining':0}"));
            connection.commit();

            assertThat(ada.post(retry + "?filter=error%201.", "")).isEqualTo(json("{'retried':1,'remaining':0}"));
            assertThat(ada.post(retry, "")).isEqualTo(json("{'retried':10000,'remaining':2}"));
            assertThat(ada.post(retry, "")).isEqualTo(json("{'retried':2,'remaining':0}"));
            assertThat(heldIds(statement)).isEqualTo("{6,9}");
        }
    }

    private static String heldIds(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(
                "SELECT array_agg(id ORDER BY id)::text FROM rowlock.inbox_record WHERE due = 'infinity'")) {
            row.next();
            return row.getString(1);
        }
    }
}
