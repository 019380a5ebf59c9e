package io.rowlock.bench;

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
record Pairs(double scale, List<double[]> left, List<double[]> right, List<double[]> floor) {

    /** Who ran. */
    enum Side {
        LEFT,
        RIGHT,
        FLOOR;

        /** What its runs of a case are kept as. */
        String of(String name) {
            return name + " " + name().toLowerCase(Locale.ROOT);
        }
    }

    /** Those at one scale, in their order. */
    static Pairs of(String name, double scale, FinishedRuns finished) {
        return new Pairs(
                scale,
                runs(Side.LEFT.of(name), scale, finished),
                runs(Side.RIGHT.of(name), scale, finished),
                runs(Side.FLOOR.of(name), scale, finished));
    }

    /** Those at the largest scale that there is; maybe none. */
    static Pairs largest(String name, FinishedRuns finished) {
        double scale = finished.of(Side.RIGHT.of(name)).stream()
                .mapToDouble(run -> run[0])
                .max()
                .orElse(1);
        return of(name, scale, finished);
    }

    /** As it is kept. */
    static double[] withScale(double scale, double... measured) {
        return DoubleStream.concat(DoubleStream.of(scale), Arrays.stream(measured))
                .toArray();
    }

    /** Those of one side at one scale. */
    static List<double[]> runs(String series, double scale, FinishedRuns finished) {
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
    Pairs whole() {
        return new Pairs(scale, left.subList(0, count()), right.subList(0, count()), floor);
    }
}
