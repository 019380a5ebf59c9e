package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changes the stored ACLs within one metadata transaction. */
public final class AclRules {

    /** Every node reads and indexes all ACLs after each change. */
    public static final int MAX_ACLS = 50_000;

    /** The most matches of all filters in one deletion, as in Kafka. */
    public static final int MAX_DELETIONS = 10_000;

    /**
     * The result of a creation, or of one filter of a deletion.
     *
     * @param acls those that were created or deleted
     */
    public record Result(ErrorCode error, @Nullable String message, List<Acl> acls) {

        public static Result failed(ErrorCode error, String message) {
            return new Result(error, message, List.of());
        }

        static Result changed(List<Acl> acls) {
            return new Result(ErrorCode.NONE, null, acls);
        }
    }

    public static final Result LOCKOUT = Result.failed(ErrorCode.POLICY_VIOLATION, Administrators.LOCKOUT);

    private AclRules() {}

    /**
     * Stores all the ACLs that do not exist yet, or none. They must have no {@linkplain Acl#problem problem}. One that a link has
     * copied becomes this cluster's own, so that the link no longer removes it.
     */
    public static Result create(EntryEditor entries, Collection<Acl> acls) {
        List<Acl> stored = entries.get(AclSet.STORED).all();
        Set<Acl> added = new LinkedHashSet<>(acls);
        stored.forEach(added::remove);
        if (stored.size() + added.size() > MAX_ACLS) {
            return tooMany(stored.size());
        }
        Map<List<String>, List<String>> put =
                acls.stream().distinct().collect(Collectors.toMap(Acl::key, acl -> List.of()));
        entries.update(AclSet.STORED, put, Set.of());
        OrphanedRights.resolve(entries, put.keySet());
        return Result.changed(List.copyOf(added));
    }

    /** Deletes the matches of each filter. Returns one result for each filter. */
    public static List<Result> delete(EntryEditor entries, List<AclFilter> filters) {
        List<Acl> stored = entries.get(AclSet.STORED).all();
        List<Result> results = new ArrayList<>();
        Set<List<String>> removed = new HashSet<>();
        int remaining = MAX_DELETIONS;
        for (AclFilter filter : filters) {
            List<Acl> matches = stored.stream()
                    .filter(filter::matches)
                    .limit(remaining + 1L)
                    .toList();
            if (matches.size() > remaining) {
                results.add(Result.failed(
                        ErrorCode.INVALID_REQUEST,
                        "One request can delete at most " + MAX_DELETIONS + " ACLs. Use narrower filters."));
            } else {
                remaining -= matches.size();
                matches.forEach(acl -> removed.add(acl.key()));
                results.add(Result.changed(matches));
            }
        }
        entries.update(AclSet.STORED, Map.of(), removed);
        OrphanedRights.resolve(entries, removed);
        return results;
    }

    static Result tooMany(int stored) {
        return Result.failed(
                ErrorCode.POLICY_VIOLATION,
                "A cluster can have at most " + MAX_ACLS + " ACLs, and this one has " + stored
                        + ". Delete some, or use prefixed patterns.");
    }
}
