package io.rowlock.bench.report;

import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Formats the results of the side-by-side comparison as a Markdown table. */
public final class ComparisonTable {
    private ComparisonTable() {}

    public static String head(String left, String right) {
        return "| work | measure | " + left + ": median (min to max) | " + right + ": median (min to max) | ratio |\n"
                + "| --- | --- | --- | --- | --- |";
    }

    /** Returns one row for each measure of a case, or nothing if no pair is complete. */
    public static String rows(BenchCase each, PairedRuns pairs) {
        StringBuilder rows = new StringBuilder();
        String title =
                "%s (%s, scale %s)".formatted(each.title(), BenchWorkload.count(pairs.count(), "pair"), pairs.scale());
        List<String> measures = pairs.count() == 0 ? List.of() : each.workload().measures();
        for (int i = 0; i < measures.size(); i++) {
            int column = i;
            append(rows, i == 0 ? title : "", measures.get(i), pairs.left(), pairs.right(), run -> run[column]);
        }
        return rows.toString();
    }

    /** One line: how both sides did in one measure. */
    private static void append(
            StringBuilder rows,
            String work,
            String measure,
            List<double[]> left,
            List<double[]> right,
            ToDoubleFunction<double[]> value) {
        Spread ours = Spread.of(left, value);
        Spread theirs = Spread.of(right, value);
        String ratio = theirs.median() == 0 ? "" : Spread.number(ours.median() / theirs.median());
        rows.append("| %s | %s | %s | %s | %s |\n".formatted(work, measure, ours, theirs, ratio));
    }
}
