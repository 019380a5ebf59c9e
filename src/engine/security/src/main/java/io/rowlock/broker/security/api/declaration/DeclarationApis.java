package io.rowlock.broker.security.api.declaration;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.TeamRights;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.api.LockoutGuard;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.ApplyDeclarationsRequest;
import io.rowlock.protocol.message.ApplyDeclarationsResponse;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Registers the APIs of {@code rowlock apply}. */
public final class DeclarationApis {

    private DeclarationApis() {}

    /**
     * @param latest supplies an image with every committed change
     * @param planners compute plans, which would delay an event loop
     */
    public static void register(
            ApiTable.Builder apis,
            Supplier<CompletionStage<MetadataImage>> latest,
            Executor planners,
            MetadataStore store,
            MetadataUpdates updates,
            LockoutGuard guard) {
        ApplyDeclarationsHandler declarations =
                new ApplyDeclarationsHandler(latest, planners, store, updates, guard, false);
        AuthorizationRule<ApplyDeclarationsRequest, ApplyDeclarationsResponse> rule =
                (context, request, reply, handler) -> {
                    if (actsAsTeam(context, request.owner(), guard.image().get())) {
                        declarations.forTeams().handle(context, request, reply);
                    } else {
                        authorize(context, request, reply, handler);
                    }
                };
        apis.serve(ApiKey.APPLY_DECLARATIONS, rule, declarations, ListenerKind.CLIENT);
        apis.serve(
                ApiKey.DESCRIBE_SCRAM_SALTS,
                AuthorizationRule.cluster(
                        AclOperation.ALTER,
                        (request, error) -> DescribeScramSaltsHandler.failed(error, error.defaultMessage())),
                new DescribeScramSaltsHandler(latest, updates),
                ListenerKind.CLIENT);
    }

    /** A member who may describe the cluster also plans as the team, because its plan must equal the changes that it can make. */
    private static boolean actsAsTeam(RequestContext context, String owner, MetadataImage image) {
        Access access = context.access();
        InetSocketAddress client = context.clientAddress();
        return !(access.permitsCluster(AclOperation.ALTER) && access.permitsCluster(AclOperation.ALTER_CONFIGS))
                && access.permits(AclOperation.ALTER, ResourceType.USER, TeamRights.resourceOf(owner))
                && TeamRights.of(
                                AclSet.in(image),
                                context.principal(),
                                client == null ? null : client.getAddress(),
                                owner)
                        != null;
    }

    /**
     * A change needs the rights of Kafka's APIs that alter users, ACLs and quotas. A plan needs those that describe them. A plan with
     * credentials also needs Alter, because it tells whether a password is right without the delay of a failed login.
     */
    private static void authorize(
            RequestContext context,
            ApplyDeclarationsRequest request,
            Consumer<ApplyDeclarationsResponse> reply,
            ApiHandler<ApplyDeclarationsRequest, ApplyDeclarationsResponse> handler) {
        boolean writes = !request.validateOnly();
        boolean hasCredentials =
                request.users().stream().anyMatch(user -> !user.credentials().isEmpty());
        for (AclOperation operation : List.of(
                writes || hasCredentials ? AclOperation.ALTER : AclOperation.DESCRIBE,
                writes ? AclOperation.ALTER_CONFIGS : AclOperation.DESCRIBE_CONFIGS)) {
            if (!context.access().authorizeCluster(operation)) {
                reply.accept(ApplyDeclarationsHandler.failed(
                        ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                        "The request needs the operation " + operation
                                + " on the cluster. The member of a team needs none, and passes"
                                + " the team's name as --owner."));
                return;
            }
        }
        handler.handle(context, request, reply);
    }
}
