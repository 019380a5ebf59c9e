package io.rowlock.broker.security.api.acl;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclFilter;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.DescribeAclsRequest;
import io.rowlock.protocol.message.DescribeAclsResponse;
import io.rowlock.protocol.message.DescribeAclsResponse.AclDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** DescribeAcls, versions 1 to 3: the ACLs that match a filter, grouped by resource pattern. */
final class DescribeAclsHandler implements ApiHandler<DescribeAclsRequest, DescribeAclsResponse> {

    private record Pattern(ResourceType resourceType, PatternType patternType, String name) {}

    private final Supplier<MetadataImage> image;

    DescribeAclsHandler(Supplier<MetadataImage> image) {
        this.image = image;
    }

    @Override
    public void handle(RequestContext context, DescribeAclsRequest request, Consumer<DescribeAclsResponse> reply) {
        AclFilter filter;
        try {
            filter = AclCodes.filter(request);
        } catch (AclCodes.InvalidAclException e) {
            reply.accept(failed(ErrorCode.INVALID_REQUEST, e.getMessage()));
            return;
        }
        Map<Pattern, List<AclDescription>> byPattern = AclSet.in(image.get()).all().stream()
                .filter(filter::matches)
                .collect(Collectors.groupingBy(
                        acl -> new Pattern(acl.resourceType(), acl.patternType(), acl.resourceName()),
                        Collectors.mapping(DescribeAclsHandler::description, Collectors.toList())));
        List<DescribeAclsResponse.DescribeAclsResource> resources = new ArrayList<>();
        byPattern.forEach((pattern, acls) -> resources.add(new DescribeAclsResponse.DescribeAclsResource()
                .setResourceType(pattern.resourceType().code())
                .setPatternType(pattern.patternType().code())
                .setResourceName(pattern.name())
                .setAcls(acls)));
        reply.accept(new DescribeAclsResponse().setResources(resources));
    }

    private static AclDescription description(Acl acl) {
        return new AclDescription()
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }

    static DescribeAclsResponse failed(ErrorCode error, @Nullable String message) {
        return new DescribeAclsResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
