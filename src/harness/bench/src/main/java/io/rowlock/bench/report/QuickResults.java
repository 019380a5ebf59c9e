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
import java.util.stream.IntStream;

/** Formats the results of {@link BenchCase#QUICK}, which lead the benchmark page and the README. */
final class QuickResults {
    private static final String NONE = "No run is stored yet.\n";

    /** The README's rows, each a case and a measure. */
    private static final List<List<String>> HEADLINE = List.of(
            List.of("defaults-1k", BenchWorkload.MB_PER_SECOND),
            List.of("defaults-1000", BenchWorkload.MB_PER_SECOND),
            List.of("defaults-replicated", BenchWorkload.MB_PER_SECOND),
            List.of("defaults-consume", WarmClientWorkload.TOTAL_CPU),
            List.of("defaults-slow-sync", BenchWorkload.MB_PER_SECOND));

    /** One measure of one case. */
    record Figure(BenchCase benchCase, String measure, Spread ours, Spread theirs) {
        double ratio() {
            return ours.median() / theirs.median();
        }

        boolean higherIsBetter() {
            return measure.equals(BenchWorkload.MB_PER_SECOND);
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

    /** Returns every figure with its spread and then the machines. */
    String table() {
        if (figures.isEmpty()) {
            return NONE;
        }
        MarkdownTable table = new MarkdownTable("case", "work", "measure", "Rowlock", "Apache Kafka", "ratio");
        for (Figure figure : figures) {
            BenchCase each = figure.benchCase();
            boolean first = figure.measure().equals(each.workload().measures().get(0));
            table.row(
                    first ? "`" + each.name() + "`" : "",
                    first ? work(each) : "",
                    figure.measure(),
                    figure.ours().toString(),
                    figure.theirs().toString(),
                    Spread.number(figure.ratio()));
        }
        StringBuilder text = new StringBuilder(table.toString());
        casesByConditions.forEach((conditions, names) -> text.append("\nMeasured on %s%s.\n"
                .formatted(conditions, casesByConditions.size() == 1 ? "" : ": " + String.join(", ", names))));
        return text.toString();
    }

    /** Returns the medians of the README's rows. */
    String headline() {
        if (figures.isEmpty()) {
            return NONE;
        }
        MarkdownTable table = new MarkdownTable("work", "measure", "better is", "Rowlock", "Apache Kafka");
        figures.stream()
                .filter(figure -> HEADLINE.contains(List.of(figure.benchCase().name(), figure.measure())))
                .forEach(figure -> table.row(
                        work(figure.benchCase()),
                        figure.measure(),
                        figure.higherIsBetter() ? "higher" : "lower",
                        Spread.number(figure.ours().median()),
                        Spread.number(figure.theirs().median())));
        return table.toString();
    }

    private static String work(BenchCase each) {
        return each.workload().title()
                + (each.nodes() == 1 ? "" : ", 3 replicas on 3 nodes")
                + (each.fsync() == FsyncMode.SLOW ? ", 2 ms added to each sync" : "");
    }
}
