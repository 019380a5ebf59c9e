package io.rowlock.bench.comparison;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.measure.CpuCategory;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.measure.Profiler;
import io.rowlock.bench.workload.BenchCase;
import io.rowlock.bench.workload.BenchWorkload;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Function;

/** Runs cases on one broker. Each run gets a new topic, and starts when the broker is idle. Not thread-safe. */
final class CaseRunner implements AutoCloseable {
    /**
     * The number of topics that are retained after their runs. A virtual machine may return the page cache of a deleted
     * topic to its host, and getting it back costs the next run several times as much as its writes.
     */
    private static final int RETAINED_TOPICS = 8;

    /** Topics with more partitions are deleted at once, because they would load the broker during later runs. */
    private static final int RETAINED_PARTITIONS_MAX = 100;

    /** The JIT recompiles code for the second client and topic, and partly for the third. */
    private static final int RUNS_TO_WARM_UP = 3;

    private final BenchTarget target;
    private final Deque<String> retainedTopics = new ArrayDeque<>();
    private int runs;

    CaseRunner(BenchTarget target) {
        this.target = target;
    }

    /**
     * Does at least one discarded run. A new broker gets more, and a cluster most, because each node sees only part of
     * the requests.
     */
    void warmUp(BenchCase each, double scale) {
        do {
            var unused = run(each, scale);
        } while (runs < RUNS_TO_WARM_UP * each.nodes());
    }

    /** Returns the measures of one run, or NaNs if the broker cannot run the case. */
    double[] run(BenchCase each, double scale) {
        return onNewTopic(each, scale, topic -> each.workload().run(target, topic, scale));
    }

    /** A run under the profiler; the samples of each {@link CpuCategory}. */
    double[] profile(BenchCase each, double scale) {
        return onNewTopic(
                each,
                scale,
                topic -> CpuCategory.samples(Profiler.stacks(
                        target, each.name(), () -> each.workload().run(target, topic, scale))));
    }

    private double[] onNewTopic(BenchCase each, double scale, Function<String, double[]> run) {
        BenchWorkload work = each.workload();
        String topic = "bench-" + runs++;
        if (target.servers().isEmpty()) {
            return work.measures().stream().mapToDouble(measure -> Double.NaN).toArray();
        }
        target.createTopic(topic, work.partitions());
        work.prepare(target, topic, scale);
        CpuUsage.awaitQuiet(target);
        double[] measured = run.apply(topic);
        System.err.println(each.name() + " " + target.name() + " " + Arrays.toString(measured));
        if (work.partitions() > RETAINED_PARTITIONS_MAX) {
            target.deleteTopic(topic);
            SideBySide.settle();
        } else {
            retainedTopics.add(topic);
        }
        if (retainedTopics.size() > RETAINED_TOPICS) {
            target.deleteTopic(retainedTopics.remove());
        }
        CpuUsage.awaitQuiet(target);
        return measured;
    }

    @Override
    public void close() {
        target.close();
    }
}
