package io.rowlock.bench.report;

import io.rowlock.bench.floor.BareBroker;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * What was measured of a case: the runs of both sides, of which each is one half of a pair. Kept with the scale in front, since runs of different sizes do not
 * belong together.
 *
 * @param floor the runs of a {@link BareBroker} between them; for most cases none
 */
public record PairedRuns(double scale, List<double[]> left, List<double[]> right, List<double[]> floor) {

    /** Who ran. */
    public enum Side {
        LEFT,
        RIGHT,
        FLOOR;

        /** What its runs of a case are kept as. */
        public String of(String name) {
            return name + " " + name().toLowerCase(Locale.ROOT);
        }
    }

    /** Those at one scale, in their order. */
    public static PairedRuns of(String name, double scale, FinishedRuns finished) {
        return new PairedRuns(
                scale,
                runs(Side.LEFT.of(name), scale, finished),
                runs(Side.RIGHT.of(name), scale, finished),
                runs(Side.FLOOR.of(name), scale, finished));
    }

    /** Those at the largest scale that there is; maybe none. */
    static PairedRuns largest(String name, FinishedRuns finished) {
        double scale = finished.of(Side.RIGHT.of(name)).stream()
                .mapToDouble(run -> run[0])
                .max()
                .orElse(1);
        return of(name, scale, finished);
    }

    /** As it is kept. */
    public static double[] withScale(double scale, double... measured) {
        return DoubleStream.concat(DoubleStream.of(scale), Arrays.stream(measured))
                .toArray();
    }

    /** Those of one side at one scale. */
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
        return new PairedRuns(scale, left.subList(0, count()), right.subList(0, count()), floor);
    }
}
