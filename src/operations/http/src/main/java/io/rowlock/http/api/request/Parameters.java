package io.rowlock.http.api.request;

import io.vertx.ext.web.RoutingContext;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The path and query parameters of a request. */
public final class Parameters extends Values {

    private static final Parameter<Integer> SKIP = Parameter.integer(
                    "skip", 0, Integer.MAX_VALUE, "The number of items to skip.")
            .withDefault(0);
    private static final Parameter<Integer> LIMIT = Parameter.limit("The most items to return.");
    private static final Parameter<String> FILTER =
            Parameter.text("filter", "Only items whose name contains this text, in any case.");

    /** The query parameters of a list. */
    public static final List<Parameter<?>> PAGED = List.of(SKIP, LIMIT);

    /** The query parameters of a list of named items. */
    public static final List<Parameter<?>> FILTERED = List.of(SKIP, LIMIT, FILTER);

    private final Map<String, String> values = new HashMap<>();

    /** @param known the query parameters of the route */
    public Parameters(RoutingContext context, List<String> known) {
        for (Map.Entry<String, String> parameter : context.queryParams()) {
            if (values.put(parameter.getKey(), parameter.getValue()) != null) {
                throw invalid(parameter.getKey(), "is repeated");
            }
        }
        requireKnown(values.keySet(), known);
        values.putAll(context.pathParams());
    }

    @Override
    @Nullable
    String raw(String name) {
        return values.get(name);
    }

    @Override
    String describe(String name) {
        return "The parameter " + name;
    }

    /** Returns the parameter's value or its default, or null if it has neither. */
    public <T> @Nullable T find(Parameter<T> parameter) {
        String name = parameter.name();
        Object value;
        if (!parameter.choices().isEmpty()) {
            value = choice(name, parameter.choices());
        } else if (parameter.type() == String.class && parameter.required()) {
            value = requiredText(name);
        } else {
            value = read(name, parameter.type(), parameter.min(), parameter.max());
        }
        return value == null ? parameter.defaultValue() : parameter.type().cast(value);
    }

    /** Like {@link #find}, for a parameter that is required, has a default, or is in the path. */
    public <T> T get(Parameter<T> parameter) {
        return required(parameter.name(), find(parameter));
    }

    /** Returns the test for names that the parameter {@code filter} selects. */
    public Predicate<String> filter() {
        String part = Objects.requireNonNullElse(find(FILTER), "").toLowerCase(Locale.ROOT);
        return name -> name.toLowerCase(Locale.ROOT).contains(part);
    }

    /** Returns the items that {@code skip} and {@code limit} select. */
    public <T> Page<T> page(Collection<T> all) {
        return new Page<>(all.stream().skip(skip()).limit(limit()).toList(), all.size());
    }

    public int skip() {
        return get(SKIP);
    }

    public int limit() {
        return get(LIMIT);
    }
}
