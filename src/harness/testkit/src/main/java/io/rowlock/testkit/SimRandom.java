package io.rowlock.testkit;

import io.rowlock.ports.RandomSource;
import java.util.SplittableRandom;

/** A seeded random source. Not thread-safe: a simulation has one thread. */
public final class SimRandom implements RandomSource {

    private final SplittableRandom random;

    public SimRandom(long seed) {
        this(new SplittableRandom(seed));
    }

    private SimRandom(SplittableRandom random) {
        this.random = random;
    }

    @Override
    public long nextLong() {
        return random.nextLong();
    }

    @Override
    public int nextInt(int bound) {
        return random.nextInt(bound);
    }

    /** Returns true in {@code perMille} of 1000 cases. */
    public boolean chance(int perMille) {
        return random.nextInt(1000) < perMille;
    }

    /** Returns a separate source for one part of a simulation, so that its draws do not affect other parts. */
    public SimRandom split() {
        return new SimRandom(random.split());
    }
}
