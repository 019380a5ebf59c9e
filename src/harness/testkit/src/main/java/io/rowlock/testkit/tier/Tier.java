package io.rowlock.testkit.tier;

/** Sizes that depend on the running tier, for tests marked {@link BothTiers}. */
public final class Tier {
    private Tier() {}

    /** The value for the running tier. */
    public static <T> T choose(T defaultTier, T longTier) {
        return "long".equals(System.getProperty("rowlock.test.tier")) ? longTier : defaultTier;
    }
}
