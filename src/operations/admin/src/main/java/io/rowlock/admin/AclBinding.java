package io.rowlock.admin;

import io.rowlock.protocol.acl.AclMismatch;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import org.jspecify.annotations.Nullable;

/** An ACL as Kafka's protocol transfers it: it allows or denies one operation on a resource pattern. */
public record AclBinding(
        ResourceType resourceType,
        PatternType patternType,
        String resourceName,
        String principal,
        String host,
        AclOperation operation,
        Permission permission) {

    /** Returns why this ACL matches no request, or null. */
    public @Nullable String mismatch() {
        return AclMismatch.of(resourceType, patternType, resourceName, principal, host, operation, permission);
    }

    /** Returns the ACL that a user means by these typed values. Fails if it matches no request. */
    public AclBinding fromTyped() {
        AclBinding trimmed = new AclBinding(
                resourceType,
                patternType,
                AclMismatch.trim(resourceName),
                AclMismatch.trimPrincipal(principal),
                AclMismatch.trim(host),
                operation,
                permission);
        String mismatch = trimmed.mismatch();
        if (mismatch != null) {
            throw CommandException.usage(mismatch);
        }
        return trimmed;
    }
}
