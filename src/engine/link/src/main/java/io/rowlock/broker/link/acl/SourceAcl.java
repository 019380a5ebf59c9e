package io.rowlock.broker.link.acl;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DescribeAclsResponse.AclDescription;
import io.rowlock.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** An ACL as the source describes it. It may use codes or principals that Rowlock does not have. */
record SourceAcl(DescribeAclsResource resource, AclDescription entry) {

    /** Null for an unknown type. */
    @Nullable
    ResourceType type() {
        return decode(ResourceType.values(), ResourceType::code, resource.resourceType());
    }

    String name() {
        return resource.resourceName();
    }

    boolean isLiteral() {
        return resource.patternType() == PatternType.LITERAL.code();
    }

    boolean isPrefixed() {
        return resource.patternType() == PatternType.PREFIXED.code();
    }

    boolean isWildcard() {
        return isLiteral() && name().equals(Acl.WILDCARD);
    }

    boolean allows() {
        return entry.permissionType() == Permission.ALLOW.code();
    }

    /** Whether it is the ACL that stops the writes to a Kafka topic before a promotion. */
    boolean stopsAllWrites() {
        return type() == ResourceType.TOPIC
                && entry.permissionType() == Permission.DENY.code()
                && entry.operation() == AclOperation.WRITE.code()
                && entry.principal().equals(Acl.ANY_PRINCIPAL)
                && entry.host().equals(Acl.WILDCARD);
    }

    /** Why the ACL would not have the same effect in Rowlock, or null. */
    @Nullable
    String problem() {
        Acl acl = toAcl();
        if (acl == null) {
            return "Rowlock does not know its resource type, pattern type or operation.";
        }
        return acl.principal().startsWith(Principal.USER_TYPE + ":")
                ? acl.problem()
                : "Rowlock has only principals of the type " + Principal.USER_TYPE + ".";
    }

    /** Null if a code is unknown. */
    @Nullable
    Acl toAcl() {
        ResourceType type = type();
        PatternType pattern = decode(PatternType.values(), PatternType::code, resource.patternType());
        AclOperation operation = decode(AclOperation.values(), AclOperation::code, entry.operation());
        Permission permission = decode(Permission.values(), Permission::code, entry.permissionType());
        return type == null || pattern == null || operation == null || permission == null
                ? null
                : new Acl(type, pattern, name(), entry.principal(), entry.host(), operation, permission);
    }

    private static <T> @Nullable T decode(T[] values, ToIntFunction<T> codeOf, byte code) {
        return Arrays.stream(values)
                .filter(value -> codeOf.applyAsInt(value) == code)
                .findFirst()
                .orElse(null);
    }

    @Override
    public String toString() {
        Acl acl = toAcl();
        return acl != null
                ? acl.toString()
                : (allows() ? "ALLOW" : "DENY") + " operation " + entry.operation() + " on " + name()
                        + " (resource type " + resource.resourceType() + ", pattern type " + resource.patternType()
                        + ") for " + entry.principal() + " from " + entry.host();
    }
}
