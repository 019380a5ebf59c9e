package io.rowlock.bench.measure;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.comparison.SideBySide;

/**
 * Processor time of a contender.
 *
 * @param broker of all its brokers
 * @param postgres of its PostgreSQL; 0 where there is none
 */
public record CpuUsage(double broker, double postgres) {
    private static final long POLL_MILLIS = 250;
    private static final int POLLS_MAX = 240;

    /** Of one processor, for each broker. */
    private static final double QUIET_SHARE = 0.15;

    /** Seconds until now. */
    public static CpuUsage current(BenchTarget contender) {
        return new CpuUsage(contender.brokerCpuSeconds(), contender.postgresCpuSeconds());
    }

    /** What was spent since {@code before}, for each of these units. */
    public static CpuUsage spent(BenchTarget contender, CpuUsage before, double units) {
        CpuUsage now = current(contender);
        return new CpuUsage((now.broker - before.broker) / units, (now.postgres - before.postgres) / units);
    }

    /** Waits, a minute at most, for what brokers go on with after they have answered: making and deleting logs, compiling. */
    public static void awaitQuiet(BenchTarget contender) {
        double quietSeconds = QUIET_SHARE * contender.servers().size() * POLL_MILLIS / 1_000;
        for (int look = 0; look < POLLS_MAX; look++) {
            double before = contender.brokerCpuSeconds();
            SideBySide.sleep(POLL_MILLIS);
            if (contender.brokerCpuSeconds() - before < quietSeconds) {
                return;
            }
        }
    }

    /** The share of one processor over some time, after a moment for what is still going on. */
    public static CpuUsage whileIdle(BenchTarget contender, double seconds) {
        SideBySide.settle();
        CpuUsage before = current(contender);
        long begin = System.nanoTime();
        SideBySide.sleep((long) (seconds * 1_000));
        return spent(contender, before, (System.nanoTime() - begin) / 1e9);
    }
}
