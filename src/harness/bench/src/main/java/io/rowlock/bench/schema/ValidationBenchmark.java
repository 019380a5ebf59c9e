package io.rowlock.bench.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.RowlockProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Compares a node's CPU time for uncompressed batches on topics with each level of schema validation. The topics take turns. */
public final class ValidationBenchmark {

    public static final String USAGE = """
            validation [--runs 7] [--warm-ups 2] [--records 400000] [--bytes 1000]
                measures the CPU time per GB of produced Avro records, with each level of schema validation
            """;

    private static final Map<String, Double> DEFAULTS =
            Map.of("--runs", 7.0, "--warm-ups", 2.0, "--records", 400_000.0, "--bytes", 1_000.0);

    private static final List<String> LEVELS = List.of("none", "id", "payload");

    private ValidationBenchmark() {}

    public static void run(String... arguments) throws IOException {
        NumberOptions options = NumberOptions.parse(DEFAULTS, arguments);
        Map<String, List<Double>> costs = new HashMap<>();
        try (BenchTarget target = BenchTarget.rowlock("validation", Map.of("rowlock.log.durability", "async"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()));
                Producer<byte[], byte[]> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", target.bootstrap(), "batch.size", 128 << 10, "linger.ms", 10),
                        new ByteArraySerializer(),
                        new ByteArraySerializer())) {
            byte[] value = avroString(options.integer("--bytes"));
            for (int run = -options.integer("--warm-ups"); run < options.integer("--runs"); run++) {
                List<String> order = new ArrayList<>(LEVELS);
                Collections.rotate(order, run);
                for (String level : order) {
                    String topic = level + "." + run;
                    NewTopic created =
                            new NewTopic(topic, 1, (short) 1).configs(Map.of("value.schema.validation", level));
                    admin.createTopics(List.of(created)).all().get();
                    register((RowlockProcess) target.server(), topic + "-value");
                    double cost =
                            measure(target, producer, new ProducerRecord<>(topic, value), options.integer("--records"));
                    if (run >= 0) {
                        costs.computeIfAbsent(level, any -> new ArrayList<>()).add(cost);
                    }
                    target.deleteTopicAndFiles(topic);
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("A request failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
        print(costs);
    }

    /** The node has only this schema, so its id is 1. */
    private static void register(RowlockProcess node, String subject) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + node.httpPort() + "/registry/subjects/" + subject + "/versions"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\": \"\\\"string\\\"\"}"))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("Cannot register a schema: " + response.body());
        }
    }

    /** A string of this length, after the schema id 1. */
    private static byte[] avroString(int length) {
        ByteBuffer bytes = ByteBuffer.allocate(10 + length).put((byte) 0).putInt(1);
        for (int rest = 2 * length; rest > 0; rest >>>= 7) {
            bytes.put((byte) (rest > 0x7f ? rest | 0x80 : rest));
        }
        bytes.put("a".repeat(length).getBytes(UTF_8));
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /** Returns seconds of CPU time per GB, without the JIT compiler's. */
    private static double measure(
            BenchTarget target, Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record, int records)
            throws ExecutionException, InterruptedException {
        producer.send(record).get();
        double before = target.brokerCpuSeconds() - target.jitCpuSeconds();
        for (int i = 1; i < records; i++) {
            // The offset of the last record shows whether all were accepted.
            var unused = producer.send(record);
        }
        if (producer.send(record).get().offset() != records) {
            throw new IllegalStateException("Topic " + record.topic() + " has not accepted all records");
        }
        return (target.brokerCpuSeconds() - target.jitCpuSeconds() - before) * 1e9 / records / record.value().length;
    }

    private static void print(Map<String, List<Double>> costs) {
        System.out.println("| level | CPU seconds per GB | ratio |");
        System.out.println("| --- | --- | --- |");
        double base =
                Spread.of(costs.getOrDefault("none", List.of()), cost -> cost).median();
        for (String level : LEVELS) {
            Spread spread = Spread.of(costs.getOrDefault(level, List.of()), cost -> cost);
            System.out.printf(Locale.ROOT, "| %s | %s | %.2f |%n", level, spread, spread.median() / base);
        }
    }
}
