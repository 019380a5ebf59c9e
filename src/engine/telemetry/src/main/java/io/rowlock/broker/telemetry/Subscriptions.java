package io.rowlock.broker.telemetry;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The cluster's subscriptions to client metrics. Immutable and thread-safe. */
public final class Subscriptions {

    public static final int MAX_COUNT = 100;
    public static final int MAX_NAME_BYTES = 255;

    private static final Layout<Map.Entry<String, String>> KEY = Layout.pair("subscription", TEXT, "setting", TEXT);
    private static final Layout<String> VALUE = Layout.of("value", TEXT);

    /** A subscription without a setting does not exist. */
    private static final EntryKind<Subscriptions> KIND = new EntryKind<>("client-metrics", Subscriptions::new);

    private final Map<String, Map<String, String>> byName = new TreeMap<>();

    /** Compiled at the first match, because event loops read the names. */
    private @Nullable List<Subscription> compiled;

    private Subscriptions(Map<List<String>, List<String>> rows) {
        VALUE.decodeAll(KEY, rows)
                .forEach((key, value) -> byName.computeIfAbsent(key.getKey(), any -> new TreeMap<>())
                        .put(key.getValue(), value));
    }

    public static Subscriptions in(MetadataImage image) {
        return image.entries().get(KIND);
    }

    public static Subscriptions in(EntryEditor entries) {
        return entries.get(KIND);
    }

    /** Replaces all settings of a subscription with valid ones. */
    public static void replace(EntryEditor entries, String name, Map<String, String> values) {
        Map<List<String>, List<String>> put = new HashMap<>();
        values.forEach((setting, value) -> put.put(KEY.encode(Map.entry(name, setting)), VALUE.encode(value)));
        Set<List<String>> removed = in(entries).valuesOf(name).keySet().stream()
                .map(setting -> KEY.encode(Map.entry(name, setting)))
                .collect(Collectors.toSet());
        entries.update(KIND, put, removed);
    }

    /** In alphabetical order. */
    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    public Map<String, String> valuesOf(String name) {
        return Collections.unmodifiableMap(byName.getOrDefault(name, Map.of()));
    }

    /** Joins the subscriptions that match a client. Unless there are none, it must not run on an event loop. */
    public RequestedMetrics requestedOf(ClientIdentity client) {
        Set<String> prefixes = new TreeSet<>();
        int intervalMs = Subscription.DEFAULT_INTERVAL_MS;
        for (Subscription subscription : compiled()) {
            if (subscription.matches(client)) {
                prefixes.addAll(subscription.metrics);
                // As in Kafka, the default is also the longest interval that a client gets.
                intervalMs = Math.min(intervalMs, subscription.intervalMs);
            }
        }
        return new RequestedMetrics(
                prefixes.contains(RequestedMetrics.ALL) ? List.of(RequestedMetrics.ALL) : List.copyOf(prefixes),
                intervalMs);
    }

    private synchronized List<Subscription> compiled() {
        if (compiled == null) {
            compiled = byName.values().stream().map(Subscription::of).toList();
        }
        return compiled;
    }
}
