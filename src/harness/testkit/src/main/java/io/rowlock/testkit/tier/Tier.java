package io.rowlock.testkit.tier;

/** The running tier. */
public final class Tier {

    private Tier() {}

    /** Whether the safety tier runs on its own, and not as a part of the long tier. */
    public static boolean isSafety() {
        return "safety".equals(System.getProperty("rowlock.test.tier"));
    }
}
