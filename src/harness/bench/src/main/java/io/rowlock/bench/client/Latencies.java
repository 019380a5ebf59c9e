package io.rowlock.bench.client;

import java.util.Arrays;
import org.HdrHistogram.Histogram;

/** The latencies of a run's records, in nanoseconds. Thread-safe. */
public final class Latencies {
    private final int rate;
    private final int warmUp;
    private final Histogram all = new Histogram(3);
    private final long[] longestBySecond;

    /** @param warmUp the number of first records that do not count */
    Latencies(int rate, int warmUp, int records) {
        this.rate = rate;
        this.warmUp = warmUp;
        this.longestBySecond = new long[(records - warmUp + rate - 1) / rate];
    }

    synchronized void add(int record, long nanos) {
        if (record >= warmUp) {
            all.recordValue(nanos);
            int second = (record - warmUp) / rate;
            longestBySecond[second] = Math.max(longestBySecond[second], nanos);
        }
    }

    public synchronized double millisAt(double percentile) {
        return all.getValueAtPercentile(percentile) / 1e6;
    }

    /** The longest latency among the records that were due in each second. */
    public synchronized double[] longestMillisBySecond() {
        return Arrays.stream(longestBySecond).mapToDouble(nanos -> nanos / 1e6).toArray();
    }
}
