package io.rowlock.bench.latency;

import io.rowlock.bench.client.Latencies;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The result of one broker's run, in milliseconds. */
final class LatencyRun {
    static final List<Double> PERCENTILES = List.of(50.0, 99.0, 99.9, 100.0);

    /** The run's length in seconds, the {@link #PERCENTILES}, and then each second's longest latency. */
    private final double[] values;

    LatencyRun(double[] values) {
        this.values = values.clone();
    }

    static LatencyRun of(Latencies latencies) {
        double[] seconds = latencies.longestMillisBySecond();
        DoubleStream millis =
                DoubleStream.concat(PERCENTILES.stream().mapToDouble(latencies::millisAt), Arrays.stream(seconds));
        return new LatencyRun(DoubleStream.concat(
                        DoubleStream.of(seconds.length), millis.map(each -> Math.round(each * 100) / 100.0))
                .toArray());
    }

    double[] values() {
        return values.clone();
    }

    int seconds() {
        return (int) values[0];
    }

    double at(double percentile) {
        return values[1 + PERCENTILES.indexOf(percentile)];
    }

    String timeline() {
        return IntStream.range(0, seconds())
                .mapToObj(second -> Long.toString(Math.round(longestIn(second))))
                .collect(Collectors.joining(" "));
    }

    double longestIn(int second) {
        return values[1 + PERCENTILES.size() + second];
    }
}
