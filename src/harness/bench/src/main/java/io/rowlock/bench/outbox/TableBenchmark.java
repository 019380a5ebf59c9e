package io.rowlock.bench.outbox;

import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.report.Spread;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Measures how fast a materialized table follows a topic of JSON records. */
public final class TableBenchmark {

    public static final String USAGE = """
            table [--runs 3] [--records 400000] [--keys 100000] [--partitions 6]
                measures how fast rowlock.materialize stores records, in both modes
            """;

    private static final Map<String, Double> DEFAULTS =
            Map.of("--runs", 3.0, "--records", 400_000.0, "--keys", 100_000.0, "--partitions", 6.0);

    /** It has 256 bytes. */
    private static final String VALUE =
            "{\"id\":%-10s,\"status\":\"paid\",\"amount\":12.5,\"note\":\"" + "x".repeat(199) + "\"}";

    private static final String STORED = "SELECT coalesce(sum(next_offset), 0) FROM rowlock.sink_position";

    private TableBenchmark() {}

    public static void run(String... arguments) throws IOException {
        NumberOptions options = NumberOptions.parse(DEFAULTS, arguments);
        int records = options.integer("--records");
        try (Testbed testbed = new Testbed(options.integer("--partitions"))) {
            Pipeline pipeline = testbed.rowlock();
            fill(pipeline, records, options.integer("--keys"));
            measure(pipeline, "latest", records);
            System.out.println("| mode | records/s |");
            System.out.println("| --- | --- |");
            for (String mode : List.of("latest", "all")) {
                List<Double> rates = new ArrayList<>();
                for (int run = 0; run < options.integer("--runs"); run++) {
                    rates.add(measure(pipeline, mode, records));
                }
                System.out.println("| " + mode + " | " + Spread.of(rates, rate -> rate) + " |");
            }
        } catch (SQLException e) {
            throw new IllegalStateException("A SQL statement failed", e);
        }
    }

    static void fill(Pipeline pipeline, int records, int keys) {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", pipeline.bootstrap(), "batch.size", 128 << 10, "linger.ms", 50),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                // A record that fails is missing in the table, which ends the measurement with an error.
                var unused =
                        producer.send(new ProducerRecord<>(Pipeline.TOPIC, "order-" + i % keys, VALUE.formatted(i)));
            }
        }
    }

    /** The rate from the first write that this thread sees to the last one. */
    private static double measure(Pipeline pipeline, String mode, int records) throws SQLException {
        try (Connection connection = pipeline.database().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SELECT rowlock.materialize('" + Pipeline.TOPIC + "', 'public.copy', '" + mode + "')");
            long first = await(statement, 1);
            long began = System.nanoTime();
            await(statement, records);
            double rate = (records - first) * 1e9 / (System.nanoTime() - began);
            if (Pipeline.numbers(pipeline.database(), "SELECT count(*) FROM rowlock.sink_parked")
                            .get(0)
                    > 0) {
                throw new IllegalStateException("The sink has parked records");
            }
            statement.execute("SELECT rowlock.dematerialize('public.copy'); DROP TABLE public.copy");
            return rate;
        }
    }

    private static long await(Statement statement, long records) {
        return Wait.await("the sink has stored " + records + " records")
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> {
                            try (ResultSet row = statement.executeQuery(STORED)) {
                                row.next();
                                return row.getLong(1);
                            }
                        },
                        stored -> stored >= records);
    }
}
