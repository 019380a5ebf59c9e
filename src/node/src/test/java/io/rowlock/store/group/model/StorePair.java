package io.rowlock.store.group.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.FixedRandom;
import io.rowlock.broker.cluster.ManualTime;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.testkit.wait.Wait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Sends each call to both stores and asserts that they agree. It records the calls, and counts events. */
final class StorePair {

    private final ComparedStore postgres;
    private final ComparedStore memory;
    private final InMemoryCoordinatorStore model;
    private final List<String> history = new ArrayList<>();
    private final Map<String, Integer> events = new TreeMap<>();

    /** @param postgres an empty cluster */
    StorePair(ComparedStore postgres) {
        ManualTime time = new ManualTime();
        InMemoryMetadataStore metadata = new InMemoryMetadataStore(time, new FixedRandom());
        this.postgres = postgres;
        this.model = new InMemoryCoordinatorStore(metadata, time);
        this.memory = new ComparedStore(metadata, model, metadata::seenBy, time::advance);
    }

    /** The in-memory store, from which a history learns what its next call can refer to. */
    ComparedStore memory() {
        return memory;
    }

    InMemoryCoordinatorStore.Contents contents() {
        return model.contents();
    }

    /** Returns the common result, or nothing if both stores reject the arguments. */
    <T> Optional<T> read(String description, Function<ComparedStore, T> call) {
        history.add(description);
        Optional<T> result = attempt(memory, call);
        assertThat(attempt(postgres, call)).as("the result in PostgreSQL").isEqualTo(result);
        history.add("    -> " + result.map(String::valueOf).orElse("rejected"));
        countIf(result.isEmpty(), "invalid call rejected");
        return result;
    }

    /** Like {@link #read}, and then compares the whole state. */
    <T> Optional<T> write(String description, Function<ComparedStore, T> call) {
        Optional<T> result = read(description, call);
        List<Object> expected = memory.state();
        List<Object> actual = postgres.state();
        if (!unordered(actual).equals(unordered(expected))) {
            throw new AssertionError("The states differ.\nOnly in PostgreSQL: " + without(actual, expected)
                    + "\nOnly in memory: " + without(expected, actual));
        }
        return result;
    }

    /** Like {@link #write}, for a call without a result. */
    void run(String description, Consumer<ComparedStore> call) {
        write(description, store -> {
            call.accept(store);
            return "done";
        });
    }

    /** Like {@link #write}, for a call that returns the lost slots. Returns whether the call was valid and lost none. */
    boolean writeHolding(
            Map<Integer, Long> held,
            String description,
            BiFunction<ComparedStore, Map<Integer, Long>, CompletionStage<Set<Integer>>> call) {
        Optional<Set<Integer>> lost =
                write(description + " holding " + held, store -> Wait.result(call.apply(store, store.epochs(held))));
        lost.ifPresent(slots -> countFencing(held, slots));
        return lost.filter(Set::isEmpty).isPresent();
    }

    void countFencing(Map<Integer, Long> held, Set<Integer> lost) {
        countIf(!lost.isEmpty(), lost.size() == held.size() ? "write lost all slots" : "write lost some slots");
    }

    void countIf(boolean happened, String event) {
        if (happened) {
            count(event);
        }
    }

    void count(String event) {
        events.merge(event, 1, Integer::sum);
    }

    Map<String, Integer> events() {
        return events;
    }

    String history() {
        return String.join("\n", history);
    }

    /** Returns how often each element occurs, for results whose order is not specified. */
    static <T> Map<T, Long> unordered(Collection<T> elements) {
        return elements.stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private static List<Object> without(List<Object> all, List<Object> removed) {
        List<Object> rest = new ArrayList<>(all);
        removed.forEach(rest::remove);
        return rest;
    }

    private static <T> Optional<T> attempt(ComparedStore store, Function<ComparedStore, T> call) {
        try {
            return Optional.of(call.apply(store));
        } catch (CompletionException e) {
            if (e.getCause() instanceof IllegalArgumentException) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
