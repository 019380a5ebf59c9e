package io.rowlock.bench.comparison;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.measure.ProfileSummary;
import io.rowlock.bench.measure.Profiler;
import io.rowlock.bench.report.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Runs a load on Rowlock and on Kafka in turns, and prints the rows of a table.
 *
 * @param profiles whether one more run prints Rowlock's CPU profile to standard error
 */
public record LoadComparison(BenchTarget rowlock, BenchTarget kafka, boolean profiles) {

    public static final String HEAD = "| case | measure | Rowlock | Kafka | ratio |\n| --- | --- | --- | --- | --- |";

    /** One run. CPU times are microseconds for each commit or record. */
    private record Run(double perSecond, double brokerCpu, double postgresCpu) {}

    public void compare(String title, String unit, Function<BenchTarget, Load> loads, int warmUps, int runs) {
        List<Run> ours = new ArrayList<>();
        List<Run> theirs = new ArrayList<>();
        try (Load onRowlock = loads.apply(rowlock);
                Load onKafka = loads.apply(kafka)) {
            for (int run = -warmUps; run < runs; run++) {
                Run our = runOnce(rowlock, onRowlock);
                Run their = runOnce(kafka, onKafka);
                if (run >= 0) {
                    ours.add(our);
                    theirs.add(their);
                }
            }
            if (profiles) {
                onRowlock.prepare();
                System.err.print(ProfileSummary.of(
                        Profiler.stacks(rowlock, title.replaceAll("\\W+", "-"), () -> count(onRowlock))));
            }
        }
        if (runs > 0) {
            print(title, unit + "s per second", ours, theirs, Run::perSecond);
            print(title, "CPU per " + unit + ", µs", ours, theirs, run -> run.brokerCpu() + run.postgresCpu());
            System.out.printf("| %s | of that, PostgreSQL | %s | | |%n", title, Spread.of(ours, Run::postgresCpu));
        }
    }

    /** The names of the results of {@link #measure}. */
    public static List<String> measures(String unit) {
        return List.of(unit + "s per second", "CPU per " + unit + ", µs", "of that, PostgreSQL");
    }

    /** Does one run. */
    public static double[] measure(BenchTarget target, Load load) {
        Run run = runOnce(target, load);
        return new double[] {run.perSecond(), run.brokerCpu() + run.postgresCpu(), run.postgresCpu()};
    }

    private static Run runOnce(BenchTarget target, Load load) {
        load.prepare();
        double broker = target.brokerCpuSeconds();
        double postgres = target.postgresCpuSeconds();
        long start = System.nanoTime();
        long count = count(load);
        return new Run(
                count * 1e9 / (System.nanoTime() - start),
                (target.brokerCpuSeconds() - broker) * 1e6 / count,
                (target.postgresCpuSeconds() - postgres) * 1e6 / count);
    }

    private static void print(
            String title, String measure, List<Run> ours, List<Run> theirs, ToDoubleFunction<Run> value) {
        Spread our = Spread.of(ours, value);
        Spread their = Spread.of(theirs, value);
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %s | %.2f |%n",
                title,
                measure,
                our,
                their,
                our.median() / their.median());
    }

    private static long count(Load load) {
        try {
            return load.run();
        } catch (ExecutionException e) {
            throw new IllegalStateException("A client failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }
}
