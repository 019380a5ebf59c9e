package io.rowlock.http.api.resources;

import io.rowlock.admin.AclBinding;
import io.rowlock.admin.Acls;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.AclEntry;
import io.rowlock.broker.access.acl.Acl;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameter;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.ResourceType;
import java.util.List;
import java.util.function.Predicate;

/** {@code /acls}. */
public final class AclRoutes {

    private static final Parameter<String> PRINCIPAL =
            Parameter.text("principal", "Only the ACLs of exactly this principal.");
    private static final Parameter<String> USER =
            Parameter.text("user", "Only the ACLs that apply to the user with this name, including those of `User:*`.");
    private static final Parameter<ResourceType> RESOURCE_TYPE =
            Parameter.of("resourceType", ResourceType.class, "Only the ACLs for this type.");

    @Schema(name = "Acls")
    record AclEntries(@Input(required = true) List<AclEntry> acls) {}

    @Schema(name = "Deleted")
    record DeletedCount(int deleted) {}

    private AclRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("ACLs");
        api.get("/acls", "listAcls", "List the ACLs")
                .description("`filter` applies to the principal and to the resource name.")
                .parameters(Parameters.FILTERED)
                .parameters(PRINCIPAL, USER, RESOURCE_TYPE)
                .returnsPage(AclEntry.class, "by principal and resource", AclRoutes::list);
        api.post("/acls", "createAcls", "Create ACLs")
                .description("Values are trimmed. If an ACL cannot match any request, none is created.")
                .accepts(AclEntries.class)
                .returnsNothing("The ACLs exist.", (call, body) -> Acls.create(call.session(), newAcls(body)));
        api.post("/acls/delete", "deleteAcls", "Delete exactly the given ACLs")
                .accepts(AclEntries.class)
                .returns(
                        200,
                        DeletedCount.class,
                        "The number of ACLs that existed.",
                        (call, body) -> new DeletedCount(Acls.delete(call.session(), bindings(body))));
    }

    private static Page<AclEntry> list(Call call) {
        Predicate<String> filter = call.parameters().filter();
        String principal = call.parameters().find(PRINCIPAL);
        String user = call.parameters().find(USER);
        ResourceType type = call.parameters().find(RESOURCE_TYPE);
        List<AclBinding> acls = Acls.find(
                call.session(),
                acl -> (filter.test(acl.principal()) || filter.test(acl.resourceName()))
                        && (principal == null || principal.equals(acl.principal()))
                        && (user == null || List.of("User:" + user, "User:*").contains(acl.principal()))
                        && (type == null || type == acl.resourceType()));
        return call.parameters().page(acls).map(AclEntry::of);
    }

    private static List<AclBinding> bindings(AclEntries body) {
        return body.acls().stream().map(acl -> storable(binding(acl))).toList();
    }

    private static List<AclBinding> newAcls(AclEntries body) {
        return body.acls().stream()
                .map(acl -> storable(binding(acl).fromTyped()))
                .toList();
    }

    /** Validates the ACL here, so that a request with an invalid one changes nothing. */
    private static AclBinding storable(AclBinding acl) {
        String problem = new Acl(
                        acl.resourceType(),
                        acl.patternType(),
                        acl.resourceName(),
                        acl.principal(),
                        acl.host(),
                        acl.operation(),
                        acl.permission())
                .problem();
        if (problem != null) {
            throw AdminErrors.failure(ErrorCode.INVALID_REQUEST, problem);
        }
        return acl;
    }

    private static AclBinding binding(AclEntry acl) {
        return new AclBinding(
                acl.resourceType(),
                acl.patternType(),
                acl.resourceName(),
                acl.principal(),
                acl.host(),
                acl.operation(),
                acl.permission());
    }
}
