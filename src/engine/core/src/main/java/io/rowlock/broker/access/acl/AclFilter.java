package io.rowlock.broker.access.acl;

import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Selects ACLs to describe or delete. A null component selects any value.
 *
 * @param coversName selects each pattern that applies to the resource {@code resourceName}, instead of patterns with that name
 */
public record AclFilter(
        @Nullable ResourceType resourceType,
        @Nullable PatternType patternType,
        boolean coversName,
        @Nullable String resourceName,
        @Nullable String principal,
        @Nullable String host,
        @Nullable AclOperation operation,
        @Nullable Permission permission) {

    public boolean matches(Acl acl) {
        return (resourceType == null || resourceType == acl.resourceType())
                && (patternType == null || patternType == acl.patternType())
                && (operation == null || operation == acl.operation())
                && (permission == null || permission == acl.permission())
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && (resourceName == null
                        || (coversName ? acl.covers(resourceName) : resourceName.equals(acl.resourceName())));
    }
}
