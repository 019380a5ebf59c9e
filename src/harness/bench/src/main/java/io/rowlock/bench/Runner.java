package io.rowlock.bench;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Function;

/** Takes one contender through its runs, each on a topic of its own and with nothing left to do of the one before. Used by one thread. */
final class Runner implements AutoCloseable {
    /**
     * So many topics stay after their runs. What a deleted one had in the page cache, a virtual machine may hand back to its host, and to
     * get it again costs the next run several times what the write does.
     */
    private static final int TOPICS_LEFT = 8;

    /** Topics with more partitions go at once: they would be work for the broker during later runs. */
    private static final int PARTITIONS_LEFT_MAX = 100;

    /** What a JVM compiled for its first client and topic it compiles anew for the second, and some of that for the third. */
    private static final int RUNS_TO_WARM_UP = 3;

    private final Contender contender;
    private final Deque<String> left = new ArrayDeque<>();
    private int runs;

    Runner(Contender contender) {
        this.contender = contender;
    }

    /** Runs that are thrown away: one, or more for a contender that has just started; most for a cluster, whose nodes each get a part of the requests. */
    void warmUp(BenchCase each, double scale) {
        do {
            var unused = run(each, scale);
        } while (runs < RUNS_TO_WARM_UP * each.nodes());
    }

    /** What was measured; no numbers where the contender cannot take part. */
    double[] run(BenchCase each, double scale) {
        return onNewTopic(each, scale, topic -> each.work().run(contender, topic, scale));
    }

    /** A run under the profiler; the samples of each {@link Activity}. */
    double[] profile(BenchCase each, double scale) {
        return onNewTopic(
                each,
                scale,
                topic -> Activity.samples(Profiler.stacks(
                        contender, each.name(), () -> each.work().run(contender, topic, scale))));
    }

    private double[] onNewTopic(BenchCase each, double scale, Function<String, double[]> run) {
        Work work = each.work();
        String topic = "bench-" + runs++;
        if (contender.servers().isEmpty()) {
            return work.measures().stream().mapToDouble(measure -> Double.NaN).toArray();
        }
        contender.createTopic(topic, work.partitions());
        work.prepare(contender, topic, scale);
        Cpu.awaitQuiet(contender);
        double[] measured = run.apply(topic);
        System.err.println(each.name() + " " + contender.name() + " " + Arrays.toString(measured));
        if (work.partitions() > PARTITIONS_LEFT_MAX) {
            contender.deleteTopic(topic);
            SideBySide.settle();
        } else {
            left.add(topic);
        }
        if (left.size() > TOPICS_LEFT) {
            contender.deleteTopic(left.remove());
        }
        Cpu.awaitQuiet(contender);
        return measured;
    }

    @Override
    public void close() {
        contender.close();
    }
}
