package io.rowlock.broker.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs several asynchronous calls at once and collects their results in input order. The results may arrive on any
 * thread.
 */
public final class FanOut {

    private FanOut() {}

    /** @param call must pass the result for one input to its callback exactly once */
    public static <I, R> void collect(Collection<I> inputs, BiConsumer<I, Consumer<R>> call, Consumer<List<R>> then) {
        if (inputs.isEmpty()) {
            then.accept(List.of());
            return;
        }
        ConcurrentSkipListMap<Integer, R> results = new ConcurrentSkipListMap<>();
        AtomicInteger missing = new AtomicInteger(inputs.size());
        int place = 0;
        for (I input : inputs) {
            int here = place++;
            call.accept(input, result -> {
                results.put(here, result);
                if (missing.decrementAndGet() == 0) {
                    then.accept(new ArrayList<>(results.values()));
                }
            });
        }
    }
}
