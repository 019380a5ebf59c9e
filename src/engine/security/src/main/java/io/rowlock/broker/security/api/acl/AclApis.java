package io.rowlock.broker.security.api.acl;

import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.api.LockoutGuard;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import java.util.function.Supplier;

/** Registers the ACL APIs. They work before ACLs are enforced, so that an operator can prepare an open cluster. */
public final class AclApis {

    private AclApis() {}

    public static void register(
            ApiTable.Builder apis,
            Supplier<MetadataImage> image,
            MetadataStore store,
            MetadataUpdates updates,
            LockoutGuard guard) {
        apis.serve(
                ApiKey.DESCRIBE_ACLS,
                AuthorizationRule.cluster(
                        AclOperation.DESCRIBE,
                        (request, error) -> DescribeAclsHandler.failed(error, error.defaultMessage())),
                new DescribeAclsHandler(image),
                ListenerKind.CLIENT);
        apis.serve(
                ApiKey.CREATE_ACLS,
                AuthorizationRule.cluster(
                        AclOperation.ALTER,
                        (request, error) -> CreateAclsHandler.failed(request, error, error.defaultMessage())),
                new CreateAclsHandler(store, updates, guard),
                ListenerKind.CLIENT);
        apis.serve(
                ApiKey.DELETE_ACLS,
                AuthorizationRule.cluster(
                        AclOperation.ALTER,
                        (request, error) -> DeleteAclsHandler.failed(request, error, error.defaultMessage())),
                new DeleteAclsHandler(store, updates, guard),
                ListenerKind.CLIENT);
    }
}
