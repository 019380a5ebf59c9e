package io.rowlock.broker.security.api.quota;

import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import java.util.function.Supplier;

/** Registers the APIs that manage quotas. */
public final class QuotaApis {

    private QuotaApis() {}

    public static void register(
            ApiTable.Builder apis, Supplier<MetadataImage> image, MetadataStore store, MetadataUpdates updates) {
        apis.serve(
                ApiKey.DESCRIBE_CLIENT_QUOTAS,
                AuthorizationRule.cluster(
                        AclOperation.DESCRIBE_CONFIGS,
                        (request, error) -> DescribeClientQuotasHandler.error(error, error.defaultMessage())),
                new DescribeClientQuotasHandler(image),
                ListenerKind.CLIENT);
        apis.serve(
                ApiKey.ALTER_CLIENT_QUOTAS,
                AuthorizationRule.cluster(AclOperation.ALTER_CONFIGS, AlterClientQuotasHandler::denied),
                new AlterClientQuotasHandler(store, updates),
                ListenerKind.CLIENT);
    }
}
