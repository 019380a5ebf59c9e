package io.rowlock.broker.access.quota;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.net.InetAddress;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All quotas of the cluster. Immutable. */
public record ClientQuotas(Map<QuotaEntity, Map<QuotaKey, Double>> byEntity) {

    public static final int MAX_QUOTAS = 50_000;

    private static final ClientQuotas NONE = new ClientQuotas(Map.of());

    /** The entity and the name of the quota, which only a later release may know. */
    public static final Layout<Map.Entry<QuotaEntity, String>> KEY = Layout.of(f -> Map.entry(
            new QuotaEntity(
                    f.field("user", TEXT, key -> key.getKey().user()),
                    f.field("clientId", TEXT, key -> key.getKey().clientId()),
                    f.field("ip", TEXT, key -> key.getKey().ip())),
            f.field("quota", TEXT, Map.Entry::getValue)));

    private static final Layout<Double> VALUE =
            Layout.of("limit", new FieldType<>(Double::valueOf, limit -> Double.toString(limit)));

    /** The view {@code v_quotas} reads it too. */
    public static final EntryKind<ClientQuotas> KIND = new EntryKind<>("quota", ClientQuotas::decode);

    /**
     * The quota that applies to a client.
     *
     * @param group the clients that share it: the client's own names, for the parts that the quota's entity has
     * @param chosenByClient whether a client can start any number of groups, with new client ids or addresses
     */
    record Limit(QuotaEntity group, QuotaKey key, double value, boolean chosenByClient) {}

    /** @param values to set, after {@code removed} is removed */
    public record Alteration(QuotaEntity entity, Map<QuotaKey, Double> values, Set<QuotaKey> removed) {}

    public static ClientQuotas of(MetadataImage image) {
        return image.entries().get(KIND);
    }

    private static ClientQuotas decode(Map<List<String>, List<String>> rows) {
        if (rows.isEmpty()) {
            return NONE;
        }
        Map<QuotaEntity, Map<QuotaKey, Double>> byEntity = new HashMap<>();
        // A key that only a later release knows is not enforced.
        rows.forEach((stored, value) -> {
            Map.Entry<QuotaEntity, String> key = KEY.decode(stored);
            QuotaKey.named(key.getValue())
                    .ifPresent(quota -> byEntity.computeIfAbsent(key.getKey(), any -> new EnumMap<>(QuotaKey.class))
                            .put(quota, VALUE.decode(value)));
        });
        return new ClientQuotas(Collections.unmodifiableMap(byEntity));
    }

    /** Applies all alterations, or none if they would exceed {@link #MAX_QUOTAS}. Returns whether they fit. */
    public static boolean alter(EntryEditor entries, List<Alteration> alterations, boolean validateOnly) {
        Map<QuotaEntity, Map<QuotaKey, Double>> current = entries.get(KIND).byEntity;
        int count = current.values().stream().mapToInt(Map::size).sum();
        for (Alteration alteration : alterations) {
            QuotaEntity entity = alteration.entity();
            Set<QuotaKey> before = current.getOrDefault(entity, Map.of()).keySet();
            Set<QuotaKey> after = new HashSet<>(before);
            after.removeAll(alteration.removed());
            after.addAll(alteration.values().keySet());
            count += after.size() - before.size();
        }
        if (count <= MAX_QUOTAS && !validateOnly) {
            OrphanedRights.resolve(entries, write(entries, alterations));
        }
        return count <= MAX_QUOTAS;
    }

    /** For a caller that checks the limit and resolves {@link OrphanedRights} itself. Returns the keys that it has set or removed. */
    public static Set<List<String>> write(EntryEditor entries, List<Alteration> alterations) {
        Map<List<String>, List<String>> put = new HashMap<>();
        Set<List<String>> removed = new HashSet<>();
        for (Alteration alteration : alterations) {
            QuotaEntity entity = alteration.entity();
            alteration.removed().forEach(key -> removed.add(rowKey(entity, key)));
            alteration.values().forEach((key, value) -> put.put(rowKey(entity, key), VALUE.encode(value)));
        }
        entries.update(KIND, put, removed);
        Set<List<String>> keys = new HashSet<>(removed);
        keys.addAll(put.keySet());
        return keys;
    }

    /** The key of a quota's entry. */
    public static List<String> rowKey(QuotaEntity entity, QuotaKey key) {
        return KEY.encode(Map.entry(entity, key.keyName()));
    }

    /** The most specific quota, in Kafka's order: the user before the client id, and a name before the default. */
    @Nullable
    Limit forClient(QuotaKey key, String user, String clientId) {
        String ownUser = QuotaEntity.part(user);
        String ownClient = QuotaEntity.part(clientId);
        for (String userPart : List.of(ownUser, QuotaEntity.DEFAULT, QuotaEntity.ABSENT)) {
            for (String clientPart : List.of(ownClient, QuotaEntity.DEFAULT, QuotaEntity.ABSENT)) {
                Double value = value(new QuotaEntity(userPart, clientPart, QuotaEntity.ABSENT), key);
                if (value != null) {
                    QuotaEntity group = new QuotaEntity(
                            userPart.equals(QuotaEntity.ABSENT) ? userPart : ownUser,
                            clientPart.equals(QuotaEntity.ABSENT) ? clientPart : ownClient,
                            QuotaEntity.ABSENT);
                    return new Limit(group, key, value, clientPart.equals(QuotaEntity.DEFAULT));
                }
            }
        }
        return null;
    }

    @Nullable
    Limit forAddress(InetAddress address) {
        QuotaKey key = QuotaKey.CONNECTION_CREATION_RATE;
        QuotaEntity own = QuotaEntity.of(Map.of(QuotaEntity.IP, QuotaEntity.part(QuotaEntity.canonicalIp(address))));
        Double value = value(own, key);
        boolean byDefault = value == null;
        if (byDefault) {
            value = value(QuotaEntity.of(Map.of(QuotaEntity.IP, QuotaEntity.DEFAULT)), key);
        }
        return value == null ? null : new Limit(own, key, value, byDefault);
    }

    private @Nullable Double value(QuotaEntity entity, QuotaKey key) {
        return byEntity.getOrDefault(entity, Map.of()).get(key);
    }
}
