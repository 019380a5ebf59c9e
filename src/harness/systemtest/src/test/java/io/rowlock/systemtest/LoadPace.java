package io.rowlock.systemtest;

import io.rowlock.testkit.tier.Tier;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;

/**
 * Adapts the background load of the safety tier to an overloaded machine. At a fixed request rate, the load starves the process
 * that its test is waiting for, and the test takes much longer. The other tiers use the full rate.
 */
public final class LoadPace {
    /** The system property that selects the lowest rate, in any tier and under any load. */
    public static final String LOWEST_RATE = "rowlock.systemtest.lowest-rate";

    private static final int SLOWDOWN_MAX = 8;
    private static final OperatingSystemMXBean SYSTEM = ManagementFactory.getOperatingSystemMXBean();

    private LoadPace() {}

    /** The factor for the pause between two requests: twice the load average per CPU, from 1 to {@value #SLOWDOWN_MAX}. */
    public static int slowdown() {
        if (Boolean.getBoolean(LOWEST_RATE)) {
            return SLOWDOWN_MAX;
        }
        if (!Tier.isSafety()) {
            return 1;
        }
        int factor = (int) (2 * SYSTEM.getSystemLoadAverage() / SYSTEM.getAvailableProcessors());
        return Math.max(1, Math.min(SLOWDOWN_MAX, factor));
    }
}
