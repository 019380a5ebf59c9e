package io.rowlock.bench.report;

import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import io.rowlock.bench.workload.CommitWorkload;
import io.rowlock.bench.workload.IdleWorkload;
import io.rowlock.bench.workload.StartupWorkload;
import io.rowlock.testkit.docs.MarkdownTable;
import java.math.BigDecimal;
import java.util.List;

/**
 * A goal for one measure of a case: a ratio to Apache Kafka's result, or an absolute value where Kafka has none.
 *
 * @param atMost whether lower is better
 */
record PerformanceGoal(BenchCase benchCase, String measure, boolean atMost, double bound) {
    static final List<PerformanceGoal> ALL = List.of(
            atMost("synced-against-unsynced", BenchWorkload.CPU_PER_GB, 0.6),
            atMost("synced-against-synced", BenchWorkload.CPU_PER_GB, 0.3),
            atLeast("synced-against-synced", BenchWorkload.MB_PER_SECOND, 4),
            atMost("produce-100b-12", BenchWorkload.CPU_PER_GB, 0.4),
            atMost("produce-100b-1000", BenchWorkload.CPU_PER_GB, 0.2),
            atMost("replicate-1k", BenchWorkload.CPU_PER_GB, 0.4),
            atMost("latency", "p99, ms", 0.5),
            atMost("start", StartupWorkload.SECONDS, 0.5),
            atMost("idle", IdleWorkload.CPU, 0.25),
            atMost("idle", IdleWorkload.MEMORY, 0.5),
            atLeast("commit-64", CommitWorkload.PER_SECOND, 1),
            atLeast("commit-1", CommitWorkload.SHARE_OF_JDBC, 0.6));

    private static PerformanceGoal atMost(String name, String measure, double bound) {
        return new PerformanceGoal(BenchCase.named(name), measure, true, bound);
    }

    private static PerformanceGoal atLeast(String name, String measure, double bound) {
        return new PerformanceGoal(BenchCase.named(name), measure, false, bound);
    }

    /** Returns a table of the measured goals and their results. */
    static String table(FinishedRuns finished) {
        MarkdownTable table = new MarkdownTable("case", "work", "measure", "aim", "Rowlock", "floor", "reached");
        for (PerformanceGoal aim : ALL) {
            PairedRuns pairs =
                    PairedRuns.largest(aim.benchCase.name(), finished).completePairs();
            if (pairs.count() > 0) {
                table.row(aim.row(pairs));
            }
        }
        return table.toString();
    }

    private String[] row(PairedRuns pairs) {
        double ours = ratio(pairs.left(), pairs);
        boolean hasFloor = !pairs.floor().isEmpty();
        double floor = hasFloor ? ratio(pairs.floor(), pairs) : Double.NaN;
        return new String[] {
            "`" + benchCase.name() + "`",
            benchCase.title(),
            measure,
            limit(),
            Spread.number(ours),
            hasFloor ? Spread.number(floor) : "",
            isMetBy(ours) ? "**yes**" : hasFloor && !isMetBy(floor) ? "no, nor by the floor" : "no"
        };
    }

    String limit() {
        return (atMost ? "≤ " : "≥ ")
                + BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString();
    }

    private double ratio(List<double[]> runs, PairedRuns pairs) {
        int column = benchCase.workload().measures().indexOf(measure);
        double theirs = Spread.of(pairs.right(), run -> run[column]).median();
        return Spread.of(runs, run -> run[column]).median() / (Double.isNaN(theirs) ? 1 : theirs);
    }

    /** Compares the rounded value, because the runs are not more precise than that. */
    boolean isMetBy(double figure) {
        double shown = Double.parseDouble(Spread.number(figure));
        return atMost ? shown <= bound : shown >= bound;
    }
}
