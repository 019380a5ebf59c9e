package io.rowlock.bench.measure;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.comparison.SideBySide;

/**
 * The CPU time of a broker under test.
 *
 * @param broker of all broker processes
 * @param postgres of its PostgreSQL, or 0 without one
 */
public record CpuUsage(double broker, double postgres) {
    private static final long POLL_MILLIS = 150;
    private static final int POLLS_MAX = 400;

    /** The share of one CPU below which a broker counts as idle. */
    private static final double QUIET_SHARE = 0.15;

    /** Returns the CPU seconds used so far. */
    public static CpuUsage current(BenchTarget target) {
        return new CpuUsage(target.brokerCpuSeconds(), target.postgresCpuSeconds());
    }

    /** Returns the CPU seconds used since {@code before}, divided by {@code units}. */
    public static CpuUsage spent(BenchTarget target, CpuUsage before, double units) {
        CpuUsage now = current(target);
        return new CpuUsage((now.broker - before.broker) / units, (now.postgres - before.postgres) / units);
    }

    /** Waits up to 1 minute for background work to finish, such as creating and deleting logs, and JIT compilation. */
    public static void awaitQuiet(BenchTarget target) {
        double quietSeconds = QUIET_SHARE * target.servers().size() * POLL_MILLIS / 1_000;
        for (int look = 0; look < POLLS_MAX; look++) {
            double before = target.brokerCpuSeconds();
            SideBySide.sleep(POLL_MILLIS);
            if (target.brokerCpuSeconds() - before < quietSeconds) {
                return;
            }
        }
    }

    /** Returns the share of one CPU that is used over {@code seconds}, after a short settling time. */
    public static CpuUsage whileIdle(BenchTarget target, double seconds) {
        SideBySide.settle();
        CpuUsage before = current(target);
        long begin = System.nanoTime();
        SideBySide.sleep((long) (seconds * 1_000));
        return spent(target, before, (System.nanoTime() - begin) / 1e9);
    }
}
