package io.rowlock.bench.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.bench.cli.UsageException;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates the tables and the plot of the benchmark docs. */
public final class ResultsPage {
    private static final Path DOCS = ProjectLayout.root().resolve("docs");
    private static final Path PAGE = DOCS.resolve("benchmarks.md");
    private static final Path README = DOCS.resolveSibling("README.md");
    private static final Path PLOTS = DOCS.resolve("benchmarks");

    /** The runs. */
    public static final Path RUNS = PLOTS.resolve("runs.tsv");

    /** The title of the service's rows, of which the README has one. */
    public static final String SERVICE = "an exactly-once Quarkus service";

    public static final String GROUPED = "the same with `records-per-transaction=64`";

    private ResultsPage() {}

    /** Regenerates the tables and the plot of the stored runs. */
    public static void write(FinishedRuns finished) {
        files(finished).forEach((file, content) -> {
            try {
                Files.writeString(file, content);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write " + file, e);
            }
        });
    }

    /** The files that depend on the runs, as they should be. */
    static Map<Path, String> files(FinishedRuns finished) {
        Map<Path, String> files = new LinkedHashMap<>();
        QuickResults quick = new QuickResults(finished);
        String defaults = quick.table();
        if (!quick.figures().isEmpty()) {
            files.put(PLOTS.resolve("defaults.svg"), RatioPlot.svg(quick.figures()));
            defaults = "![%s](benchmarks/defaults.svg)\n\n%s".formatted(RatioPlot.TITLE, defaults);
        }
        GeneratedParts page = new GeneratedParts(PAGE);
        String headline = quick.headline()
                + "| %s, against Kafka with Debezium | records per second | higher | %s | %s |\n"
                        .formatted(
                                SERVICE,
                                median(page, SERVICE + " | records", 3),
                                median(page, SERVICE + " | records", 4))
                + "| %s | records per second | higher | %s | %s |\n"
                        .formatted(
                                GROUPED,
                                median(page, GROUPED + " | records", 3),
                                median(page, GROUPED + " | records", 4))
                + "| failover after `kill -9` of 1 of 3 nodes | until records are acknowledged, ms | lower | %s | %s |\n"
                        .formatted(median(page, "Rowlock, kill -9", 5), median(page, "Apache Kafka, kill -9", 5));
        files.put(README, new GeneratedParts(README).with(Map.of("headline", headline)));
        files.put(PAGE, page.with("defaults", defaults));
        return files;
    }

    /** Returns a cell without its spread, from the page's first row that begins with {@code start}. Columns count from 1. */
    private static String median(GeneratedParts page, String start, int column) {
        String row = page.text()
                .lines()
                .filter(line -> line.startsWith("| " + start))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(PAGE + " has no row for " + start));
        return row.split("\\|", -1)[column].strip().split(" ", -1)[0];
    }

    /** Runs a benchmark, and writes the table that it prints to the page's part of the same name. */
    public static void writeTable(String name, Benchmark benchmark) throws IOException {
        if (!new GeneratedParts(PAGE).text().contains("<!-- generated: " + name + " -->")) {
            throw new UsageException(PAGE + " has no table for " + name + ". Remove --docs");
        }
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            benchmark.run();
        } finally {
            System.setOut(out);
            out.print(printed.toString(UTF_8));
        }
        String table = printed.toString(UTF_8)
                .lines()
                .filter(line -> line.startsWith("|"))
                // The page's first table has those cases.
                .filter(line -> BenchCase.QUICK.stream().noneMatch(each -> line.startsWith("| `" + each.name() + "`")))
                .collect(Collectors.joining("\n", "", "\n"));
        GeneratedParts page = new GeneratedParts(PAGE);
        page.write(page.with(name, table));
        write(FinishedRuns.in(RUNS));
    }

    /** Prints its results as a Markdown table. */
    public interface Benchmark {
        void run() throws IOException;
    }
}
