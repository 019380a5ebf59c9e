package io.rowlock.bench.outbox;

import io.rowlock.bench.measure.CpuTime;
import io.rowlock.systemtest.process.PostgresAccess;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The running processes that carry records from an application's database to the topic {@link #TOPIC}.
 *
 * @param database the application's database
 * @param table its outbox table
 * @param emitOne the SQL of a transaction with 1 record. Each parameter is the record's number
 * @param emitMany the SQL of a transaction with many records. The parameters alternate between the first and the last number
 * @param databases the names of all databases that the pipeline uses
 * @param jvms the process ids of the broker and of Kafka Connect
 */
record Pipeline(
        String name,
        PostgresAccess database,
        String table,
        String emitOne,
        String emitMany,
        String bootstrap,
        List<String> databases,
        List<Long> jvms) {
    static final String TOPIC = "orders";

    /** The SQL for the key of the record with this number. */
    static String key(String number) {
        return "'order-' || " + number + " % 1000";
    }

    /** The SQL for its value: the number, padded to 256 bytes. */
    static String value(String number) {
        return "rpad(" + number + "::text, 256)";
    }

    /** A stock consumer of all partitions. */
    Consumer<byte[], byte[]> consumer(String topic) {
        Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(consumer.partitionsFor(topic).stream()
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .toList());
        return consumer;
    }

    double jvmCpuSeconds() {
        return jvms.stream().mapToDouble(CpuTime::ofProcess).sum();
    }

    /** The process ids of its backends and WAL senders, except the relay's, which it replaces every few seconds. */
    List<Long> lastingBackends() throws SQLException {
        return numbers(
                database,
                "SELECT pid FROM pg_stat_activity WHERE backend_type IN ('client backend', 'walsender')"
                        + " AND pid <> pg_backend_pid() AND application_name NOT LIKE 'rowlock-outbox%'"
                        + " AND datname IN ('" + String.join("', '", databases) + "')");
    }

    /** Runs a statement, and returns the numbers of its result, row by row. */
    static List<Long> numbers(PostgresAccess database, String sql) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    numbers.add(rows.getLong(column));
                }
            }
        }
        return numbers;
    }

    static void execute(PostgresAccess database, String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
