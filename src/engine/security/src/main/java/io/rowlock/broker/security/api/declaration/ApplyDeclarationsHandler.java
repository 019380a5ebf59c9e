package io.rowlock.broker.security.api.declaration;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.api.LockoutGuard;
import io.rowlock.broker.security.declaration.DeclarationPlan;
import io.rowlock.broker.security.declaration.Declared;
import io.rowlock.broker.security.declaration.Owners;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.ApplyDeclarationsRequest;
import io.rowlock.protocol.message.ApplyDeclarationsResponse;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** ApplyDeclarations, version 0. A plan is made from the image, so it neither takes the cluster lock nor writes. */
record ApplyDeclarationsHandler(
        Supplier<CompletionStage<MetadataImage>> latest,
        Executor planners,
        MetadataStore store,
        MetadataUpdates updates,
        LockoutGuard guard,
        boolean asTeam)
        implements ApiHandler<ApplyDeclarationsRequest, ApplyDeclarationsResponse> {

    @Override
    public void handle(
            RequestContext context, ApplyDeclarationsRequest request, Consumer<ApplyDeclarationsResponse> reply) {
        Declared declared;
        try {
            declared = DeclarationDecoder.decode(request, context.principal(), asTeam);
        } catch (DeclarationDecoder.InvalidDeclarationException e) {
            reply.accept(failed(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage())));
            return;
        }
        Administrators administrators = guard.forRequest(context);
        Consumer<String> log = ChangeAudit.of(context, ApiKey.APPLY_DECLARATIONS);
        CompletionStage<Committed<DeclarationPlan>> outcome = request.validateOnly()
                ? plan(declared, administrators)
                : store.updateEntries(entries ->
                                DeclarationPlan.apply(entries, declared, administrators, request.planChecksum()))
                        .whenComplete((done, failure) -> audit(log, declared, failure == null ? done.result() : null));
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        outcome,
                        ApplyDeclarationsHandler::response,
                        ApplyDeclarationsHandler::failed)
                .thenAcceptAsync(
                        response -> {
                            if (response.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()) {
                                // This writes the denial to the audit log. The request would have needed an
                                // administrator.
                                context.access().authorizeCluster(AclOperation.ALTER);
                            }
                            reply.accept(response);
                        },
                        context);
    }

    /** Returns the handler for callers that have only the rights of a team. */
    ApplyDeclarationsHandler forTeams() {
        return new ApplyDeclarationsHandler(latest, planners, store, updates, guard, true);
    }

    private CompletionStage<Committed<DeclarationPlan>> plan(Declared declared, Administrators administrators) {
        return latest.get()
                .thenApplyAsync(
                        image -> new Committed<>(
                                DeclarationPlan.of(image.entries()::get, declared, administrators), image.version()),
                        planners);
    }

    /** @param plan null if the transaction may or may not have committed */
    private static void audit(Consumer<String> log, Declared declared, @Nullable DeclarationPlan plan) {
        String owner = "owner " + declared.owner() + ": ";
        if (plan == null) {
            log.accept("unconfirmed: " + owner + "apply the declarations");
        } else if (plan.rejection() == null) {
            plan.changes().forEach(change -> log.accept(owner + change));
            if (plan.changesRevision()) {
                log.accept(owner
                        + (declared.revision() == Owners.NO_REVISION
                                ? "remove the revision"
                                : "set the revision to " + declared.revision()));
            }
        }
    }

    private static ApplyDeclarationsResponse response(DeclarationPlan plan) {
        DeclarationPlan.Rejection rejection = plan.rejection();
        if (rejection != null) {
            return failed(rejection.error(), rejection.message());
        }
        return new ApplyDeclarationsResponse()
                .setPlanChecksum(plan.checksum())
                .setChangesRevision(plan.changesRevision())
                .setMissingAcls(plan.missingAcls().stream().map(Acl::toString).toList())
                .setChanges(plan.changes().stream()
                        .map(change -> new ApplyDeclarationsResponse.DeclarationChange()
                                .setAction(change.action().label())
                                .setKind(change.kind().label())
                                .setName(change.name())
                                .setDetail(change.detail()))
                        .toList());
    }

    static ApplyDeclarationsResponse failed(ErrorCode error, String message) {
        return new ApplyDeclarationsResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
