package io.rowlock.broker.security;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ALLOW ACLs and the quotas that deleted users have left, by their stored keys. They stay in effect, because a certificate or an
 * OAuth token may have the same name. But the name gets no new password until each of them is deleted or granted again. Immutable.
 */
public final class OrphanedRights {

    private static final Layout<String> USER = Layout.of("user", TEXT);

    public static final EntryKind<OrphanedRights> KIND = new EntryKind<>("orphaned-right", OrphanedRights::new);

    private final Map<String, Set<List<String>>> byUser = new HashMap<>();

    private OrphanedRights(Map<List<String>, List<String>> rows) {
        rows.forEach((key, user) -> byUser.computeIfAbsent(USER.decode(user), any -> new HashSet<>())
                .add(key));
    }

    /** @param users by the keys of their ACLs and quotas */
    public static void add(EntryEditor entries, Map<List<String>, String> users) {
        Map<List<String>, List<String>> put = new HashMap<>();
        users.forEach((key, user) -> put.put(key, USER.encode(user)));
        entries.update(KIND, put, Set.of());
    }

    /** Call it with the keys of all ACLs and quotas that a client deletes or grants. */
    public static void resolve(EntryEditor entries, Set<List<String>> keys) {
        entries.update(KIND, Map.of(), keys);
    }

    public Set<List<String>> of(String user) {
        return Set.copyOf(byUser.getOrDefault(user, Set.of()));
    }

    /**
     * Returns why the user cannot be created, or null.
     *
     * @param resolved the keys that the same transaction deletes or grants
     */
    public @Nullable String problem(String user, Set<List<String>> resolved) {
        long left = of(user).stream().filter(key -> !resolved.contains(key)).count();
        return left == 0
                ? null
                : "A new user " + user + " would inherit " + left + (left == 1 ? " ACL or quota" : " ACLs or quotas")
                        + " from the deleted user of that name. Delete them or grant them again, or run rowlock user"
                        + " create with --reset-rights or --keep-rights.";
    }
}
