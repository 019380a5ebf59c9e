package io.rowlock.bench.interfaces;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.Build;
import io.rowlock.bench.broker.InstalledNode;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.systemtest.process.KafkaTool;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Times the HTTP API, the registry and the command line, each with a small and a large input. */
public final class InterfacesBenchmark {

    public static final String USAGE = """
            interfaces    times the HTTP API, the registry and the command line, and compares the last with Kafka's tools
            """;

    private static final int CLIENTS = 64;
    private static final int LINES = 2_000_000;
    private static final String RECORD = "{\"key\": \"k\", \"value\": \"" + "v".repeat(100) + "\"}";
    private static final String RECORDS = "/api/v1/topics/http/records";

    private final MarkdownTable table = new MarkdownTable("work", "measure", "Rowlock", "Kafka's tool");
    private final BenchTarget target;
    private final Path home = BenchTarget.freshHome("interfaces-client");
    private final Path launcher;
    private final HttpCalls http;

    private InterfacesBenchmark(BenchTarget target) {
        this.target = target;
        this.launcher = InstalledNode.install(home.resolve("client"), Build.packaged());
        this.http = new HttpCalls(((RowlockProcess) target.server()).httpPort());
    }

    public static void run() throws IOException {
        System.setProperty("http.maxConnections", Integer.toString(2 * CLIENTS));
        try (BenchTarget target = BenchTarget.rowlock("interfaces", Map.of())) {
            InterfacesBenchmark benchmark = new InterfacesBenchmark(target);
            try {
                benchmark.measureHttp();
                benchmark.measureRegistry();
                benchmark.measureCommands("1 line", 1);
                benchmark.measureCommands("200 MB in lines of 100 bytes", LINES);
            } finally {
                System.out.print(benchmark.table);
                ServerProcess.deleteTree(benchmark.home);
            }
        }
    }

    private static String measure(int warmUps, int runs, IntToDoubleFunction run) {
        List<Double> all =
                IntStream.range(0, warmUps + runs).mapToDouble(run).boxed().toList();
        return Spread.of(all.subList(warmUps, all.size()), each -> each).toString();
    }

    private void measureHttp() {
        target.createTopic("http", 12);
        String one = "{\"records\": [" + RECORD + "]}";
        String many = "{\"records\": [" + String.join(",", Collections.nCopies(1_000, RECORD)) + "]}";
        List<Double> overviews = new ArrayList<>();
        String rate = measure(8, 3, run -> {
            overviews.clear();
            return http.rate(
                    RECORDS,
                    one,
                    CLIENTS,
                    Duration.ofSeconds(4),
                    () -> overviews.add(http.millis("/api/v1/topics", null)));
        });
        table.row("HTTP produce, 64 clients with single records", "records per second", rate, "");
        table.row(
                "the console's list of topics meanwhile",
                "ms",
                Spread.of(overviews, each -> each).toString(),
                "");
        table.row("HTTP produce of 1 record", "ms", measure(10, 50, run -> http.millis(RECORDS, one)), "");
        table.row("HTTP produce of 1,000 records", "ms", measure(50, 50, run -> http.millis(RECORDS, many)), "");
        for (int limit : List.of(1, 500)) {
            String page = RECORDS + "?direction=backward&limit=" + limit;
            table.row("HTTP read of the newest " + limit, "ms", measure(50, 50, run -> http.millis(page, null)), "");
        }
    }

    private void measureRegistry() {
        for (int fields : List.of(5, 1_000)) {
            String versions = "/registry/subjects/s" + fields + "/versions";
            String size = "an Avro schema with " + fields + " fields";
            table.row(
                    "registering a version of " + size,
                    "ms",
                    measure(20, 20, run -> http.millis(versions, schema(fields + run))),
                    "");
            table.row("reading " + size, "ms", measure(50, 50, run -> http.millis(versions + "/latest", null)), "");
        }
    }

    private static String schema(int fields) {
        String text = IntStream.range(0, fields)
                .mapToObj("{'name':'f%d','type':'int','default':0}"::formatted)
                .collect(Collectors.joining(",", "{'type':'record','name':'R','fields':[", "]}"));
        return "{\"schema\": \"" + text.replace("'", "\\\"") + "\"}";
    }

    private void measureCommands(String size, int lines) throws IOException {
        String topic = "lines-" + lines;
        target.createTopic(topic, 12);
        Path file = Files.write(home.resolve(topic), Collections.nCopies(lines, "x".repeat(99)));
        String server = target.bootstrap();
        String count = Integer.toString(lines);
        table.row(
                "`rowlock produce` of " + size,
                "s",
                seconds(file, ours("produce", topic, "-b", server)),
                seconds(file, kafkas("ConsoleProducer", "--bootstrap-server", server, "--topic", topic)));
        table.row(
                "`rowlock consume` of " + size,
                "s",
                seconds(file, ours("consume", topic, "-b", server, "--from", "earliest", "--max-records", count)),
                seconds(
                        file,
                        kafkas(
                                "consumer.ConsoleConsumer",
                                "--bootstrap-server",
                                server,
                                "--topic",
                                topic,
                                "--from-beginning",
                                "--max-messages",
                                count)));
    }

    private List<String> ours(String... arguments) {
        List<String> command = new ArrayList<>(List.of("sh", launcher.toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private static List<String> kafkas(String tool, String... arguments) {
        return KafkaTool.command(
                List.of("-Xmx512m"),
                ProjectLayout.kafkaClassPath(),
                "org.apache.kafka.tools." + tool,
                List.of(arguments));
    }

    private static String seconds(Path input, List<String> command) {
        List<String> redirected = new ArrayList<>(List.of("sh", "-c", "\"$@\" < \"$0\" > /dev/null", input.toString()));
        redirected.addAll(command);
        return measure(1, 3, run -> {
            long begin = System.nanoTime();
            CommandResult.of(redirected, "").expectSuccess();
            return (System.nanoTime() - begin) / 1e9;
        });
    }
}
