package io.rowlock.bench.report;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * The runs of both sides of one case at one scale. The n-th runs of the sides form a pair. Each stored run starts with
 * its scale, because runs of different sizes are not comparable.
 */
public record PairedRuns(double scale, List<double[]> left, List<double[]> right) {

    /** The side that a run measured. */
    public enum Side {
        LEFT,
        RIGHT;

        /** Returns the series name under which this side's runs of a case are stored. */
        public String of(String name) {
            return name + " " + name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the runs at one scale, in order. */
    public static PairedRuns of(String name, double scale, FinishedRuns finished) {
        return new PairedRuns(
                scale, runs(Side.LEFT.of(name), scale, finished), runs(Side.RIGHT.of(name), scale, finished));
    }

    /** Returns the runs at the largest stored scale, which may be none. */
    static PairedRuns largest(String name, FinishedRuns finished) {
        double scale = finished.of(Side.RIGHT.of(name)).stream()
                .mapToDouble(run -> run[0])
                .max()
                .orElse(1);
        return of(name, scale, finished);
    }

    /** Returns a run in its stored form, with the scale first. */
    public static double[] withScale(double scale, double... measured) {
        return DoubleStream.concat(DoubleStream.of(scale), Arrays.stream(measured))
                .toArray();
    }

    /** Returns the runs of one series at one scale. */
    public static List<double[]> runs(String series, double scale, FinishedRuns finished) {
        return finished.of(series).stream()
                .filter(run -> run[0] == scale)
                .map(run -> Arrays.copyOfRange(run, 1, run.length))
                .toList();
    }

    /** How many pairs have both halves. */
    int count() {
        return Math.min(left.size(), right.size());
    }

    /** Without the half of an interrupted pair. */
    public PairedRuns completePairs() {
        return new PairedRuns(scale, left.subList(0, count()), right.subList(0, count()));
    }
}
