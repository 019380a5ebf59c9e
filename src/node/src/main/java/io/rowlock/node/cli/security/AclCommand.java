package io.rowlock.node.cli.security;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.broker.security.acl.Acl;
import io.rowlock.broker.security.acl.AclOperation;
import io.rowlock.broker.security.acl.PatternType;
import io.rowlock.broker.security.acl.Permission;
import io.rowlock.broker.security.acl.ResourceType;
import io.rowlock.node.cli.session.ClientCommand;
import io.rowlock.node.cli.session.Errors;
import io.rowlock.node.cli.session.Session;
import io.rowlock.node.cli.terminal.CommandException;
import io.rowlock.node.cli.terminal.Confirmation;
import io.rowlock.node.cli.terminal.Output;
import io.rowlock.node.cli.terminal.Row;
import io.rowlock.node.cli.terminal.Terminal;
import io.rowlock.protocol.message.CreateAclsRequest;
import io.rowlock.protocol.message.CreateAclsRequest.AclCreation;
import io.rowlock.protocol.message.CreateAclsResponse;
import io.rowlock.protocol.message.DeleteAclsRequest;
import io.rowlock.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.rowlock.protocol.message.DeleteAclsResponse;
import io.rowlock.protocol.message.DescribeAclsRequest;
import io.rowlock.protocol.message.DescribeAclsResponse;
import io.rowlock.protocol.message.DescribeAclsResponse.AclDescription;
import io.rowlock.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code rowlock acl}. */
@RegisterForReflection
@Command(name = "acl", description = "List, create and delete ACLs.")
public final class AclCommand extends ClientCommand {

    private static final byte ANY = 1;
    private static final String NONE = "No ACL matches.";

    public AclCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the ACLs that match all given options.")
    int list(@Mixin AclOptions options) {
        return run(session -> output().table(rows(find(session, options)), NONE));
    }

    @Command(description = "Create an ACL for each given resource and operation.")
    int create(@Mixin AclOptions options) {
        return run(session -> {
            List<Acl> acls = options.acls();
            CreateAclsRequest request = new CreateAclsRequest()
                    .setCreations(acls.stream().map(AclCommand::creation).toList());
            session.execute(
                    request,
                    CreateAclsResponse.class,
                    response -> response.results()
                            .forEach(result ->
                                    Errors.check(result.errorCode(), result.errorMessage(), "create an ACL")));
            output().table(rows(acls), NONE);
        });
    }

    @Command(description = "Delete the ACLs that 'list' shows for the same options.")
    int delete(@Mixin AclOptions options, @Mixin Confirmation confirmation) {
        return run(session -> {
            if (!options.namesPrincipalOrResource()) {
                throw CommandException.usage(
                        "Select the ACLs with --principal, --topic, --group, --transactional-id or --cluster.");
            }
            List<Acl> acls = find(session, options);
            if (acls.isEmpty()) {
                throw CommandException.failed(NONE);
            }
            confirmation.require(terminal, rows(acls), "Delete " + Output.count(acls.size(), "ACL") + "?");
            DeleteAclsRequest request = new DeleteAclsRequest()
                    .setFilters(acls.stream().map(AclCommand::exactFilter).toList());
            session.execute(
                    request,
                    DeleteAclsResponse.class,
                    response -> response.filterResults().forEach(result -> {
                        Errors.check(result.errorCode(), result.errorMessage(), "delete an ACL");
                        result.matchingAcls()
                                .forEach(acl -> Errors.check(acl.errorCode(), acl.errorMessage(), "delete an ACL"));
                    }));
            output().table(rows(acls), NONE);
        });
    }

    private static List<Acl> find(Session session, AclOptions options) {
        Predicate<Acl> filter = options.filter();
        DescribeAclsRequest request = new DescribeAclsRequest()
                .setResourceTypeFilter(ANY)
                .setResourceNameFilter(null)
                .setPatternTypeFilter(ANY)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(ANY)
                .setPermissionType(ANY);
        return session.call(request, DescribeAclsResponse.class, response -> {
            Errors.check(response.errorCode(), response.errorMessage(), "list the ACLs");
            return response.resources().stream()
                    .flatMap(resource -> resource.acls().stream().map(entry -> acl(resource, entry)))
                    .filter(filter)
                    .sorted(Comparator.comparing(Acl::principal)
                            .thenComparing(Acl::resourceType)
                            .thenComparing(Acl::resourceName)
                            .thenComparing(Acl::operation))
                    .toList();
        });
    }

    private static Acl acl(DescribeAclsResource resource, AclDescription entry) {
        return new Acl(
                decode(ResourceType.values(), ResourceType::code, resource.resourceType()),
                decode(PatternType.values(), PatternType::code, resource.patternType()),
                resource.resourceName(),
                entry.principal(),
                entry.host(),
                decode(AclOperation.values(), AclOperation::code, entry.operation()),
                decode(Permission.values(), Permission::code, entry.permissionType()));
    }

    private static <T> T decode(T[] values, ToIntFunction<T> codeOf, byte code) {
        return Stream.of(values)
                .filter(value -> codeOf.applyAsInt(value) == code)
                .findFirst()
                .orElseThrow(() -> CommandException.failed(
                        "An ACL has the unknown code " + code + ": use the command line of the cluster's version."));
    }

    private static AclCreation creation(Acl acl) {
        return new AclCreation()
                .setResourceType(acl.resourceType().code())
                .setResourcePatternType(acl.patternType().code())
                .setResourceName(acl.resourceName())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }

    private static DeleteAclsFilter exactFilter(Acl acl) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter(acl.resourceType().code())
                .setPatternTypeFilter(acl.patternType().code())
                .setResourceNameFilter(acl.resourceName())
                .setPrincipalFilter(acl.principal())
                .setHostFilter(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }

    private static List<Row> rows(List<Acl> acls) {
        return acls.stream()
                .map(acl -> new Row()
                        .with("principal", acl.principal())
                        .with("permission", AclOptions.label(acl.permission()))
                        .with("operation", AclOptions.label(acl.operation()))
                        .with("resourceType", AclOptions.label(acl.resourceType()))
                        .with("pattern", AclOptions.label(acl.patternType()))
                        .with("name", acl.resourceName())
                        .with("host", acl.host()))
                .toList();
    }
}
