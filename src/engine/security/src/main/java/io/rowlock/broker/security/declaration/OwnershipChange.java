package io.rowlock.broker.security.declaration;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.protocol.declaration.ObjectKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The change of the objects of one kind that an owner has. Objects are identified by their stored keys. */
final class OwnershipChange {

    private final EntryKind<Map<List<String>, List<String>>> kind;
    private final Map<List<String>, List<String>> stored;
    private final String owner;
    private final Set<List<String>> gained = new HashSet<>();
    private final Set<List<String>> lost = new HashSet<>();

    OwnershipChange(StoredEntries entries, ObjectKind objects, String owner, Set<List<String>> declared) {
        this.kind = Owners.of(objects);
        this.stored = entries.get(kind);
        this.owner = owner;
        declared.stream().filter(key -> !owner.equals(ownerOf(key))).forEach(gained::add);
        stored.keySet().stream()
                .filter(key -> owner.equals(ownerOf(key)) && !declared.contains(key))
                .forEach(lost::add);
    }

    private @Nullable String ownerOf(List<String> key) {
        return Owners.OWNER_VALUE.find(stored, key).orElse(null);
    }

    /** Returns null if the object has no owner, or belongs to this one. */
    @Nullable
    String otherOwnerOf(List<String> key) {
        return owner.equals(ownerOf(key)) ? null : ownerOf(key);
    }

    /** Whether the owner declares the object, and does not have it yet. */
    boolean gains(List<String> key) {
        return gained.contains(key);
    }

    /** The objects that the owner has, and no longer declares. */
    Set<List<String>> lost() {
        return lost;
    }

    /** Makes the owner keep the objects that it no longer declares. */
    void keepLost() {
        lost.clear();
    }

    boolean fits() {
        long added = gained.stream().filter(key -> !stored.containsKey(key)).count();
        return stored.size() + added - lost.size() <= Owners.MAX_OBJECTS;
    }

    void applyTo(EntryEditor entries) {
        entries.update(
                kind,
                gained.stream().collect(Collectors.toMap(key -> key, key -> Owners.OWNER_VALUE.encode(owner))),
                lost);
    }
}
