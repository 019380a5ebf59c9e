package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.OrphanedRights;
import io.rowlock.broker.cluster.image.EntryEditor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The ACLs that one link has copied. Each stored ACL lists the links that copied it, and is removed with the last of them. An ACL
 * without a link belongs to this cluster, and no link changes it.
 */
public record CopiedAcls(String link) {

    private static final String RELEASED = "/released";

    private record Change(Map<List<String>, List<String>> put, Set<List<String>> removed, List<Acl> affected) {}

    /** The ACLs that the link has copied. */
    public List<Acl> in(AclSet stored) {
        return stored.linksByAcl().entrySet().stream()
                .filter(entry -> entry.getValue().contains(link))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether {@link #replace} would change nothing. */
    public boolean areCurrent(AclSet stored, Set<Acl> wanted) {
        Change change = change(stored, wanted);
        return change.put().isEmpty() && change.removed().isEmpty();
    }

    /** Replaces all of the link's ACLs, or none. The result has those that were created or deleted. */
    public AclRules.Result replace(EntryEditor entries, Set<Acl> wanted) {
        AclSet stored = entries.get(AclSet.STORED);
        Change change = change(stored, wanted);
        int created = change.affected().size() - change.removed().size();
        if (stored.all().size() + created - change.removed().size() > AclRules.MAX_ACLS) {
            return AclRules.tooMany(stored.all().size());
        }
        entries.update(AclSet.STORED, change.put(), change.removed());
        OrphanedRights.resolve(entries, change.removed());
        OrphanedRights.resolve(
                entries,
                wanted.stream().map(Acl::key).filter(change.put()::containsKey).collect(Collectors.toSet()));
        return AclRules.Result.changed(change.affected());
    }

    /** Keeps the link's ACLs after its deletion. A later link with the same name takes over only those that its source has. */
    public void release(EntryEditor entries) {
        Map<List<String>, List<String>> put = new HashMap<>();
        entries.get(AclSet.STORED).linksByAcl().forEach((acl, links) -> {
            if (links.contains(link)) {
                put.put(
                        acl.key(),
                        links.stream()
                                .map(each -> each.equals(link) ? released() : each)
                                .distinct()
                                .toList());
            }
        });
        entries.update(AclSet.STORED, put, Set.of());
    }

    /** No link can have this name. */
    private String released() {
        return link + RELEASED;
    }

    static boolean isReleased(String link) {
        return link.endsWith(RELEASED);
    }

    private Change change(AclSet stored, Set<Acl> wanted) {
        Change change = new Change(new HashMap<>(), new HashSet<>(), new ArrayList<>());
        Set<Acl> missing = new HashSet<>(wanted);
        stored.all().forEach(missing::remove);
        missing.forEach(acl -> change.put().put(acl.key(), List.of(link)));
        change.affected().addAll(missing);
        stored.linksByAcl().forEach((acl, before) -> {
            Set<String> links = new TreeSet<>(before);
            boolean changed = wanted.contains(acl) ? links.add(link) : links.remove(link);
            if (wanted.contains(acl)) {
                links.remove(released());
            }
            if (links.isEmpty()) {
                change.removed().add(acl.key());
                change.affected().add(acl);
            } else if (changed) {
                change.put().put(acl.key(), List.copyOf(links));
            }
        });
        return change;
    }
}
