package io.rowlock.testkit.tier;

/** Sizes that depend on the running tier, for tests marked {@link BothTiers}. */
public final class Tier {
    private Tier() {}

    /** The value for the running tier. The long tier includes the safety tier, with the same sizes. */
    public static <T> T choose(T defaultTier, T safetyTier) {
        return "default".equals(System.getProperty("rowlock.test.tier", "default")) ? defaultTier : safetyTier;
    }
}
