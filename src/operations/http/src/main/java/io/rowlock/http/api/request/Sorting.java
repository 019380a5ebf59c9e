package io.rowlock.http.api.request;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The orders that a list offers besides its own. Items whose value is unknown come last in both directions. Immutable. */
public final class Sorting<T> {

    private static final Parameter<Boolean> DESCENDING =
            Parameter.flag("descending", "Whether `sort` puts the highest value first.");

    private final Map<String, Function<Boolean, Comparator<T>>> orders;

    public Sorting() {
        this(Map.of());
    }

    private Sorting(Map<String, Function<Boolean, Comparator<T>>> orders) {
        this.orders = orders;
    }

    /** Adds the order by a field of the items. */
    public <V extends Comparable<V>> Sorting<T> by(String field, Function<T, @Nullable V> value) {
        Map<String, Function<Boolean, Comparator<T>>> more = new LinkedHashMap<>(orders);
        more.put(field, descending -> (first, second) -> compare(value.apply(first), value.apply(second), descending));
        return new Sorting<>(more);
    }

    private static <V extends Comparable<V>> int compare(@Nullable V first, @Nullable V second, boolean descending) {
        if (first == null || second == null) {
            return Boolean.compare(first == null, second == null);
        }
        return descending ? second.compareTo(first) : first.compareTo(second);
    }

    public List<Parameter<?>> parameters() {
        return List.of(sort(), DESCENDING);
    }

    private Parameter<String> sort() {
        return Parameter.choice(
                "sort",
                "Sorts the whole list by this field. Null values come last.",
                orders.keySet().toArray(String[]::new));
    }

    public boolean isBy(Parameters parameters, String field) {
        return field.equals(parameters.find(sort()));
    }

    public boolean isRequested(Parameters parameters) {
        return parameters.find(sort()) != null;
    }

    /**
     * Returns the requested page. Equal items keep their order.
     *
     * @param describe builds the items of some sources. Without {@code sort}, it receives only those of the page
     */
    public <S> Page<T> page(Parameters parameters, Collection<S> all, Function<List<S>, List<T>> describe) {
        boolean descending = parameters.get(DESCENDING);
        if (!isRequested(parameters)) {
            Page<S> page = parameters.page(all);
            return new Page<>(describe.apply(page.items()), page.total());
        }
        Comparator<T> order =
                Objects.requireNonNull(orders.get(parameters.get(sort()))).apply(descending);
        return parameters.page(
                describe.apply(List.copyOf(all)).stream().sorted(order).toList());
    }
}
