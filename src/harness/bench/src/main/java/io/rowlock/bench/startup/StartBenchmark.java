package io.rowlock.bench.startup;

import io.rowlock.bench.broker.InstalledNode;
import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.client.MetadataProbe;
import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.bench.measure.ProcessMemory;
import io.rowlock.bench.report.Spread;
import io.rowlock.systemtest.process.ImageJava;
import io.rowlock.systemtest.process.PostgresAccess;
import io.rowlock.systemtest.process.PostgresServer;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.wait.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Measures the start and the memory of an empty node, and the time of one command. */
public final class StartBenchmark {

    public static final String USAGE = """
            start             measures the start of an empty node from the jar, and with the image's AOT cache
              --native FILE   also measures this native executable
            """;

    private static final int RUNS = 5;
    private static final int SETTLE_MILLIS = 1_000;
    private static final Path HOME = ProjectLayout.root().resolve("src/harness/bench/target/processes/start");
    private static final Path NODE = HOME.resolve("node");

    record StartMeasurement(double startSeconds, double residentMebibytes, double commandMillis) {}

    private StartBenchmark() {}

    public static void run(String... arguments) {
        Map<String, List<StartMeasurement>> columns = new LinkedHashMap<>();
        if (arguments.length > 0) {
            Path executable = executable(arguments);
            columns.put(
                    "native executable",
                    measure(postgres -> InstalledNode.nativeExecutable(NODE, executable, postgres)));
        }
        columns.put(
                "jar on Java " + Runtime.version().feature(), measure(postgres -> InstalledNode.jar(NODE, postgres)));
        if (ImageJava.home().isPresent()) {
            columns.put(
                    "the image's Java and AOT cache",
                    measure(postgres -> InstalledNode.image(NODE, List.of(), postgres)));
        } else {
            System.err.println(ImageJava.MISSING + ", so the AOT cache is not measured");
        }
        System.out.println("| measure | " + String.join(" | ", columns.keySet()) + " |");
        System.out.println("| --- |" + " --- |".repeat(columns.size()));
        printRow("from the launch to the first Metadata response, s", columns, StartMeasurement::startSeconds);
        printRow("resident memory 1 s later, MiB", columns, StartMeasurement::residentMebibytes);
        printRow("`rowlock topic list` as a whole process, ms", columns, StartMeasurement::commandMillis);
    }

    private static Path executable(String... arguments) {
        if (arguments.length != 2 || !arguments[0].equals("--native")) {
            throw new UsageException("the only option of start is --native FILE");
        }
        Path executable = Path.of(arguments[1]);
        if (!Files.isRegularFile(executable) || !Files.isExecutable(executable)) {
            throw new UsageException(executable + " is not an executable file");
        }
        return executable;
    }

    private static List<StartMeasurement> measure(Function<PostgresAccess, InstalledNode> install) {
        ServerProcess.deleteTree(HOME);
        try (PostgresServer postgres = PostgresServer.start(HOME.resolve("postgres"));
                InstalledNode node = install.apply(postgres.access())) {
            // Creates the schema and, for the image, the AOT cache.
            node.launch();
            awaitMetadata(node);
            node.stop();
            List<StartMeasurement> runs = new ArrayList<>();
            for (int run = 0; run < RUNS; run++) {
                runs.add(measureOnce(node));
            }
            return runs;
        }
    }

    static StartMeasurement measureOnce(InstalledNode node) {
        long launched = System.nanoTime();
        node.launch();
        awaitMetadata(node);
        double startSeconds = (System.nanoTime() - launched) / 1e9;
        SideBySide.sleep(SETTLE_MILLIS);
        double residentMebibytes = ProcessMemory.resident(node.pid()) / (1 << 20);
        long called = System.nanoTime();
        node.run("topic", "list", "-b", node.bootstrap()).expectSuccess();
        double commandMillis = (System.nanoTime() - called) / 1e6;
        node.stop();
        return new StartMeasurement(startSeconds, residentMebibytes, commandMillis);
    }

    private static void awaitMetadata(InstalledNode node) {
        Wait.await("the node responds or exits")
                .pollInterval(Duration.ofMillis(2))
                .until(() -> MetadataProbe.responds(node.clientPort()) || !node.isAlive());
        if (!node.isAlive()) {
            throw new IllegalStateException(
                    "the node exited with code " + node.awaitExit(Duration.ofSeconds(1)) + "\n" + node.output());
        }
    }

    private static void printRow(
            String title, Map<String, List<StartMeasurement>> columns, ToDoubleFunction<StartMeasurement> measure) {
        System.out.println(columns.values().stream()
                .map(runs -> Spread.number(Spread.of(runs, measure).median()))
                .collect(Collectors.joining(" | ", "| " + title + " | ", " |")));
    }
}
