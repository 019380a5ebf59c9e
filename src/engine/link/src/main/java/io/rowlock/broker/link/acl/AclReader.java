package io.rowlock.broker.link.acl;

import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.broker.link.source.SourceRequest;
import io.rowlock.broker.link.spi.MetadataCopier.Scope;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.DescribeAclsRequest;
import io.rowlock.protocol.message.DescribeAclsResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a source's ACLs, and the groups that their prefixes may apply to. */
final class AclReader {

    /** The code of each filter component that selects any value. */
    private static final byte ANY = 1;

    private AclReader() {}

    /** Completes with empty if the source has no authorizer. */
    static CompletionStage<Optional<AclSelection>> read(Scope scope) {
        DescribeAclsRequest all = new DescribeAclsRequest()
                .setResourceTypeFilter(ANY)
                .setResourceNameFilter(null)
                .setPatternTypeFilter(ANY)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(ANY)
                .setPermissionType(ANY);
        return scope.source()
                .sendToAny(SourceRequest.of(all, 1, 3, DescribeAclsResponse.class))
                .thenCompose(response -> {
                    if (response.errorCode() == ErrorCode.SECURITY_DISABLED.code()) {
                        return CompletableFuture.completedFuture(Optional.empty());
                    }
                    List<SourceAcl> acls = acls(response);
                    return groupNames(scope, acls)
                            .thenApply(groups -> Optional.of(new AclSelection(scope, acls, groups)));
                });
    }

    private static List<SourceAcl> acls(DescribeAclsResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
            throw LinkException.unavailable("the link's user may not read the source's ACLs. Grant it Describe on the"
                    + " cluster, or set " + LinkSettingNames.COPY_ACLS + "=false");
        }
        if (error != ErrorCode.NONE) {
            throw LinkException.unavailable("the source rejected DescribeAcls with " + error);
        }
        return response.resources().stream()
                .flatMap(resource -> resource.acls().stream().map(entry -> new SourceAcl(resource, entry)))
                .toList();
    }

    /** Lists the groups only if a prefix does not itself match the link's selection. */
    private static CompletionStage<Set<String>> groupNames(Scope scope, List<SourceAcl> acls) {
        if (acls.stream()
                .noneMatch(acl -> acl.type() == ResourceType.GROUP
                        && acl.isPrefixed()
                        && !scope.groups().test(acl.name()))) {
            return CompletableFuture.completedFuture(Set.of());
        }
        SourceCluster source = scope.source();
        SourceRequest<ListGroupsResponse> list =
                SourceRequest.of(new ListGroupsRequest(), 0, 4, ListGroupsResponse.class);
        return source.metadata(List.of())
                .thenCompose(learned -> Stages.forEach(source.brokers(), broker -> source.send(broker, list)))
                .thenApply(responses -> Stream.concat(
                                scope.namedGroups(), responses.stream().flatMap(AclReader::groups))
                        .filter(scope.groups())
                        .collect(Collectors.toSet()));
    }

    private static Stream<String> groups(ListGroupsResponse response) {
        if (response.errorCode() != ErrorCode.NONE.code()) {
            throw LinkException.unavailable(
                    "the source rejected ListGroups with " + ErrorCode.forCode(response.errorCode()));
        }
        return response.groups().stream().map(ListedGroup::groupId);
    }
}
