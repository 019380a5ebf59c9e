package io.rowlock.store.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.outbox.source.OutboxRow;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.broker.outbox.source.Sink;
import io.rowlock.broker.outbox.source.SinkChanges;
import io.rowlock.broker.outbox.source.SinkRecord;
import io.rowlock.broker.outbox.source.SinkStore;
import io.rowlock.broker.simulation.outbox.ConsumeCallContract;
import io.rowlock.broker.simulation.outbox.InboxContract;
import io.rowlock.broker.simulation.outbox.OutboxSourceContract;
import io.rowlock.broker.simulation.outbox.SinkStoreContract;
import io.rowlock.postgres.EmbeddedPostgres;
import io.rowlock.sql.InstallScript;
import io.rowlock.sql.JdbcOutboxSource;
import io.rowlock.sql.SourceSettings;
import io.rowlock.testkit.wait.Wait;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the contracts of an application's database against the SQL functions. {@code SimDatabaseTest} runs them against their models. */
@Timeout(180)
class ApplicationDatabaseTest implements OutboxSourceContract, SinkStoreContract, InboxContract, ConsumeCallContract {

    @TempDir
    static Path directory;

    private static EmbeddedPostgres postgres;
    private static Connection application;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final ExecutorService consumers = Executors.newCachedThreadPool();

    @BeforeAll
    static void install() throws InterruptedException, SQLException {
        postgres = EmbeddedPostgres.launch(directory);
        postgres.awaitReady(Duration.ofMinutes(2));
        application = settings().connect();
        InstallScript.install(application);
    }

    @AfterAll
    static void stopPostgres() throws SQLException {
        application.close();
        postgres.close();
    }

