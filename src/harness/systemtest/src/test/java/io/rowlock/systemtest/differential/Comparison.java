package io.rowlock.systemtest.differential;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Compares two responses to the same request and collects the differences. List elements are matched by key and not by
 * position, except where Kafka guarantees an order. A value that a broker chooses itself is compared by its name in the
 * broker's {@link Bindings}.
 */
final class Comparison {
    /**
     * The fields that identify a list element. The first one present counts, and where several elements share it, their
     * order does.
     */
    private static final List<String> KEYS = List.of(
            "transactional_id",
            "name",
            "topic",
            "topic_name",
            "topic_id",
            "group_id",
            "key",
            "resource_name",
            "partition_index",
            "partition",
            "index",
            "partition_id",
            "member_id",
            "producer_id",
            "api_key",
            "broker_id",
            "node_id",
            "user",
            "log_dir");

    /** Only these fields together identify an ACL or its resource. */
    private static final List<String> ACL_KEY = List.of(
            "resource_type", "resource_name", "pattern_type", "principal", "host", "operation", "permission_type");

    /** Kafka guarantees the order of these lists. */
    private static final Set<String> ORDERED =
            Set.of("DescribeTopicPartitions topics[]", "DescribeTopicPartitions topics[].partitions[]");

    /** The time at which a broker did something. */
    private static final Set<String> OWN_TIMES =
            Set.of("log_append_time_ms", "last_timestamp", "timestamp", "transaction_start_time_ms");

    private static final long FIRST_OWN_TIME = 1_780_000_000_000L;

    /** Fields whose values are specific to each broker and cannot be compared. */
    private static final Set<String> OWN = Set.of("port", "cluster_id", "log_dir", "total_bytes", "usable_bytes");

    private final Request request;
    private final Bindings kafka;
    private final Bindings rowlock;
    private final List<Difference> found = new ArrayList<>();

    private Comparison(Request request, Bindings kafka, Bindings rowlock) {
        this.request = request;
        this.kafka = kafka;
        this.rowlock = rowlock;
    }

    static List<Difference> of(
            Request request,
            Bindings kafkaBindings,
            Map<String, Object> kafka,
            Bindings rowlockBindings,
            Map<String, Object> rowlock) {
        Comparison comparison = new Comparison(request, kafkaBindings, rowlockBindings);
        comparison.maps("", "", kafka, rowlock);
        return comparison.found;
    }

    private void maps(String path, String element, Map<?, ?> left, Map<?, ?> right) {
        Set<Object> fields = new LinkedHashSet<>(left.keySet());
        fields.addAll(right.keySet());
        for (Object field : fields) {
            String below = path.isEmpty() ? field.toString() : path + "." + field;
            values(below, element, field.toString(), left.get(field), right.get(field));
        }
    }

    private void values(String path, String element, String field, @Nullable Object left, @Nullable Object right) {
        if (left instanceof Map<?, ?> a && right instanceof Map<?, ?> b) {
            maps(path, element, a, b);
        } else if (left instanceof List<?> a && right instanceof List<?> b) {
            lists(path + "[]", element, field, a, b);
        } else {
            leaves(path, element, field, left, right);
        }
    }

    private void lists(String path, String element, String field, List<?> left, List<?> right) {
        Map<String, Object> a = keyed(path, left, kafka);
        Map<String, Object> b = keyed(path, right, rowlock);
        Set<String> keys = new LinkedHashSet<>(a.keySet());
        keys.addAll(b.keySet());
        for (String key : keys) {
            values(path, element.isEmpty() ? key : element + "/" + key, field, a.get(key), b.get(key));
        }
    }

    private Map<String, Object> keyed(String path, List<?> list, Bindings bindings) {
        Map<String, Object> elements = new LinkedHashMap<>();
        int place = 0;
        for (Object each : list) {
            boolean inSet = request.api() == ApiKeys.DESCRIBE_TRANSACTIONS && each instanceof Integer;
            String key = inSet ? each.toString() : key(each, bindings);
            boolean ordered =
                    ORDERED.contains(request.api().name + " " + path) && !key.startsWith("__") && !isDenied(each);
            if (key.isEmpty() || ordered) {
                key = place + (key.isEmpty() ? "" : ":" + key);
                place++;
            }
            if (path.equals("responses[]")
                    && elements.get(key) instanceof Map<?, ?> known
                    && each instanceof Map<?, ?> more) {
                elements.put(key, joined(known, more));
                continue;
            }
            String unique = key;
            for (int again = 2; elements.containsKey(unique); again++) {
                unique = key + "(" + again + ")";
            }
            if (isOfThisRun(each, bindings)) {
                elements.put(unique, each);
            }
        }
        return elements;
    }

    /** Kafka appends the denied topics to a sorted list in the order of a hash set. */
    private static boolean isDenied(Object element) {
        return element instanceof Map<?, ?> topic
                && Objects.equals(topic.get("error_code"), Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    /** Kafka reports a topic's partitions in two places where only some of them are in error. */
    private static Map<Object, Object> joined(Map<?, ?> topic, Map<?, ?> more) {
        Map<Object, Object> whole = new LinkedHashMap<>(topic);
        whole.replaceAll((field, value) -> {
            if (value instanceof List<?> list && more.get(field) instanceof List<?> others) {
                List<Object> all = new ArrayList<>(list);
                all.addAll(others);
                return all;
            }
            return value;
        });
        return whole;
    }

    /** Leftovers of other runs are ignored in a response: groups and transactional ids outlive their run. */
    private boolean isOfThisRun(Object element, Bindings bindings) {
        if (!(element instanceof Map<?, ?> listed)) {
            return true;
        }
        return switch (request.api()) {
            case LIST_GROUPS -> bindings.isLocal(String.valueOf(listed.get("group_id")));
            case LIST_TRANSACTIONS -> bindings.isLocal(String.valueOf(listed.get("transactional_id")));
            default -> true;
        };
    }

    private static String key(Object element, Bindings bindings) {
        if (element instanceof Map<?, ?> map) {
            if (map.containsKey("principal") || map.containsKey("pattern_type")) {
                return ACL_KEY.stream()
                        .filter(map::containsKey)
                        .map(name -> bindings.canonical(name, Objects.requireNonNull(map.get(name))))
                        .toList()
                        .toString();
            }
            for (String name : KEYS) {
                Object value = map.get(name);
                if (value != null && !value.equals("null") && !OWN.contains(name)) {
                    return String.valueOf(bindings.canonical(name, value));
                }
            }
        }
        return "";
    }

    private void leaves(String path, String element, String field, @Nullable Object left, @Nullable Object right) {
        String a = words(field, left, kafka);
        String b = words(field, right, rowlock);
        boolean own = OWN.contains(field) && left != null && right != null;
        if (!own && !a.equals(b)) {
            found.add(new Difference(request.api().name, request.version(), path, element, a, b));
        }
    }

    private static String words(String field, @Nullable Object value, Bindings bindings) {
        if (value == null) {
            return Difference.ABSENT;
        }
        if (OWN_TIMES.contains(field) && value instanceof Long time && time > FIRST_OWN_TIME) {
            return "its own time";
        }
        if (field.endsWith("error_code") && value instanceof Short code) {
            return Errors.forCode(code).name();
        }
        if (value instanceof Map || value instanceof List) {
            return value.toString();
        }
        return String.valueOf(bindings.canonical(field, value));
    }
}
