package io.rowlock.broker.security.api.acl;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclFilter;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.CreateAclsRequest.AclCreation;
import io.rowlock.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.rowlock.protocol.message.DescribeAclsRequest;
import java.util.function.ToIntFunction;

/** Decodes the ACLs and filters of requests. */
public final class AclCodes {

    /** The code of each filter component that selects any value. */
    private static final byte ANY = 1;

    /** The pattern type of a filter that selects each pattern which covers its resource name. */
    private static final byte MATCH = 2;

    /** A request's ACL or filter is invalid. */
    public static final class InvalidAclException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidAclException(String message) {
            super(message, null, false, false);
        }
    }

    private AclCodes() {}

    public static Acl acl(AclCreation creation) throws InvalidAclException {
        Acl acl = new Acl(
                resourceType(creation.resourceType()),
                patternType(creation.resourcePatternType()),
                creation.resourceName(),
                creation.principal(),
                creation.host(),
                operation(creation.operation()),
                permission(creation.permissionType()));
        String problem = acl.problem();
        if (problem != null) {
            throw new InvalidAclException(problem);
        }
        return acl;
    }

    static AclFilter filter(DeleteAclsFilter filter) throws InvalidAclException {
        byte pattern = filter.patternTypeFilter();
        return new AclFilter(
                filter.resourceTypeFilter() == ANY ? null : resourceType(filter.resourceTypeFilter()),
                pattern == ANY || pattern == MATCH ? null : patternType(pattern),
                pattern == MATCH,
                filter.resourceNameFilter(),
                filter.principalFilter(),
                filter.hostFilter(),
                filter.operation() == ANY ? null : operation(filter.operation()),
                filter.permissionType() == ANY ? null : permission(filter.permissionType()));
    }

    static AclFilter filter(DescribeAclsRequest request) throws InvalidAclException {
        return filter(new DeleteAclsFilter()
                .setResourceTypeFilter(request.resourceTypeFilter())
                .setPatternTypeFilter(request.patternTypeFilter())
                .setResourceNameFilter(request.resourceNameFilter())
                .setPrincipalFilter(request.principalFilter())
                .setHostFilter(request.hostFilter())
                .setOperation(request.operation())
                .setPermissionType(request.permissionType()));
    }

    private static ResourceType resourceType(byte code) throws InvalidAclException {
        return decode(ResourceType.values(), ResourceType::code, code, "resource type");
    }

    private static PatternType patternType(byte code) throws InvalidAclException {
        return decode(PatternType.values(), PatternType::code, code, "pattern type");
    }

    private static AclOperation operation(byte code) throws InvalidAclException {
        return decode(AclOperation.values(), AclOperation::code, code, "operation");
    }

    private static Permission permission(byte code) throws InvalidAclException {
        return decode(Permission.values(), Permission::code, code, "permission type");
    }

    private static <T> T decode(T[] values, ToIntFunction<T> codeOf, byte code, String name)
            throws InvalidAclException {
        for (T value : values) {
            if (codeOf.applyAsInt(value) == code) {
                return value;
            }
        }
        throw new InvalidAclException("Invalid " + name + " " + code + ".");
    }
}