    @AfterEach
    void emptyTheDatabase() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
        consumers.shutdown();
        query(application, """
                TRUNCATE rowlock.outbox, rowlock.outbox_batch, rowlock.outbox_parked, rowlock.outbox_relay, rowlock.scheduled,
                    rowlock.consumer_position, rowlock.intake_command, rowlock.sink CASCADE;
                DROP TABLE IF EXISTS public.copied""");
    }

    /**
     * A command is S or C, and its partition. Its place is its timestamp and its value. The node may read the partitions in any order, and
     * in one write or several.
     */
    @ParameterizedTest
    @CsvSource({
        "S0 C1, ''",
        "S0 C1 S1, 2",
        "S0 C1 S0, 2",
        "S0 C0 S1, 2",
        "S0 C1 S2, 2",
        "S0 C1 S0 C0, ''",
        "S0 C1 S1 C0 S0, 4",
        "S0 C1 S0 C1 S1, 4"
    })
    void theCommandsOfAnIdTakeEffectInTheOrderOfTheirTimestamps(String history, String pending) {
        query(application, "SELECT rowlock.open_intake('t')");
        SinkStore store = connect().sinks();
        List<String> commands = List.of(history.split(" "));
        for (List<Integer> order : readOrders(commands, List.of())) {
            for (int size : List.of(1, order.size())) {
                query(application, "DELETE FROM rowlock.scheduled; DELETE FROM rowlock.intake_command");
                for (int i = 0; i < order.size(); i += size) {
                    SinkChanges changes = new SinkChanges(TOPIC_ID).with(new SinkChanges.Times(i, 0));
                    order.subList(i, i + size)
                            .forEach(place -> changes.commands().add(command(commands.get(place), place)));
                    store(store, changes);
                }
                assertThat(query(
                                application,
                                "SELECT concat(convert_from(value, 'UTF8'), header_keys) FROM rowlock.scheduled"))
                        .as("order %s in writes of %s", order, size)
                        .isEqualTo(pending.isEmpty() ? "" : pending + "{h}");
                assertThat(query(application, "SELECT reason FROM rowlock.sink_parked"))
                        .as("order %s", order)
                        .isEmpty();
            }
        }
    }

    @Test
    void aCommandFollowsTheSettledOnesWhateverItsTimestamp() {
        query(application, "SELECT rowlock.open_intake('t')");
        SinkStore store = connect().sinks();
        List<String> commands = List.of("S0", "C1", "S0");
        for (int i = 0; i < commands.size(); i++) {
            SinkChanges changes = new SinkChanges(TOPIC_ID).with(new SinkChanges.Times(i, i));
            changes.commands().add(command(commands.get(i), 9 - i));
            store(store, changes);
        }
        assertThat(query(application, "SELECT convert_from(value, 'UTF8') FROM rowlock.scheduled"))
                .isEqualTo("7");
        assertThat(query(application, "SELECT count(*) FROM rowlock.intake_command"))
                .isEqualTo("1");
    }

    /** All orders of the commands' places that begin like this, and keep the order within each partition. */
    private static List<List<Integer>> readOrders(List<String> commands, List<Integer> read) {
        Set<Character> partitions = new HashSet<>();
        return read.size() == commands.size()
                ? List.of(read)
                : IntStream.range(0, commands.size())
                        .filter(place -> !read.contains(place)
                                && partitions.add(commands.get(place).charAt(1)))
                        .mapToObj(place ->
                                Stream.concat(read.stream(), Stream.of(place)).toList())
                        .flatMap(longer -> readOrders(commands, longer).stream())
                        .toList();
    }

    private static SinkChanges.Command command(String text, int place) {
        byte[] value = Integer.toString(place).getBytes(StandardCharsets.UTF_8);
        SinkRecord record = new SinkRecord(
                text.charAt(1) - '0', place, place, null, value, List.of(new OutboxRow.Header("h", value)));
        return new SinkChanges.Command(record, "id", text.charAt(0) == 'S' ? Long.valueOf(1) : null, null);
    }

    private void store(SinkStore store, SinkChanges changes) {
        Sink sink = await(store.load()).get(0);
        assertThat(await(store.write(sink, sink.token() + 1, changes))).isPresent();
    }

    private static SourceSettings settings() {
        return new SourceSettings("shop", postgres.jdbcUrl(), postgres.username(), postgres.password(), null);
    }

    /** Returns the first value as text, or an empty one. */
    private static String query(Connection connection, String sql, Object... parameters) {
        try {
            return execute(connection, sql, parameters);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static String execute(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            if (!statement.execute()) {
                return "";
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next() ? rows.getString(1) : "";
            }
        }
    }

    private Connection begin() {
        try {
            Connection connection = settings().connect();
            opened.add(connection);
            query(connection, "BEGIN");
            return connection;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static OpenTransaction transactionOf(Connection connection) {
        return commit -> query(connection, commit ? "COMMIT" : "ROLLBACK");
    }

    @Override
    public OutboxSource connect() {
        OutboxSource source = JdbcOutboxSource.of(settings());
        opened.add(source::close);
        return source;
    }

    @Override
    public <T> T await(CompletionStage<T> call) {
        return Wait.result(call);
    }

    @Override
    public long produce(String topic, String key, int valueBytes) {
        return Long.parseLong(
                query(application, "SELECT rowlock.produce(?, ?::text, ?::bytea)", topic, key, new byte[valueBytes]));
    }

    @Override
    public void schedule(String key, Duration delay, int valueBytes) {
        query(
                application,
                "SELECT rowlock.schedule(?, now() + ? * interval '1 ms', 't', convert_to(?, 'UTF8'), ?::bytea)",
                key,
                delay.toMillis(),
                key,
                new byte[valueBytes]);
    }

    @Override
    public OpenTransaction cancel(String key) {
        Connection connection = begin();
        assertThat(query(connection, "SELECT rowlock.cancel(?)", key)).isEqualTo("t");
        return transactionOf(connection);
    }

    @Override
    public void discardParked() {
        query(application, "SELECT rowlock.discard_parked(id) FROM rowlock.outbox_parked");
        query(application, "SELECT rowlock.discard_sink_parked(id) FROM rowlock.sink_parked");
    }

    /** The functions recognize another server by its start time. */
    @Override
    public void failOver() {
        query(application, "UPDATE rowlock.outbox_relay SET server_started_at = server_started_at - interval '1 s'");
    }

    @Override
    public void setPosition(String topic, long offset) {
        query(application, "SELECT rowlock.reset_position('sql', ?, 0, ?)", topic, offset);
    }

    @Override
    public void addSink(String topic, Sink.Mode mode) {
        String sql = mode == Sink.Mode.INBOX
                ? "SELECT rowlock.open_inbox('jobs', ?)"
                : "SELECT rowlock.materialize(?, 'public.copied', 'all')";
        query(application, sql, topic);
    }

    @Override
    public Optional<Taken> take() {
        Connection connection = begin();
        String offset = query(connection, "SELECT record_offset FROM rowlock.take('jobs')");
        if (offset.isEmpty()) {
            transactionOf(connection).end(true);
            return Optional.empty();
        }
        return Optional.of(new Taken(Long.parseLong(offset), transactionOf(connection)));
    }

    @Override
    public Call consume(long offset, long expected) {
        Connection connection = begin();
        String pid = query(connection, "SELECT pg_backend_pid()");
        CompletableFuture<Outcome> outcome =
                CompletableFuture.supplyAsync(() -> outcome(connection, offset, expected), consumers);
        Wait.until(
                "the call has a result or waits for a lock",
                () -> outcome.isDone()
                        || !query(application, "SELECT pg_blocking_pids(?::integer)", pid)
                                .equals("{}"));
        return new Call(outcome, transactionOf(connection));
    }

    private static Outcome outcome(Connection connection, long offset, long expected) {
        try {
            boolean isNew = execute(connection, "SELECT rowlock.consume('g', 't', 0, ?, ?)", offset, expected)
                    .equals("t");
            return isNew ? Outcome.NEW : Outcome.ALREADY_PROCESSED;
        } catch (SQLException e) {
            assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo("RL001");
            return Outcome.ERROR;
        }
    }
}
