package io.rowlock.bench;

import io.rowlock.testkit.docs.MarkdownTable;
import java.math.BigDecimal;
import java.util.List;

/**
 * What a measure of a case is to be: as a share of Apache Kafka's, or by itself where Apache Kafka has no such figure.
 *
 * @param atMost whether less is better
 */
record Aim(BenchCase of, String measure, boolean atMost, double bound) {
    static final List<Aim> ALL = List.of(
            atMost("produce-1k", Work.CPU_PER_GB, 0.35),
            atLeast("produce-1k", Work.MB_PER_SECOND, 1.2),
            atMost("synced-against-unsynced", Work.CPU_PER_GB, 0.6),
            atMost("synced-against-synced", Work.CPU_PER_GB, 0.3),
            atLeast("synced-against-synced", Work.MB_PER_SECOND, 4),
            atMost("produce-100b-12", Work.CPU_PER_GB, 0.4),
            atMost("produce-100b-1000", Work.CPU_PER_GB, 0.2),
            atMost("replicate-1k", Work.CPU_PER_GB, 0.4),
            atMost("consume-1k", Work.CPU_PER_GB, 0.8),
            atMost("latency", "p99, ms", 0.5),
            atMost("start", Start.SECONDS, 0.5),
            atMost("idle", Idle.CPU, 0.25),
            atMost("idle", Idle.MEMORY, 0.5),
            atLeast("commit-64", Commits.PER_SECOND, 1),
            atLeast("commit-1", Commits.SHARE_OF_JDBC, 0.6));

    private static Aim atMost(String name, String measure, double bound) {
        return new Aim(BenchCase.named(name), measure, true, bound);
    }

    private static Aim atLeast(String name, String measure, double bound) {
        return new Aim(BenchCase.named(name), measure, false, bound);
    }

    /** All that were measured, beside what came of it. */
    static String table(FinishedRuns finished) {
        MarkdownTable table = new MarkdownTable("case", "work", "measure", "aim", "Rowlock", "floor", "reached");
        for (Aim aim : ALL) {
            Pairs pairs = Pairs.largest(aim.of.name(), finished).whole();
            if (pairs.count() > 0) {
                table.row(aim.row(pairs));
            }
        }
        return table.toString();
    }

    private String[] row(Pairs pairs) {
        double ours = figure(pairs.left(), pairs);
        boolean hasFloor = !pairs.floor().isEmpty();
        double floor = hasFloor ? figure(pairs.floor(), pairs) : Double.NaN;
        return new String[] {
            "`" + of.name() + "`",
            of.title(),
            measure,
            (atMost ? "≤ " : "≥ ")
                    + BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString(),
            Spread.number(ours),
            hasFloor ? Spread.number(floor) : "",
            isMetBy(ours) ? "**yes**" : hasFloor && !isMetBy(floor) ? "no, nor by the floor" : "no"
        };
    }

    private double figure(List<double[]> runs, Pairs pairs) {
        int column = of.work().measures().indexOf(measure);
        double theirs = Spread.of(pairs.right(), run -> run[column]).median();
        return Spread.of(runs, run -> run[column]).median() / (Double.isNaN(theirs) ? 1 : theirs);
    }

    /** As it is shown: no run tells a third digit. */
    private boolean isMetBy(double figure) {
        double shown = Double.parseDouble(Spread.number(figure));
        return atMost ? shown <= bound : shown >= bound;
    }
}
