package io.rowlock.bench.report;

import io.rowlock.bench.broker.FsyncMode;
import io.rowlock.bench.client.OpenLoop;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import io.rowlock.bench.workload.ConnectionsWorkload;
import io.rowlock.bench.workload.FixedRateWorkload;
import io.rowlock.bench.workload.ProduceWorkload;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A series of cases that differ in one parameter, for plotting their first measure. Cases are selected by their
 * properties.
 *
 * @param name the name of the plot's file
 * @param title the title of the x axis
 * @param position a case's x value, or NaN if the case is not on this curve
 * @param label formats an x value
 */
record Curve(String name, String title, ToDoubleFunction<BenchCase> position, DoubleFunction<String> label) {
    static final List<Curve> ALL = List.of(
            new Curve(
                    "partitions",
                    "partitions of the topic (records of 1 KiB)",
                    each -> isPlain(each)
                                    && each.workload() instanceof ProduceWorkload produce
                                    && produce.recordBytes() == 1_024
                            ? produce.partitions()
                            : Double.NaN,
                    Curve::thousands),
            new Curve(
                    "record-size",
                    "size of a record (one partition)",
                    each -> isPlain(each)
                                    && each.workload() instanceof ProduceWorkload produce
                                    && produce.partitions() == 1
                            ? produce.recordBytes()
                            : Double.NaN,
                    bytes -> BenchWorkload.size((int) bytes)),
            new Curve(
                    "connections",
                    "connections that write at once",
                    each -> each.workload() instanceof ConnectionsWorkload work ? work.connections() : Double.NaN,
                    Curve::thousands),
            new Curve(
                    "consumers",
                    "consumers that read each record as it comes",
                    each -> isPlain(each) && each.workload() instanceof FixedRateWorkload steady
                            ? steady.consumers()
                            : Double.NaN,
                    Curve::thousands));

    private static boolean isPlain(BenchCase each) {
        boolean compressed = each.workload() instanceof ProduceWorkload produce
                && !produce.compression().equals("none");
        return each.nodes() == 1 && each.fsync() == FsyncMode.NEITHER && !compressed;
    }

    private static String thousands(double number) {
        return number < 1_000 ? "%.0f".formatted(number) : "%.0fk".formatted(number / 1_000);
    }

    /** Returns the points from left to right. All have the same scale, because longer runs cost less per byte. */
    List<Plot.Point> points(FinishedRuns finished) {
        List<BenchCase> measured = BenchCase.ALL.stream()
                .filter(each -> !Double.isNaN(position.applyAsDouble(each)))
                .sorted(Comparator.comparingDouble(position))
                .filter(each -> PairedRuns.largest(each.name(), finished).count() > 0)
                .toList();
        double scale = measured.stream()
                .mapToDouble(each -> PairedRuns.largest(each.name(), finished).scale())
                .min()
                .orElse(1);
        return measured.stream()
                .filter(each -> PairedRuns.of(each.name(), scale, finished).count() > 0)
                .map(each -> point(
                        position.applyAsDouble(each),
                        label.apply(position.applyAsDouble(each)),
                        PairedRuns.of(each.name(), scale, finished).completePairs(),
                        0))
                .toList();
    }

    /** Returns the latency percentiles of a case as points. */
    static List<Plot.Point> latencies(BenchCase each, FinishedRuns finished) {
        PairedRuns pairs = PairedRuns.largest(each.name(), finished).completePairs();
        if (pairs.count() == 0) {
            return List.of();
        }
        // The last one is the maximum, which has no place on such an axis.
        return IntStream.range(0, OpenLoop.PERCENTILES.size() - 1)
                .mapToObj(i -> point(
                        100 / (100 - OpenLoop.PERCENTILES.get(i)),
                        "p" + Double.toString(OpenLoop.PERCENTILES.get(i)).replace(".0", ""),
                        pairs,
                        i + 1))
                .toList();
    }

    private static Plot.Point point(double x, String label, PairedRuns pairs, int measure) {
        return new Plot.Point(
                x, label, Spread.of(pairs.left(), run -> run[measure]), Spread.of(pairs.right(), run -> run[measure]));
    }
}
