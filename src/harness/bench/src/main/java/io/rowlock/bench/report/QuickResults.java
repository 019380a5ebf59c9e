package io.rowlock.bench.report;

import io.rowlock.bench.broker.FsyncMode;
import io.rowlock.bench.report.PairedRuns.Side;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import io.rowlock.bench.workload.WarmClientWorkload;
import io.rowlock.testkit.docs.MarkdownTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the results of {@link BenchCase#QUICK}, which lead the benchmark page and the README. */
final class QuickResults {
    private static final String NONE = "No run is stored yet.\n";

    /** The aims for the ratio to Apache Kafka, by case and measure. */
    private static final Map<List<String>, Double> RATIO_AIMS = Map.ofEntries(
            aim("defaults-1k", WarmClientWorkload.TOTAL_CPU, 0.8),
            aim("defaults-1k", BenchWorkload.MB_PER_SECOND, 0.95),
            aim("defaults-100b", WarmClientWorkload.TOTAL_CPU, 0.7),
            aim("defaults-100b", BenchWorkload.MB_PER_SECOND, 0.95),
            aim("defaults-1000", WarmClientWorkload.TOTAL_CPU, 0.5),
            aim("defaults-1000", BenchWorkload.MB_PER_SECOND, 1.2),
            aim("defaults-replicated", WarmClientWorkload.TOTAL_CPU, 0.5),
            aim("defaults-replicated", BenchWorkload.MB_PER_SECOND, 1.3),
            aim("defaults-latency", WarmClientWorkload.P99, 1),
            aim("defaults-consume", WarmClientWorkload.TOTAL_CPU, 0.45),
            aim("unsynced-1k", WarmClientWorkload.TOTAL_CPU, 0.42));

    /** The aims for Rowlock's own value. */
    private static final Map<List<String>, Double> VALUE_AIMS = Map.ofEntries(
            aim("defaults-latency", WarmClientWorkload.P99, 10),
            aim("defaults-peak", WarmClientWorkload.MILLION_RECORDS, 3));

    /** One measure of one case. */
    record Figure(BenchCase benchCase, String measure, Spread ours, Spread theirs) {
        double ratio() {
            return ours.median() / theirs.median();
        }

        boolean higherIsBetter() {
            return measure.equals(BenchWorkload.MB_PER_SECOND) || measure.equals(WarmClientWorkload.MILLION_RECORDS);
        }
    }

    private final List<Figure> figures = new ArrayList<>();
    private final Map<String, List<String>> casesByConditions = new LinkedHashMap<>();

    QuickResults(FinishedRuns finished) {
        for (BenchCase each : BenchCase.QUICK) {
            PairedRuns pairs = PairedRuns.largest(each.name(), finished).completePairs();
            if (pairs.count() > 0) {
                add(each, pairs);
                String conditions = "%s; %s at scale %s"
                        .formatted(
                                finished.noteOf(Side.RIGHT.of(each.name())),
                                BenchWorkload.count(pairs.count(), "pair"),
                                pairs.scale());
                casesByConditions
                        .computeIfAbsent(conditions, any -> new ArrayList<>())
                        .add("`" + each.name() + "`");
            }
        }
    }

    private static Map.Entry<List<String>, Double> aim(String name, String measure, double bound) {
        return Map.entry(List.of(name, measure), bound);
    }

    private void add(BenchCase each, PairedRuns pairs) {
        List<String> measures = each.workload().measures();
        IntStream.range(0, measures.size())
                .mapToObj(i -> new Figure(
                        each,
                        measures.get(i),
                        Spread.of(pairs.left(), run -> run[i]),
                        Spread.of(pairs.right(), run -> run[i])))
                .forEach(figures::add);
    }

    List<Figure> figures() {
        return figures;
    }

    /** Returns every figure with its spread and its aims, and then the machines. */
    String table() {
        if (figures.isEmpty()) {
            return NONE;
        }
        MarkdownTable table = new MarkdownTable("case", "work", "measure", "Rowlock", "Apache Kafka", "ratio", "aim");
        for (Figure figure : figures) {
            BenchCase each = figure.benchCase();
            boolean first = figure.measure().equals(each.workload().measures().get(0));
            table.row(
                    first ? "`" + each.name() + "`" : "",
                    first ? work(each) : "",
                    figure.measure(),
                    figure.ours().toString(),
                    figure.theirs().toString(),
                    Spread.number(figure.ratio()),
                    aims(figure));
        }
        StringBuilder text = new StringBuilder(table.toString());
        casesByConditions.forEach((conditions, names) -> text.append("\nMeasured on %s%s.\n"
                .formatted(conditions, casesByConditions.size() == 1 ? "" : ": " + String.join(", ", names))));
        return text.toString();
    }

    /** Returns one row for each case, with the medians of its measures. */
    String headline() {
        if (figures.isEmpty()) {
            return NONE;
        }
        MarkdownTable table = new MarkdownTable("work", "CPU per GB", "throughput or latency");
        figures.stream()
                .collect(Collectors.groupingBy(Figure::benchCase, LinkedHashMap::new, Collectors.toList()))
                .forEach((each, own) -> table.row(work(each), medians(own, true), medians(own, false)));
        return table.toString();
    }

    private static String medians(List<Figure> figures, boolean ofCpu) {
        return figures.stream()
                .filter(figure -> figure.measure().equals(WarmClientWorkload.TOTAL_CPU) == ofCpu)
                .findFirst()
                .map(figure -> "%s (%s)".formatted(Spread.number(figure.ratio()), withUnit(figure)))
                .orElse("");
    }

    private static String withUnit(Figure figure) {
        String value = Spread.number(figure.ours().median());
        return switch (figure.measure()) {
            case WarmClientWorkload.TOTAL_CPU -> value + " s";
            case WarmClientWorkload.P99 -> "p99 of " + value + " ms";
            case BenchWorkload.MB_PER_SECOND -> value + " MB/s";
            default -> value + " " + figure.measure();
        };
    }

    private static String work(BenchCase each) {
        return each.workload().title()
                + (each.nodes() == 1 ? "" : ", 3 replicas on 3 nodes")
                + (each.fsync() == FsyncMode.ROWLOCK ? "" : ", " + each.fsync());
    }

    private static String aims(Figure figure) {
        List<String> key = List.of(figure.benchCase().name(), figure.measure());
        return Stream.concat(
                        Stream.ofNullable(RATIO_AIMS.get(key))
                                .map(bound -> verdict("ratio", figure, figure.ratio(), bound)),
                        Stream.ofNullable(VALUE_AIMS.get(key))
                                .map(bound ->
                                        verdict("Rowlock", figure, figure.ours().median(), bound)))
                .collect(Collectors.joining("; "));
    }

    private static String verdict(String subject, Figure figure, double value, double bound) {
        PerformanceGoal goal =
                new PerformanceGoal(figure.benchCase(), figure.measure(), !figure.higherIsBetter(), bound);
        return "%s %s: %s".formatted(subject, goal.limit(), goal.isMetBy(value) ? "**met**" : "missed");
    }
}
