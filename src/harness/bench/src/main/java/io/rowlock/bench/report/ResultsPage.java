package io.rowlock.bench.report;

import io.rowlock.bench.measure.CpuCategory;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the tables and plots of the benchmark docs from the stored runs. */
public final class ResultsPage {
    private static final Path DOCS = ProjectLayout.root().resolve("docs");
    private static final Path PAGE = DOCS.resolve("benchmarks.md");
    private static final Path README = DOCS.resolveSibling("README.md");
    private static final Path PLOTS = DOCS.resolve("benchmarks");
    private static final Path APPENDIX = PLOTS.resolve("results.md");

    /** The runs. */
    public static final Path RUNS = PLOTS.resolve("runs.tsv");

    private ResultsPage() {}

    /** Regenerates the tables and the plots. */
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
        StringBuilder images = new StringBuilder();
        for (Curve curve : Curve.ALL) {
            plot(files, images, curve.name(), curve.title(), "broker CPU, s per GB", curve.points(finished));
        }
        BenchCase.ALL.stream()
                .filter(each -> each.name().equals("latency"))
                .forEach(each -> plot(
                        files,
                        images,
                        each.name(),
                        "percentile of the records (case " + each.name() + ")",
                        "end to end, ms",
                        Curve.latencies(each, finished)));
        QuickResults quick = new QuickResults(finished);
        String defaults = quick.table();
        if (!quick.figures().isEmpty()) {
            files.put(PLOTS.resolve("defaults.svg"), RatioPlot.svg(quick.figures()));
            defaults = "![%s](benchmarks/defaults.svg)\n\n%s".formatted(RatioPlot.TITLE, defaults);
        }
        files.put(README, new GeneratedParts(README).with(Map.of("headline", quick.headline())));
        files.put(
                PAGE,
                new GeneratedParts(PAGE)
                        .with(Map.of(
                                "defaults",
                                defaults,
                                "aims",
                                PerformanceGoal.table(finished),
                                "plots",
                                images.toString(),
                                "pieces",
                                HotPathTable.of(PLOTS.resolve("pieces.csv")))));
        Map<String, String> appendix = Map.of("records", table(finished), "profiles", profiles(finished));
        files.put(APPENDIX, new GeneratedParts(APPENDIX).with(appendix));
        return files;
    }

    private static void plot(
            Map<Path, String> files,
            StringBuilder images,
            String name,
            String xTitle,
            String yTitle,
            List<Plot.Point> points) {
        if (points.size() > 1) {
            files.put(PLOTS.resolve(name + ".svg"), Plot.svg(xTitle, yTitle, points));
            images.append("![%s by %s](benchmarks/%s.svg)\n".formatted(yTitle, xTitle, name));
        }
    }

    private static String profiles(FinishedRuns finished) {
        MarkdownTable table =
                new MarkdownTable(Stream.concat(Stream.of("case", "samples"), CpuCategory.titles().stream())
                        .toArray(String[]::new));
        for (BenchCase each : BenchCase.ALL) {
            double scale = PairedRuns.largest(each.name(), finished).scale();
            for (double[] samples : PairedRuns.runs(each.profileSeries(), scale, finished)) {
                double all = Arrays.stream(samples).sum();
                Stream<String> shares = Arrays.stream(samples).mapToObj(some -> "%.0f %%".formatted(100 * some / all));
                table.row(Stream.concat(Stream.of("`" + each.name() + "`", "%.0f".formatted(all)), shares)
                        .toArray(String[]::new));
            }
        }
        return table.toString();
    }

    /** Returns one table for each machine. */
    private static String table(FinishedRuns finished) {
        Map<String, String> rows = new LinkedHashMap<>();
        for (BenchCase each : BenchCase.FURTHER) {
            PairedRuns pairs = PairedRuns.largest(each.name(), finished).completePairs();
            if (pairs.count() > 0) {
                rows.merge(
                        finished.noteOf(PairedRuns.Side.RIGHT.of(each.name())),
                        ComparisonTable.rows(each, pairs),
                        String::concat);
            }
        }
        return rows.entrySet().stream()
                .map(machine -> "%s.\n\n%s\n%s"
                        .formatted(
                                machine.getKey(), ComparisonTable.head("Rowlock", "Apache Kafka"), machine.getValue()))
                .collect(Collectors.joining("\n"));
    }
}
