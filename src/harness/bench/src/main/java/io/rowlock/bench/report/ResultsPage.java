package io.rowlock.bench.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.bench.cli.UsageException;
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
        files.put(README, new GeneratedParts(README).with(Map.of("headline", quick.headline())));
        files.put(PAGE, new GeneratedParts(PAGE).with("defaults", defaults));
        return files;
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
                .collect(Collectors.joining("\n", "", "\n"));
        GeneratedParts page = new GeneratedParts(PAGE);
        page.write(page.with(name, table));
    }

    /** Prints its results as a Markdown table. */
    public interface Benchmark {
        void run() throws IOException;
    }
}
