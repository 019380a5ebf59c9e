package io.rowlock.systemtest.differential;

import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Random choices determined by one seed. */
final class Chance {
    private final Random random;
    private boolean naughty;

    Chance(long seed) {
        random = new Random(seed);
    }

    /**
     * Decides whether {@link #oddly} may choose invalid values until the next decision. Most requests are valid, so
     * that they have an effect.
     */
    void drawMood() {
        naughty = in(3);
    }

    /** Makes {@link #oddly} choose valid values until the next decision. */
    void behave() {
        naughty = false;
    }

    /** Whether the current request may contain invalid values. */
    boolean isNaughty() {
        return naughty;
    }

    /** True once in {@code times} on average. */
    boolean in(int times) {
        return random.nextInt(times) == 0;
    }

    /** From 0 to {@code bound} - 1. */
    int below(int bound) {
        return random.nextInt(bound);
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    final <T> T of(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** One of the choices, or null as often. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    final <T> @Nullable T ofOrNull(T... choices) {
        int choice = random.nextInt(choices.length + 1);
        return choice == choices.length ? null : choices[choice];
    }

    /** Returns the valid value, or occasionally an invalid one. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    final <T> T oddly(Supplier<? extends T> right, T... wrong) {
        return naughty && in(4) ? of(wrong) : right.get();
    }
}
