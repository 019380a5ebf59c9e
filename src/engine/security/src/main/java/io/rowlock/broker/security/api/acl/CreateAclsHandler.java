package io.rowlock.broker.security.api.acl;

import io.rowlock.broker.access.acl.Acl;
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
import io.rowlock.protocol.message.CreateAclsRequest;
import io.rowlock.protocol.message.CreateAclsRequest.AclCreation;
import io.rowlock.protocol.message.CreateAclsResponse;
import io.rowlock.protocol.message.CreateAclsResponse.AclCreationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** CreateAcls, versions 1 to 3: stores the valid ACLs of a request in one transaction. An ACL that exists is no error. */
final class CreateAclsHandler implements ApiHandler<CreateAclsRequest, CreateAclsResponse> {

    /** The most ACLs in one request, as in Kafka. */
    private static final int MAX_CREATIONS = 10_000;

    private final MetadataStore store;
    private final MetadataUpdates updates;
    private final LockoutGuard guard;

    CreateAclsHandler(MetadataStore store, MetadataUpdates updates, LockoutGuard guard) {
        this.store = store;
        this.updates = updates;
        this.guard = guard;
    }

    @Override
    public void handle(RequestContext context, CreateAclsRequest request, Consumer<CreateAclsResponse> reply) {
        if (request.creations().size() > MAX_CREATIONS) {
            reply.accept(
                    failed(request, ErrorCode.POLICY_VIOLATION, "Create at most " + MAX_CREATIONS + " ACLs at once."));
            return;
        }
        List<Acl> valid = new ArrayList<>();
        List<AclCreationResult> results = new ArrayList<>();
        for (AclCreation creation : request.creations()) {
            try {
                valid.add(AclCodes.acl(creation));
                results.add(result(ErrorCode.NONE, null));
            } catch (AclCodes.InvalidAclException e) {
                results.add(result(ErrorCode.INVALID_REQUEST, e.getMessage()));
            }
        }
        if (valid.isEmpty()) {
            reply.accept(new CreateAclsResponse().setResults(results));
            return;
        }
        Administrators administrators = guard.forRequest(context);
        Consumer<String> audit = ChangeAudit.of(context, ApiKey.CREATE_ACLS);
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        store.updateEntries(entries -> create(entries, valid, administrators))
                                .thenApply(committed -> {
                                    committed.result().acls().forEach(acl -> audit.accept("create ACL " + acl));
                                    return committed;
                                }),
                        stored -> response(results, stored.error(), stored.message()),
                        (error, message) -> response(results, error, message))
                .thenAccept(reply);
    }

    private static AclRules.Result create(EntryEditor entries, List<Acl> acls, Administrators administrators) {
        return administrators.remain(
                        entries.get(ScramUsers.KIND).names(), entries.get(AclSet.STORED), acls, any -> false)
                ? AclRules.create(entries, acls)
                : AclRules.LOCKOUT;
    }

    /** Gives each valid ACL the transaction's outcome. */
    private static CreateAclsResponse response(
            List<AclCreationResult> validated, ErrorCode error, @Nullable String message) {
        return new CreateAclsResponse()
                .setResults(validated.stream()
                        .map(each -> each.errorCode() == ErrorCode.NONE.code() ? result(error, message) : each)
                        .toList());
    }

    static CreateAclsResponse failed(CreateAclsRequest request, ErrorCode error, String message) {
        return new CreateAclsResponse()
                .setResults(request.creations().stream()
                        .map(each -> result(error, message))
                        .toList());
    }

    private static AclCreationResult result(ErrorCode error, @Nullable String message) {
        return new AclCreationResult().setErrorCode(error.code()).setErrorMessage(message);
    }
}
