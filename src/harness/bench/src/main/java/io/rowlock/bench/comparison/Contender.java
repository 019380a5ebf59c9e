package io.rowlock.bench.comparison;

import io.rowlock.bench.broker.BenchTarget;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * One of the systems that do the same work in turns.
 *
 * @param jvms the process ids of its JVMs, for the profiler
 * @param run does one run, and returns its measures
 */
public record Contender(List<Long> jvms, Callable<double[]> run) {

    public static Contender of(BenchTarget broker, Callable<double[]> run) {
        return new Contender(List.of(broker.server().pid()), run);
    }

    /** Does one run, and returns its measures. */
    public double[] measure() {
        try {
            return run.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        } catch (Exception e) {
            throw new IllegalStateException("A run failed", e);
        }
    }
}
