package io.rowlock.broker.access.acl;

import io.rowlock.broker.access.Principal;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.AddressRange;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.net.InetAddress;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides for one principal and address under one version of the ACLs, and caches its decisions. Not thread-safe. */
final class ClientRights {

    /** Clients choose the names, so the cache is bounded. A miss costs a few hash lookups. */
    private static final int MAX_CACHED_NAMES = 256;

    private static final int MAX_CACHED_NAME_LENGTH = 249;

    /** Stands for the resources that no ACL names. No pattern but the wildcard covers it. */
    private static final String UNNAMED_RESOURCE = "";

    private final AclSet acls;
    private final boolean allowIfNoAcl;
    private final List<String> principals;
    private final @Nullable InetAddress address;
    private final Map<ResourceType, Map<String, Integer>> cache = new EnumMap<>(ResourceType.class);
    private final Map<ResourceType, Map<AclOperation, Boolean>> anyCache = new EnumMap<>(ResourceType.class);

    /** @param address null if it is unknown */
    ClientRights(AclSet acls, boolean allowIfNoAcl, Principal principal, @Nullable InetAddress address) {
        this.acls = acls;
        this.allowIfNoAcl = allowIfNoAcl;
        this.principals = List.of(principal.toString(), Acl.ANY_PRINCIPAL);
        this.address = address;
    }

    /** Returns the permitted operations on a resource, as a bit field. */
    int operations(ResourceType type, String name) {
        Map<String, Integer> byName = cache.computeIfAbsent(type, any -> new HashMap<>());
        Integer cached = byName.get(name);
        if (cached != null) {
            return cached;
        }
        int operations = decide(type, name);
        if (byName.size() == MAX_CACHED_NAMES) {
            byName.clear();
        }
        if (name.length() <= MAX_CACHED_NAME_LENGTH) {
            byName.put(name, operations);
        }
        return operations;
    }

    boolean isOpenByDefault(ResourceType type, String name) {
        return allowIfNoAcl && acls.covering(type, name).isEmpty();
    }

    private int decide(ResourceType type, String name) {
        List<Map<String, List<Acl>>> patterns = acls.covering(type, name);
        if (patterns.isEmpty()) {
            return allowIfNoAcl ? AclOperation.ALL.allowed() : 0;
        }
        int allowed = 0;
        int denied = 0;
        for (Map<String, List<Acl>> byPrincipal : patterns) {
            for (String principal : principals) {
                for (Acl acl : byPrincipal.getOrDefault(principal, List.of())) {
                    if (!matchesHost(acl)) {
                        continue;
                    }
                    if (acl.permission() == Permission.DENY) {
                        denied |= acl.operation().denied();
                    } else {
                        allowed |= acl.operation().allowed();
                    }
                }
            }
        }
        return allowed & ~denied;
    }

    /** An unknown address matches every DENY, and no ALLOW that names a host. */
    boolean matchesHost(Acl acl) {
        if (acl.host().equals(Acl.WILDCARD)) {
            return true;
        }
        if (address == null) {
            return acl.permission() == Permission.DENY;
        }
        AddressRange range = AddressRange.parse(acl.host());
        return range != null && range.contains(address);
    }

    /** Whether the operation is permitted on at least one possible resource of the type. */
    boolean permitsAny(AclOperation operation, ResourceType type) {
        return anyCache.computeIfAbsent(type, any -> new EnumMap<>(AclOperation.class))
                .computeIfAbsent(
                        operation,
                        any -> Stream.concat(Stream.of(UNNAMED_RESOURCE), allowedExamples(type))
                                .anyMatch(name -> (decide(type, name) & operation.bit()) != 0));
    }

    /** One covered name for each ALLOW. No ACL contains NUL, so a prefix followed by it escapes each narrower DENY. */
    private Stream<String> allowedExamples(ResourceType type) {
        return acls.all().stream()
                .filter(acl -> acl.resourceType() == type
                        && acl.permission() == Permission.ALLOW
                        && principals.contains(acl.principal()))
                .map(acl -> acl.patternType() == PatternType.PREFIXED ? acl.resourceName() + '\0' : acl.resourceName());
    }
}
