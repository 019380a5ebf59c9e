package io.rowlock.broker.access;

import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The ALLOW ACLs and the quotas that deleted users have left, by their stored keys. They stay in effect, because a certificate or an
 * OAuth token may have the same name. But the name gets no new password until each of them is deleted or granted again. Immutable.
 */
public final class OrphanedRights {

    /** Terraform and Strimzi replace a credential by deleting it and creating it again. */
    private static final Duration REPLACEMENT_TIME = Duration.ofMinutes(5);

    /** Who has changed a user through Kafka's API, and when. */
    public record Author(String principal, long wallMillis) {
        /** For a change that is no part of a replacement. */
        public static final Author NONE = new Author("", 0);

        private boolean continues(Author deletion) {
            return !equals(NONE)
                    && principal.equals(deletion.principal)
                    && Math.abs(wallMillis - deletion.wallMillis) < REPLACEMENT_TIME.toMillis();
        }
    }

    private record Deletion(String user, Author author) {}

    private static final Layout<Deletion> DELETION = Layout.of(f -> new Deletion(
            f.field("user", TEXT, Deletion::user),
            new Author(
                    f.field("deletedBy", TEXT, deletion -> deletion.author().principal()),
                    f.field("deletedAt", LONG, deletion -> deletion.author().wallMillis()))));

    public static final EntryKind<OrphanedRights> KIND = new EntryKind<>("orphaned-right", OrphanedRights::new);

    private final Map<String, Map<List<String>, Author>> byUser = new HashMap<>();

    private OrphanedRights(Map<List<String>, List<String>> rows) {
        rows.forEach((key, value) -> {
            Deletion deletion = DELETION.decode(value);
            byUser.computeIfAbsent(deletion.user(), any -> new HashMap<>()).put(key, deletion.author());
        });
    }

    /** @param users by the keys of their ACLs and quotas */
    public static void add(EntryEditor entries, Map<List<String>, String> users, Author author) {
        Map<List<String>, List<String>> put = new HashMap<>();
        users.forEach((key, user) -> put.put(key, DELETION.encode(new Deletion(user, author))));
        entries.update(KIND, put, Set.of());
    }

    /** Call it with the keys of all ACLs and quotas that a client or a link deletes or grants. */
    public static void resolve(EntryEditor entries, Set<List<String>> keys) {
        entries.update(KIND, Map.of(), keys);
    }

    /** Gives the users all that was left under their names. */
    public static void handOver(EntryEditor entries, Set<String> users) {
        OrphanedRights orphans = entries.get(KIND);
        resolve(
                entries,
                users.stream()
                        .flatMap(user -> orphans.recorded(user).keySet().stream())
                        .collect(Collectors.toSet()));
    }

    private Map<List<String>, Author> recorded(String user) {
        return byUser.getOrDefault(user, Map.of());
    }

    /** Omits the ACLs that a link still copies, because its source decides about them. They count once the link is deleted. */
    public List<List<String>> of(String user, AclSet acls) {
        return recorded(user).keySet().stream()
                .filter(key -> !(Acl.isKey(key) && acls.isCopied(Acl.fromKey(key))))
                .toList();
    }

    /** Whether the author has just deleted the user, so that creating it only replaces its credential. */
    public boolean isReplacedBy(String user, Author author) {
        return recorded(user).values().stream().allMatch(author::continues);
    }

    /**
     * Returns why the user cannot be created, or null.
     *
     * @param resolved the keys that the same transaction deletes or grants
     */
    public @Nullable String problem(String user, AclSet acls, Set<List<String>> resolved) {
        long left =
                of(user, acls).stream().filter(key -> !resolved.contains(key)).count();
        return left == 0
                ? null
                : "A new user " + user + " would inherit " + left + (left == 1 ? " ACL or quota" : " ACLs or quotas")
                        + " from the deleted user of that name. Delete them or grant them again, or run rowlock user"
                        + " create with --reset-rights or --keep-rights.";
    }
}
