package io.rowlock.broker.security.api.acl;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclFilter;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.Administrators;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.api.LockoutGuard;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteAclsRequest;
import io.rowlock.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.rowlock.protocol.message.DeleteAclsResponse;
import io.rowlock.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.rowlock.protocol.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** DeleteAcls, versions 1 to 3: deletes the matches of all valid filters in one transaction. */
final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequest, DeleteAclsResponse> {

    /** Each filter is compared with every ACL under the cluster lock. */
    private static final int MAX_FILTERS = 1_000;

    private final MetadataStore store;
    private final MetadataUpdates updates;
    private final LockoutGuard guard;

    DeleteAclsHandler(MetadataStore store, MetadataUpdates updates, LockoutGuard guard) {
        this.store = store;
        this.updates = updates;
        this.guard = guard;
    }

    @Override
    public void handle(RequestContext context, DeleteAclsRequest request, Consumer<DeleteAclsResponse> reply) {
        if (request.filters().size() > MAX_FILTERS) {
            reply.accept(
                    failed(request, ErrorCode.POLICY_VIOLATION, "Send at most " + MAX_FILTERS + " filters at once."));
            return;
        }
        List<AclFilter> valid = new ArrayList<>();
        List<DeleteAclsFilterResult> results = new ArrayList<>();
        for (DeleteAclsFilter filter : request.filters()) {
            try {
                valid.add(AclCodes.filter(filter));
                results.add(result(ErrorCode.NONE, null));
            } catch (AclCodes.InvalidAclException e) {
                results.add(result(ErrorCode.INVALID_REQUEST, e.getMessage()));
            }
        }
        if (valid.isEmpty()) {
            reply.accept(new DeleteAclsResponse().setFilterResults(results));
            return;
        }
        Administrators administrators = guard.forRequest(context);
        Consumer<String> audit = ChangeAudit.of(context, ApiKey.DELETE_ACLS);
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        store.updateEntries(entries -> delete(entries, valid, administrators))
                                .thenApply(committed -> {
                                    committed.result().stream()
                                            .flatMap(result -> result.acls().stream())
                                            .distinct()
                                            .forEach(acl -> audit.accept("delete ACL " + acl));
                                    return committed;
                                }),
                        deleted -> response(results, deleted.iterator()::next),
                        (error, message) -> response(results, () -> AclRules.Result.failed(error, message)))
                .thenAccept(reply);
    }

    private static List<AclRules.Result> delete(
            EntryEditor entries, List<AclFilter> filters, Administrators administrators) {
        Predicate<Acl> removed = acl -> filters.stream().anyMatch(filter -> filter.matches(acl));
        return administrators.remain(
                        entries.get(ScramUsers.KIND).names(), entries.get(AclSet.STORED), List.of(), removed)
                ? AclRules.delete(entries, filters)
                : Collections.nCopies(filters.size(), AclRules.LOCKOUT);
    }

    /** Gives each valid filter the next outcome. */
    private static DeleteAclsResponse response(
            List<DeleteAclsFilterResult> validated, Supplier<AclRules.Result> outcomes) {
        List<DeleteAclsFilterResult> results = new ArrayList<>();
        for (DeleteAclsFilterResult each : validated) {
            results.add(each.errorCode() == ErrorCode.NONE.code() ? result(outcomes.get()) : each);
        }
        return new DeleteAclsResponse().setFilterResults(results);
    }

    static DeleteAclsResponse failed(DeleteAclsRequest request, ErrorCode error, String message) {
        return new DeleteAclsResponse()
                .setFilterResults(request.filters().stream()
                        .map(each -> result(error, message))
                        .toList());
    }

    private static DeleteAclsFilterResult result(AclRules.Result outcome) {
        return result(outcome.error(), outcome.message())
                .setMatchingAcls(
                        outcome.acls().stream().map(DeleteAclsHandler::match).toList());
    }

    private static DeleteAclsFilterResult result(ErrorCode error, @Nullable String message) {
        return new DeleteAclsFilterResult().setErrorCode(error.code()).setErrorMessage(message);
    }

    private static DeleteAclsMatchingAcl match(Acl acl) {
        return new DeleteAclsMatchingAcl()
                .setErrorMessage(null)
                .setResourceType(acl.resourceType().code())
                .setPatternType(acl.patternType().code())
                .setResourceName(acl.resourceName())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }
}
