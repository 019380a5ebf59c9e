package io.rowlock.bench.report;

import java.util.List;
import java.util.Locale;

/** Formats repeated measurements as table rows with the minimum, median, p90 and maximum. */
public final class DistributionTable {
    public static final String HEAD = "| fault | runs | until | min, ms | median, ms | p90, ms | max, ms |\n"
            + "| --- | --- | --- | --- | --- | --- | --- |";

    private DistributionTable() {}

    /**
     * Returns one row.
     *
     * @param what the first column
     * @param until the third column
     * @param runs the measures of each run, at least one run
     * @param column the index of the measure, which is in milliseconds
     */
    public static String row(String what, String until, List<double[]> runs, int column) {
        double[] sorted = runs.stream().mapToDouble(run -> run[column]).sorted().toArray();
        return String.format(
                Locale.ROOT,
                "| %s | %d | %s | %.0f | %.0f | %.0f | %.0f |",
                what,
                sorted.length,
                until,
                percentile(sorted, 0),
                percentile(sorted, 50),
                percentile(sorted, 90),
                percentile(sorted, 100));
    }

    /** Returns the nearest-rank percentile. */
    static double percentile(double[] sorted, int percent) {
        int rank = (int) Math.ceil(percent / 100.0 * sorted.length);
        return sorted[Math.max(1, rank) - 1];
    }
}
