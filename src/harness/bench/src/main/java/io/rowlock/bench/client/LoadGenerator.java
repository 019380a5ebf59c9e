package io.rowlock.bench.client;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.systemtest.process.CommandResult;
import io.rowlock.testkit.project.ProjectLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the load clients as separate processes. They are the same for every broker, and use the default settings of
 * Kafka's clients.
 */
public final class LoadGenerator {
    /**
     * The result that a client reports.
     *
     * @param megabytesPerSecond payload throughput, where 1 MB is 10^6 bytes
     * @param p99Ms the 99th percentile of the time to an acknowledgment
     */
    public record Measured(double megabytesPerSecond, double p99Ms) {}

    private static final Pattern PRODUCED = Pattern.compile(
            "^(\\d+) records sent, ([\\d.]+) records/sec .* (\\d+) ms 99th, (\\d+) ms 99\\.9th\\.?$",
            Pattern.MULTILINE);
    private static final Pattern CONSUMED =
            Pattern.compile("^consumed (\\d+) records in ([\\d.]+) s$", Pattern.MULTILINE);

    private static final Pattern COMMITTED =
            Pattern.compile("^committed (\\d+) times in ([\\d.]+) s$", Pattern.MULTILINE);

    private static final Pattern LATENCIES = Pattern.compile("^latencies in ms: ([\\d. E-]+)$", Pattern.MULTILINE);
    private static final Pattern ANSWERED =
            Pattern.compile("^answered (\\d+) batches in ([\\d.]+) s$", Pattern.MULTILINE);

    private static final Duration LIMIT = Duration.ofMinutes(10);

    private LoadGenerator() {}

    /** Kafka's own ProducerPerformance, acks=all. */
    public static Measured produce(BenchTarget to, String topic, int recordBytes, int records, String compression) {
        List<String> command =
                java("-cp", ProjectLayout.kafkaClassPath(), "org.apache.kafka.tools.ProducerPerformance");
        command.addAll(List.of("--bootstrap-server", to.bootstrap(), "--topic", topic));
        command.addAll(List.of("--num-records", Integer.toString(records)));
        command.addAll(List.of("--record-size", Integer.toString(recordBytes), "--throughput", "-1"));
        command.addAll(List.of("--command-property", "acks=all", "compression.type=" + compression));
        return produced(run(command), recordBytes, records);
    }

    /** Reads the tool's last line, which sums up the whole run. */
    public static Measured produced(String output, int recordBytes, int records) {
        Matcher line = PRODUCED.matcher(output);
        while (line.find()) {
            if (Integer.parseInt(line.group(1)) == records) {
                double perSecond = Double.parseDouble(line.group(2));
                return new Measured(perSecond * recordBytes / 1e6, Double.parseDouble(line.group(3)));
            }
        }
        throw new IllegalStateException("the client printed no summary line for " + records + " records:\n" + output);
    }

    /** A stock consumer that reads a topic of one partition from the beginning; seconds that it took. */
    public static double consume(BenchTarget from, String topic, int records) {
        Matcher line = run(ConsumeAll.class, CONSUMED, from.bootstrap(), topic, "1", Integer.toString(records));
        return Double.parseDouble(line.group(2));
    }

    /** {@link OpenLoop}; latencies in ms at its percentiles, of all but the first records. */
    public static double[] openLoop(BenchTarget with, String topic, int rate, int first, int records, int consumers) {
        Matcher line = run(
                OpenLoop.class,
                LATENCIES,
                with.bootstrap(),
                topic,
                Integer.toString(rate),
                Integer.toString(first),
                Integer.toString(records),
                Integer.toString(consumers));
        return Arrays.stream(line.group(1).split(" "))
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    /** {@link ManyConnections}; seconds that it took. */
    public static double produceOver(BenchTarget to, String topic, int connections, int batches) {
        Matcher line = run(
                ManyConnections.class,
                ANSWERED,
                Integer.toString(to.server().clientPort()),
                topic,
                Integer.toString(connections),
                Integer.toString(batches));
        return Double.parseDouble(line.group(2));
    }

    /**
     * Stock consumers, each with a group and a partition of its own, that commit synchronously.
     *
     * @param commits of each consumer
     * @return commits per second of all, after a warm-up of a quarter of them
     */
    public static double commit(BenchTarget to, String topic, int consumers, int commits) {
        Matcher line = run(
                CommitLoop.class,
                COMMITTED,
                to.bootstrap(),
                topic,
                Integer.toString(consumers),
                Integer.toString(commits));
        return Long.parseLong(line.group(1)) / Double.parseDouble(line.group(2));
    }

    /** Runs one of this package's clients, and parses its summary line. */
    private static Matcher run(Class<?> client, Pattern summary, String... arguments) {
        List<String> command = java("-cp", System.getProperty("java.class.path"), client.getName());
        command.addAll(List.of(arguments));
        String output = run(command);
        Matcher line = summary.matcher(output);
        if (!line.find()) {
            throw new IllegalStateException("the client printed no summary line:\n" + output);
        }
        return line;
    }

    private static String run(List<String> command) {
        return CommandResult.of(command, "", LIMIT).expectSuccess().out();
    }

    private static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xms512m", "-Xmx512m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn"));
        command.addAll(List.of(arguments));
        return command;
    }
}
