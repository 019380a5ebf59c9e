package io.rowlock.bench.comparison;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.measure.Profiler;
import io.rowlock.bench.report.Spread;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs cases on one broker. A run starts when the broker is idle. Its topic is deleted afterwards, so that the page
 * cache does not grow, and no write-back disturbs the next run. Not thread-safe.
 */
public final class CaseRunner implements AutoCloseable {
    /** The JIT recompiles code for the second client and topic, and partly for the third. */
    private static final int RUNS_TO_WARM_UP = 3;

    /** A broker is warm when its JIT compilers take less than this share of its CPU time in a run. */
    private static final double WARM_JIT_SHARE = 0.05;

    private final BenchTarget target;
    private @Nullable String topic;
    private double jitShare;
    private int runs;

    public CaseRunner(BenchTarget target) {
        this.target = target;
    }

    public BenchTarget target() {
        return target;
    }

    /**
     * Does discarded runs until all brokers are warm. They take turns, so that each gets the same number of runs.
     *
     * @param limit the time for each broker after which no further run starts. New brokers get more: n nodes have n
     *     times the code to compile, and each has 1/n of the CPUs
     */
    static void warmUp(List<CaseRunner> runners, BenchCase each, double scale, Duration limit) {
        boolean fresh = runners.stream().anyMatch(runner -> runner.runs == 0);
        long end = System.nanoTime() + limit.toNanos() * runners.size() * (fresh ? 3 + each.nodes() * each.nodes() : 1);
        do {
            for (CaseRunner runner : runners) {
                var unused = runner.run(each, scale * each.workload().warmUpShare(), "warm-up", Supplier::get);
            }
        } while (runners.stream().anyMatch(runner -> runner.needsWarmUp(end)));
    }

    private boolean needsWarmUp(long endNanos) {
        return runs < RUNS_TO_WARM_UP || (jitShare > WARM_JIT_SHARE && System.nanoTime() < endNanos);
    }

    /** Returns the measures of one run. */
    public double[] run(BenchCase each, double scale) {
        return run(each, scale, "run", Supplier::get);
    }

    /** Does a run under the profiler, and returns its stacks. */
    List<String> profile(BenchCase each, double scale) {
        List<String> stacks = new ArrayList<>();
        var unused = run(each, scale, "profile", work -> {
            AtomicReference<double[]> measured = new AtomicReference<>(new double[0]);
            stacks.addAll(Profiler.stacks(target, each.name(), () -> measured.set(work.get())));
            return Objects.requireNonNull(measured.get());
        });
        return stacks;
    }

    private double[] run(BenchCase each, double scale, String kind, Function<Supplier<double[]>, double[]> invoker) {
        BenchWorkload work = each.workload();
        runs++;
        long begin = System.nanoTime();
        String name = preparedTopic(work, scale);
        CpuUsage.awaitQuiet(target);
        double jit = target.jitCpuSeconds();
        double cpu = target.brokerCpuSeconds();
        double[] measured = invoker.apply(() -> work.run(target, name, scale));
        jitShare = (target.jitCpuSeconds() - jit) / (target.brokerCpuSeconds() - cpu);
        if (!work.reusesTopic()) {
            deleteTopic();
        }
        System.err.printf(
                Locale.ROOT,
                "%s %s %s %s, JIT %.0f %%, %.1f s%n",
                each.name(),
                target.name(),
                kind,
                Arrays.stream(measured).mapToObj(Spread::number).toList(),
                100 * jitShare,
                (System.nanoTime() - begin) / 1e9);
        return measured;
    }

    private String preparedTopic(BenchWorkload work, double scale) {
        if (topic == null) {
            String name = "bench-" + runs;
            target.createTopic(name, work.partitions());
            work.prepare(target, name, scale);
            if (work.reusesTopic()) {
                target.syncFileSystem();
            }
            topic = name;
        }
        return topic;
    }

    /** Deletes the current topic, if there is one. Call it at the end of a case. */
    public void deleteTopic() {
        if (topic != null) {
            target.deleteTopicAndFiles(topic);
            topic = null;
        }
    }

    @Override
    public void close() {
        target.close();
    }
}
