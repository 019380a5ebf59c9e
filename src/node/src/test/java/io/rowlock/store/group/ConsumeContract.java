package io.rowlock.store.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.testkit.wait.Wait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The behaviour of {@code rowlock.consume} in both kinds of database. The topic {@code t} has 2 partitions. */
abstract class ConsumeContract {

    static final UUID TOPIC = new UUID(7, 7);

    /** Opens a connection of the schema's owner, in auto-commit mode. */
    abstract Connection connect() throws SQLException;

    static String query(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet rows = statement.getResultSet();
            return rows.next() ? String.valueOf(rows.getString(1)) : "";
        } catch (SQLException e) {
            throw new IllegalStateException(e.getSQLState() + " " + e.getMessage(), e);
        }
    }

    String query(String sql) {
        try (Connection connection = connect()) {
            return query(connection, sql);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** @param arguments the offset and the optional arguments, for partition 0 of group {@code g} */
    static boolean consume(Connection connection, String arguments) {
        return query(connection, "SELECT rowlock.consume('g', 't', 0, " + arguments + ")")
                .equals("t");
    }

    boolean consume(String arguments) {
        return query("SELECT rowlock.consume('g', 't', 0, " + arguments + ")").equals("t");
    }

    Connection begin() throws SQLException {
        Connection connection = connect();
        connection.setAutoCommit(false);
        return connection;
    }

    String position() {
        return query("SELECT next_offset FROM rowlock.v_positions WHERE group_id = 'g' AND partition = 0");
    }

    @Test
    void aRecordIsConsumedOnceUnlessItsTransactionRollsBack() throws SQLException {
        assertThat(consume("5")).isTrue();
        assertThat(consume("5")).isFalse();
        assertThat(consume("2")).isFalse();
        try (Connection application = begin()) {
            assertThat(consume(application, "6")).isTrue();
            application.rollback();
        }
        assertThat(position()).isEqualTo("6");
        assertThat(consume("6")).isTrue();
    }

    @Test
    void theRaisingFormFailsOnARepeatAndPassesItsOptionalArguments() {
        query("SELECT rowlock.consume_or_raise('g', 't', 0, 5)");
        assertThatThrownBy(() -> query("SELECT rowlock.consume_or_raise('g', 't', 0, 5)"))
                .hasMessageStartingWith("RL004")
                .hasMessageContaining("already processed offset 5 of t-0");
        assertThatThrownBy(() -> query("SELECT rowlock.consume_or_raise('g', 't', 0, 9, expected => 9)"))
                .hasMessageStartingWith("RL001");
        assertThat(position()).isEqualTo("6");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSuccessorWaitsForTheZombie(boolean zombieCommits) throws SQLException {
        try (Connection zombie = begin()) {
            assertThat(consume(zombie, "0")).isTrue();
            CompletableFuture<Boolean> successor = CompletableFuture.supplyAsync(() -> consume("0"));
            awaitWaiter();
            if (zombieCommits) {
                zombie.commit();
            } else {
                zombie.rollback();
            }
            assertThat(Wait.result(successor)).isNotEqualTo(zombieCommits);
        }
        assertThat(position()).isEqualTo("1");
    }

    @Test
    void theExpectedPositionAllowsGapsAndDetectsSkips() {
        assertThatThrownBy(() -> consume("4, 4")).hasMessageStartingWith("RL001");
        assertThat(consume("3, 0")).isTrue();
        assertThat(consume("10, 4")).isTrue();
        assertThatThrownBy(() -> consume("12, 12")).hasMessageStartingWith("RL001");
        // Offset 10 was compacted away before this consumer read it.
        assertThat(consume("20, 4")).isTrue();
        assertThat(consume("20, 4")).isFalse();
    }

    @Test
    void theTopicIdDetectsARecreatedTopic() {
        assertThat(consume("3, topic_id => '" + TOPIC + "'")).isTrue();
        assertThatThrownBy(() -> consume("0, topic_id => gen_random_uuid()")).hasMessageStartingWith("RL002");
    }

    @Test
    void theLeaderEpochTellsTruncatedRecordsFromTheirReplacements() {
        assertThat(consume("9, leader_epoch => 1")).isTrue();
        assertThat(consume("4, leader_epoch => 0")).isFalse();
        assertThat(consume("7, 7, NULL, 2")).isTrue();
        assertThat(consume("7, 7, NULL, 2")).isFalse();
        assertThatThrownBy(() -> consume("8, 8, NULL, 1")).hasMessageStartingWith("RL003");
    }

    @Test
    void serializableTransactionsOfDifferentPartitionsDoNotConflict() throws SQLException {
        query("SELECT rowlock.consume('g', 't', p, 0) FROM generate_series(0, 1) AS p");
        query("ANALYZE rowlock.consumer_position");
        try (Connection first = begin();
                Connection second = begin()) {
            query(first, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");
            query(second, "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");
            assertThat(consume(first, "1")).isTrue();
            assertThat(query(second, "SELECT rowlock.consume('g', 't', 1, 1)")).isEqualTo("t");
            first.commit();
            second.commit();
        }
    }

    @Test
    void invalidArgumentsAreRejected() {
        for (String arguments : new String[] {
            "NULL, 't', 0, 0",
            "'', 't', 0, 0",
            "repeat('g', 2001), 't', 0, 0",
            "'g', 'a b', 0, 0",
            "'g', NULL, 0, 0",
            "'g', 't', -1, 0",
            "'g', 't', NULL, 0",
            "'g', 't', 0, -1",
            "'g', 't', 0, NULL",
            "'g', 't', 0, 9223372036854775807",
            "'g', 't', 0, 3, 4"
        }) {
            assertThatThrownBy(() -> query("SELECT rowlock.consume(" + arguments + ")"), "%s", arguments)
                    .hasMessageStartingWith("22023");
        }
    }

    @Test
    void aRoleNeedsAGrantAndCannotReadThePositions() throws SQLException {
        try (Connection connection = begin()) {
            query(connection, "CREATE ROLE app; GRANT USAGE ON SCHEMA rowlock TO app; SET LOCAL ROLE app");
            assertThatThrownBy(() -> consume(connection, "0")).hasMessageContaining("denied for function consume");
            connection.rollback();
            query(connection, "CREATE ROLE app; SELECT rowlock.grant_access('app'); SET LOCAL ROLE app");
            assertThat(consume(connection, "0")).isTrue();
            assertThatThrownBy(() -> query(connection, "TABLE rowlock.consumer_position"))
                    .hasMessageStartingWith("42501");
            connection.rollback();
        }
    }

    @AfterEach
    void dropInboxes() {
        query("SELECT rowlock.drop_inbox(name, true) FROM rowlock.inbox");
    }

    /** Closes the inbox, so that no node moves its positions. */
    private String switchToAnInbox() {
        query(
                "SELECT rowlock.open_inbox('i', 't', from_group => 'g', start_offsets => '{2,3}'), rowlock.close_inbox('i')");
        return query("SELECT concat_ws(' ', next_offsets -> '0', next_offsets -> '1') FROM rowlock.v_inboxes");
    }

    @ParameterizedTest
    @CsvSource({"true, COMMIT, 6 3", "true, ROLLBACK, 2 3", "false, COMMIT, 6 3", "false, ROLLBACK, 5 3"})
    void anInboxWaitsForAnOpenTransactionAndThenFencesTheGroup(boolean isFirst, String end, String starts)
            throws SQLException {
        assertThat(isFirst || consume("4")).isTrue();
        try (Connection consumer = begin()) {
            assertThat(consume(consumer, "5")).isTrue();
            CompletableFuture<String> switched = CompletableFuture.supplyAsync(this::switchToAnInbox);
            awaitWaiter();
            query(consumer, end);
            assertThat(Wait.result(switched)).isEqualTo(starts);
        }
        assertThatThrownBy(() -> consume("6")).hasMessageStartingWith("RL005");
        assertThat(query("SELECT rowlock.consume('other', 't', 0, 6)")).isEqualTo("t");

        query("SELECT rowlock.drop_inbox('i')");
        assertThat(
                        query(
                                "SELECT string_agg(next_offset::text, ' ' ORDER BY partition) FROM rowlock.v_positions WHERE group_id = 'g'"))
                .isEqualTo(starts);
        assertThat(consume("6")).isTrue();
    }

    @Test
    void anInboxThatNoNodeFillsIsAnErrorForItsWorkers() {
        switchToAnInbox();
        query("UPDATE rowlock.inbox SET created_at = now() - interval '1 min'");
        assertThatThrownBy(() -> query("SELECT rowlock.inbox_reserve('i')"))
                .hasMessageContaining("No node fills inbox");
    }

    @Test
    void anInboxWithRecordsDoesNotReturnToItsGroup() {
        switchToAnInbox();
        query(
                "INSERT INTO rowlock.inbox_record (id, sink_id, record_offset, record_millis, partition, size) SELECT 1, sink_id, 0, 0, 0, 0 FROM rowlock.inbox");
        assertThatThrownBy(() -> query("SELECT rowlock.drop_inbox('i')")).hasMessageContaining("would skip");
    }

    @Test
    void aFirstTransactionThatBeginsDuringTheSwitchIsFenced() throws SQLException {
        try (Connection opener = begin()) {
            query(opener, "SELECT rowlock.open_inbox('i', 't', from_group => 'g', start_offsets => '{}')");
            CompletableFuture<Boolean> consumer = CompletableFuture.supplyAsync(() -> consume("0"));
            awaitWaiter();
            opener.commit();
            assertThatThrownBy(() -> Wait.result(consumer)).hasStackTraceContaining("RL005");
        }
    }

    @ParameterizedTest
    @CsvSource({"true, RL005", "false, 40001"})
    void aSnapshotFromBeforeTheSwitchIsFenced(boolean isFirst, String state) throws SQLException {
        assertThat(isFirst || consume("4")).isTrue();
        try (Connection consumer = begin()) {
            query(consumer, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            switchToAnInbox();
            assertThatThrownBy(() -> consume(consumer, "5")).hasMessageStartingWith(state);
            consumer.rollback();
        }
    }

    private void awaitWaiter() {
        Wait.until(
                "a transaction waits",
                () -> query("SELECT count(*) FROM pg_locks WHERE NOT granted").equals("1"));
    }
}
