package io.rowlock.broker.cluster.image;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.group.GroupDefaults;
import io.rowlock.broker.config.group.GroupSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The settings that operators have set on groups. A group need not exist to have some. Thread-safe. */
public final class GroupOverrides {

    /** The limit on values of all groups together. */
    public static final int MAX_VALUES = 50_000;

    /** Leaves room in an entry's key for a setting's name. */
    public static final int MAX_GROUP_ID_BYTES = EntryEditor.MAX_KEY_BYTES - 100;

    private static final GroupOverrides NONE = new GroupOverrides(Map.of(), 0);

    private static final Layout<Map.Entry<String, String>> KEY = Layout.pair("groupId", TEXT, "setting", TEXT);
    private static final Layout<String> VALUE = Layout.of("value", TEXT);
    private static final EntryKind<GroupOverrides> KIND = new EntryKind<>("group-config", GroupOverrides::decode);

    private record Resolved(GroupDefaults defaults, GroupSettings settings) {}

    private final Map<String, Map<String, String>> byGroup;
    private final int valueCount;
    private final Map<String, Resolved> cache = new ConcurrentHashMap<>();

    private GroupOverrides(Map<String, Map<String, String>> byGroup, int valueCount) {
        this.byGroup = byGroup;
        this.valueCount = valueCount;
    }

    public static GroupOverrides of(MetadataImage image) {
        return image.entries().get(KIND);
    }

    public static GroupOverrides of(EntryEditor entries) {
        return entries.get(KIND);
    }

    /** A group's effective settings. Costs a few hash lookups, so callers need no cache of their own. */
    public static GroupSettings settingsOf(String groupId, MetadataImage image, BrokerSettings broker) {
        return of(image).resolve(groupId, broker.groupDefaults());
    }

    /** The groups that have a value, in no particular order. */
    public Set<String> groupIds() {
        return byGroup.keySet();
    }

    /** A group's own values, in canonical form. */
    public Map<String, String> valuesOf(String groupId) {
        return byGroup.getOrDefault(groupId, Map.of());
    }

    public int valueCount() {
        return valueCount;
    }

    /** Replaces all values of each of these groups. */
    public static void replace(EntryEditor entries, Map<String, Map<String, String>> valuesByGroup) {
        GroupOverrides current = of(entries);
        Map<List<String>, List<String>> put = new HashMap<>();
        Set<List<String>> removed = new HashSet<>();
        valuesByGroup.forEach((groupId, values) -> {
            current.valuesOf(groupId).keySet().stream()
                    .filter(name -> !values.containsKey(name))
                    .forEach(name -> removed.add(KEY.encode(Map.entry(groupId, name))));
            values.forEach((name, value) -> put.put(KEY.encode(Map.entry(groupId, name)), VALUE.encode(value)));
        });
        entries.update(KIND, put, removed);
    }

    @SuppressWarnings("ReferenceEquality") // New broker settings come with a new instance.
    public GroupSettings resolve(String groupId, GroupDefaults defaults) {
        Map<String, String> own = byGroup.get(groupId);
        if (own == null) {
            return defaults.settings();
        }
        Resolved resolved = cache.get(groupId);
        if (resolved == null || resolved.defaults() != defaults) {
            resolved = new Resolved(defaults, defaults.resolve(own));
            cache.put(groupId, resolved);
        }
        return resolved.settings();
    }

    private static GroupOverrides decode(Map<List<String>, List<String>> rows) {
        if (rows.isEmpty()) {
            return NONE;
        }
        Map<String, Map<String, String>> byGroup = new HashMap<>();
        VALUE.decodeAll(KEY, rows)
                .forEach((key, value) -> byGroup.computeIfAbsent(key.getKey(), any -> new HashMap<>())
                        .put(key.getValue(), value));
        byGroup.replaceAll((groupId, values) -> Map.copyOf(values));
        return new GroupOverrides(Map.copyOf(byGroup), rows.size());
    }
}
