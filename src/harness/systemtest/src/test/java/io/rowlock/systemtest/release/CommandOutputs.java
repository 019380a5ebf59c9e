package io.rowlock.systemtest.release;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.systemtest.OutboxDatabase;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Runs the commands in {@code commands.txt} against a new node, and lists the exit code and the JSON fields of each. A word in capitals
 * is a placeholder. A line with only such a word is a step that no command can take.
 */
final class CommandOutputs {
    private static final Map<String, String> FILES = Map.of(
            "order.avsc", "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[]}",
            "topic.yaml", "{apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: declared}, spec: {}}",
            "query.sql", "SELECT 1 AS count, true AS flag, now() AS time, NULL AS nothing;");

    private CommandOutputs() {}

    /** Starts the node with a bucket in the directory {@code files}, and runs the commands. */
    static List<String> of(RowlockProcess node, PostgresAccess database, List<String> commands, Path files)
            throws IOException, ExecutionException, InterruptedException {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.writeString(files.resolve(file.getKey()), file.getValue());
        }
        SampleBucket.nodeSettings(files.resolve("bucket")).forEach(node::set);
        node.set("rowlock.object-storage.backup-retention", "1h");
        node.start();
        List<String> lines = new ArrayList<>();
        try (EmbeddedBroker source =
                EmbeddedBroker.builder().topic("first", 1).topic("second", 1).start()) {
            Map<String, String> placeholders = Map.of(
                    "NODE", node.bootstrap(),
                    "DIRECTORY", node.dataDirectory().toString(),
                    "REGISTRY", "http://127.0.0.1:" + node.httpPort() + "/registry",
                    "SOURCE", source.bootstrapServers(),
                    "BUCKET", SampleBucket.url(files.resolve("bucket")),
                    "FILES", files.toString());
            for (int i = 0; i < commands.size(); i++) {
                String command = commands.get(i);
                String label = (i + 1) + " " + command + ": ";
                switch (command) {
                    case "STOP" -> lines.add(label + "exit code " + node.stop());
                    case "BEGIN" -> beginTransaction(node);
                    case "COPY" -> awaitCopies(database);
                    case "BACKUP" -> new SampleBucket(node, database).awaitBackup();
                    default -> run(node, command, placeholders, files).forEach(line -> lines.add(label + line));
                }
            }
        }
        return lines;
    }

    private static List<String> run(RowlockProcess node, String command, Map<String, String> placeholders, Path files) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        placeholders.forEach((name, value) -> arguments.replaceAll(word -> word.replace(name, value)));
        // The user's own profiles must stay as they are.
        List<String> line = new ArrayList<>(List.of("env", "XDG_CONFIG_HOME=" + files));
        line.addAll(node.commandLine(arguments.toArray(String[]::new)));
        CommandResult result = CommandResult.of(line, "a-line-of-input\n");
        List<String> lines = new ArrayList<>(List.of("exit code " + result.exitCode()));
        if (command.contains("--json")) {
            result.out()
                    .lines()
                    .flatMap(json -> JsonFields.of(json).stream())
                    .distinct()
                    .forEach(lines::add);
        }
        return lines;
    }

    private static void beginTransaction(RowlockProcess node) throws ExecutionException, InterruptedException {
        Producer<String, String> producer = SampleTransactions.producer(node.bootstrap(), "open");
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", "open")).get();
        // A close that may wait would abort the transaction.
        producer.close(Duration.ZERO);
    }

    /** Until the link has read its source, some fields of its status are null. */
    private static void awaitCopies(PostgresAccess database) {
        String copied = "SELECT topic FROM rowlock.v_link_partitions AS p JOIN rowlock.v_links USING (link)"
                + " WHERE p.lag_records = 0 AND p.lag_seconds IS NOT NULL AND groups_read_at IS NOT NULL";
        Wait.await("the link has copied both topics")
                .pollInterval(Duration.ofMillis(100))
                .until(() ->
                        new OutboxDatabase(database, database).query(copied).size() == 2);
    }
}
