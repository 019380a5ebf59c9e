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

/** Takes one contender through its runs, each on a topic of its own and with nothing left to do of the one before. Used by one thread. */
final class CaseRunner implements AutoCloseable {
    /**
     * So many topics stay after their runs. What a deleted one had in the page cache, a virtual machine may hand back to its host, and to
     * get it again costs the next run several times what the write does.
     */
    private static final int RETAINED_TOPICS = 8;

    /** Topics with more partitions go at once: they would be work for the broker during later runs. */
    private static final int RETAINED_PARTITIONS_MAX = 100;

    /** What a JVM compiled for its first client and topic it compiles anew for the second, and some of that for the third. */
    private static final int RUNS_TO_WARM_UP = 3;

    private final BenchTarget target;
    private final Deque<String> retainedTopics = new ArrayDeque<>();
    private int runs;

    CaseRunner(BenchTarget contender) {
        this.target = contender;
    }

    /** Runs that are thrown away: one, or more for a contender that has just started; most for a cluster, whose nodes each get a part of the requests. */
    void warmUp(BenchCase each, double scale) {
        do {
            var unused = run(each, scale);
        } while (runs < RUNS_TO_WARM_UP * each.nodes());
    }

    /** What was measured; no numbers where the contender cannot take part. */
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
