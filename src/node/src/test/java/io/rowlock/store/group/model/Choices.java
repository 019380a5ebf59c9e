package io.rowlock.store.group.model;

import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The random choices of one history. They come from few values, so that calls often meet in the same row. */
final class Choices {

    /**
     * The ids of groups and transactions. The first three share a slot, and a split moves the third to another one.
     * PostgreSQL stores the second in an escaped form.
     */
    static final List<String> IDS = List.of("a", "\0a", "!", "b");

    private static final List<String> TEXTS = List.of("", "x", "nul\0", "'\"{,}\\", "NULL");

    private final Random random;

    Choices(long seed) {
        // The first values of Random are similar for consecutive seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    <T> T any(List<T> values) {
        return values.get(below(values.size()));
    }

    /** Prefers the earlier values. */
    <T> T skewed(List<T> values) {
        return values.get(Math.min(below(values.size()), below(values.size())));
    }

    /** Returns between one and {@code max} values. */
    <T> List<T> some(int max, Supplier<T> next) {
        return Stream.generate(next).limit(1L + below(max)).toList();
    }

    /** Like {@link #some}, without duplicates and in a reproducible order. */
    <T> Set<T> distinct(int max, Supplier<T> next) {
        return new LinkedHashSet<>(some(max, next));
    }

    String id() {
        return skewed(IDS);
    }

    int partition() {
        return oneIn(5) ? 1 : 0;
    }

    String text() {
        return any(TEXTS);
    }

    /**
     * Returns whole hours. The clock of PostgreSQL keeps running during a history, but adds too little to change the
     * comparison of two such times.
     */
    Duration hours(int max) {
        return Duration.ofHours(below(max + 1));
    }

    static Set<Integer> slotsOf(Collection<String> ids, int slotCount) {
        return ids.stream()
                .map(id -> CoordinatorSlots.of(id, slotCount))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
