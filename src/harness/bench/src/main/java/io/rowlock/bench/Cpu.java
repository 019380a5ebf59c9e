package io.rowlock.bench;

/**
 * Processor time of a contender.
 *
 * @param broker of all its brokers
 * @param postgres of its PostgreSQL; 0 where there is none
 */
record Cpu(double broker, double postgres) {
    private static final long LOOK_MILLIS = 250;
    private static final int LOOKS_MAX = 240;

    /** Of one processor, for each broker. */
    private static final double QUIET_SHARE = 0.15;

    /** Seconds until now. */
    static Cpu soFar(Contender contender) {
        return new Cpu(contender.brokerCpuSeconds(), contender.postgresCpuSeconds());
    }

    /** What was spent since {@code before}, for each of these units. */
    static Cpu spent(Contender contender, Cpu before, double units) {
        Cpu now = soFar(contender);
        return new Cpu((now.broker - before.broker) / units, (now.postgres - before.postgres) / units);
    }

    /** Waits, a minute at most, for what brokers go on with after they have answered: making and deleting logs, compiling. */
    static void awaitQuiet(Contender contender) {
        double quietSeconds = QUIET_SHARE * contender.servers().size() * LOOK_MILLIS / 1_000;
        for (int look = 0; look < LOOKS_MAX; look++) {
            double before = contender.brokerCpuSeconds();
            SideBySide.sleep(LOOK_MILLIS);
            if (contender.brokerCpuSeconds() - before < quietSeconds) {
                return;
            }
        }
    }

    /** The share of one processor over some time, after a moment for what is still going on. */
    static Cpu atRest(Contender contender, double seconds) {
        SideBySide.settle();
        Cpu before = soFar(contender);
        long begin = System.nanoTime();
        SideBySide.sleep((long) (seconds * 1_000));
        return spent(contender, before, (System.nanoTime() - begin) / 1e9);
    }
}
