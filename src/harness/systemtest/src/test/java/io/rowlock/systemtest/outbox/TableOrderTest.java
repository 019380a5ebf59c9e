package io.rowlock.systemtest.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.testkit.wait.Wait;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A table's content does not depend on the order in which its partitions, its parked records or other topics are read. */
class TableOrderTest extends TableFixture {
    /** One table reads a few records at a time, and the other all at once. Timestamps repeat, and go backwards within a partition. */
    @Test
    void thePartitionWithTheNewestTimestampDecidesAKey() {
        createTopic("mixed", 4);
        shop.own("SELECT rowlock.materialize('mixed', 'live')");
        Random random = new Random(65);
        Map<String, Integer> ranks = new HashMap<>();
        Map<String, String> lastInPartition = new HashMap<>();
        for (int i = 1; i <= 600; i++) {
            String key = "k" + (100 + random.nextInt(100));
            int partition = random.nextInt(4);
            int timestamp = random.nextInt(12);
            String record = random.nextInt(4) == 0 ? key : key + "=" + i;
            send("mixed", partition, timestamp, record);
            ranks.merge(key, 4 * timestamp + partition, Math::max);
            lastInPartition.put(key + partition, record);
            if (i % 40 == 0) {
                awaitRead("live", i);
            }
        }
        shop.own("SELECT rowlock.materialize('mixed', 'later')");

        String[] expected = ranks.entrySet().stream()
                .map(rank -> Objects.requireNonNull(lastInPartition.get(rank.getKey() + rank.getValue() % 4)))
                .filter(record -> record.contains("="))
                .sorted()
                .toArray(String[]::new);
        awaitRows("live", expected);
        awaitRows("later", expected);
    }

    @Test
    void aLostRecordUncoversTheValueInAnotherPartition() {
        createTopic("uncovered", 2);
        send("uncovered", 0, 1, "a=1", "b=1");
        send("uncovered", 1, 2, "b=2");
        shop.own("SELECT rowlock.materialize('uncovered', 'uncovered')");
        awaitRead("uncovered", 3);

        shop.own("""
                SET rowlock.writes_table = on;
                UPDATE uncovered SET value = '3', record_partition = 1, record_offset = 1 WHERE key = 'a';
                UPDATE rowlock.sink_position SET next_offset = 2 FROM rowlock.sink WHERE id = sink_id AND topic = 'uncovered'""");

        awaitRows("uncovered", "a=1", "b=2");
    }

    @Test
    void rowsThatDependOnUnreadRecordsFollowThem() {
        createTopic("parents", 2);
        createTopic("children", 1);
        shop.own(
                "CREATE TABLE parent (key text PRIMARY KEY, value jsonb UNIQUE)",
                "CREATE TABLE child (key text REFERENCES parent, value jsonb)",
                "SELECT rowlock.materialize('parents', 'parent'), rowlock.materialize('children', 'child')");
        send("children", 0, 1, "a=1");
        awaitParked("children", "REJECTED");
        send("parents", 0, 1, "a=7");
        awaitRows("child", "a=1");

        send("parents", 0, 2, "a");
        send("parents", 1, 3, "b=7");
        awaitParked("parents", "REJECTED", "REJECTED");
        send("children", 0, 2, "a");

        awaitRows("parent", "b=7");
        awaitParked("parents");
        awaitParked("children");
    }

    @Test
    void aRetriedRecordIsWholeAndReplacesNoLaterOne() throws SQLException {
        createTopic("retried", 1);
        shop.own(
                "CREATE TABLE retried (key text, value jsonb CONSTRAINT lucky CHECK (value <> '13'))",
                "SELECT rowlock.materialize('retried', 'retried')");
        send("retried", 0, 5_000, "kept=13", "updated=13", "deleted=13", "unknown=\0\0\0\0\7?");
        awaitRead("retried", 4);
        // After a restore, offsets no longer show which record is the later one.
        shop.own("UPDATE rowlock.sink SET has_reused_offsets = true WHERE topic = 'retried'");
        send("retried", 0, 1_000, "updated=1", "deleted");
        awaitRead("retried", 6);
        String parked = " FROM rowlock.v_sink_parked WHERE topic = 'retried'";
        String unknown =
                shop.query("SELECT id" + parked + " AND reason = 'UNDECODABLE'").get(0);

        shop.own("ALTER TABLE retried DROP CONSTRAINT lucky", "SELECT rowlock.retry_sink_parked(id)" + parked);

        shop.await("SELECT id" + parked, unknown);
        awaitRows("retried", "kept=13", "updated=1");
        assertThat(shop.query(
                        "SELECT concat(headers, date_part('epoch', record_time)) FROM retried WHERE key = 'kept'"))
                .containsExactly("{\"h\": {\"base64\": \"AA==\"}}5");
    }

    @Test
    void aTableThatHasMissedATombstoneSaysSo() {
        broker.createTopic(
                "expired",
                1,
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "1",
                        "min.cleanable.dirty.ratio",
                        "0",
                        "delete.retention.ms",
                        "1"));
        send("expired", 0, System.currentTimeMillis(), "a=1");
        shop.own("SELECT rowlock.materialize('expired', 'expired')");
        awaitRows("expired", "a=1");
        shop.own("ALTER TABLE expired RENAME value TO paused");
        send("expired", 0, System.currentTimeMillis(), "a");
        Wait.until("the tombstone expires", () -> {
            send("expired", 0, System.currentTimeMillis(), "b=1");
            return Clients.readAll(broker::bootstrapServers, Clients.partitions("expired", 1), Map.of()).stream()
                    .noneMatch(each -> each.key()[0] == 'a');
        });

        shop.own("ALTER TABLE expired RENAME paused TO value");

        awaitParked("expired", "TOMBSTONES_EXPIRED");
    }

    @Test
    void theMarkOfADeletedKeyExpires() {
        createTopic("marked", 1);
        shop.own("SELECT rowlock.materialize('marked', 'marked')");
        String ofTable = " WHERE sink_id = (SELECT id FROM rowlock.sink WHERE topic = 'marked')";
        send("marked", 0, 1, "old");
        awaitRead("marked", 1);
        shop.own("UPDATE rowlock.table_mark SET marked_at = now() - interval '8 days'" + ofTable);

        send("marked", 0, 2, "new");

        shop.await("SELECT record_offset FROM rowlock.table_mark" + ofTable, "1");
    }
}
