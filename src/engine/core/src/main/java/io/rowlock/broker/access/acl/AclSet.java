package io.rowlock.broker.access.acl;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One version of the cluster's ACLs, indexed by resource and principal. Immutable. */
public final class AclSet {

    private static final AclSet EMPTY = new AclSet(List.of());

    public static final EntryKind<AclSet> STORED =
            new EntryKind<>("acl", rows -> rows.isEmpty() ? EMPTY : decode(rows));

    /** Denies everything to every principal. */
    static final AclSet DENY_ALL = new AclSet(Arrays.stream(ResourceType.values())
            .map(type -> new Acl(
                    type,
                    PatternType.LITERAL,
                    Acl.WILDCARD,
                    Acl.ANY_PRINCIPAL,
                    Acl.WILDCARD,
                    AclOperation.ALL,
                    Permission.DENY))
            .toList());

    /** The ACLs of one resource type: by resource name or prefix, then by principal. */
    private static final class Index {
        final Map<String, Map<String, List<Acl>>> literals = new HashMap<>();
        final Map<String, Map<String, List<Acl>>> prefixes = new HashMap<>();
        final Set<Integer> prefixLengths = new TreeSet<>();

        void add(Acl acl) {
            boolean prefixed = acl.patternType() == PatternType.PREFIXED;
            if (prefixed) {
                prefixLengths.add(acl.resourceName().length());
            }
            (prefixed ? prefixes : literals)
                    .computeIfAbsent(acl.resourceName(), name -> new HashMap<>(2))
                    .computeIfAbsent(acl.principal(), principal -> new ArrayList<>(2))
                    .add(acl);
        }
    }

    private final List<Acl> all;
    private final Map<Acl, List<String>> linksByAcl;
    private final Map<ResourceType, Index> byType = new EnumMap<>(ResourceType.class);

    /** Cached, because each scrape of the metrics counts the problems. */
    private volatile @Nullable List<String> ineffective;

    AclSet(List<Acl> acls) {
        this(acls, Map.of());
    }

    private AclSet(List<Acl> acls, Map<Acl, List<String>> linksByAcl) {
        this.linksByAcl = Map.copyOf(linksByAcl);
        this.all = List.copyOf(acls);
        all.forEach(acl ->
                byType.computeIfAbsent(acl.resourceType(), type -> new Index()).add(acl));
    }

    private static AclSet decode(Map<List<String>, List<String>> rows) {
        List<Acl> acls = new ArrayList<>();
        Map<Acl, List<String>> linksByAcl = new HashMap<>();
        rows.forEach((key, links) -> {
            Acl acl = Acl.fromKey(key);
            acls.add(acl);
            if (!links.isEmpty()) {
                linksByAcl.put(acl, links);
            }
        });
        return new AclSet(acls, linksByAcl);
    }

    public static AclSet in(MetadataImage image) {
        return image.entries().get(STORED);
    }

    /** All ACLs, in no particular order. */
    public List<Acl> all() {
        return all;
    }

    /** Whether a link that still exists has copied the ACL, so that it follows the source. */
    public boolean isCopied(Acl acl) {
        return !linksByAcl.getOrDefault(acl, List.of()).stream().allMatch(CopiedAcls::isReleased);
    }

    /** Describes each ACL that cannot match, in alphabetical order. */
    public List<String> ineffective() {
        List<String> known = ineffective;
        if (known == null) {
            known = all.stream()
                    .flatMap(acl -> Stream.ofNullable(acl.mismatch()).map(why -> acl + " matches no request. " + why))
                    .sorted()
                    .toList();
            ineffective = known;
        }
        return known;
    }

    /** The links that copied each ACL. The ACLs that belong to this cluster are absent. */
    Map<Acl, List<String>> linksByAcl() {
        return linksByAcl;
    }

    /** Returns the ACLs of each pattern that covers a resource, by principal. */
    List<Map<String, List<Acl>>> covering(ResourceType type, String name) {
        Index index = byType.get(type);
        if (index == null) {
            return List.of();
        }
        List<Map<String, List<Acl>>> found = new ArrayList<>();
        addIfPresent(found, index.literals.get(name));
        addIfPresent(found, index.literals.get(Acl.WILDCARD));
        for (int length : index.prefixLengths) {
            if (length > name.length()) {
                break;
            }
            addIfPresent(found, index.prefixes.get(name.substring(0, length)));
        }
        return found;
    }

    private static <T> void addIfPresent(List<T> list, @Nullable T element) {
        if (element != null) {
            list.add(element);
        }
    }
}
