package io.rowlock.cli.security;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AclBinding;
import io.rowlock.admin.Acls;
import io.rowlock.admin.CommandException;
import io.rowlock.protocol.acl.AclMismatch;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe new ACLs, or select existing ones. An omitted option selects any value. */
@RegisterForReflection
final class AclOptions {

    @Option(
            names = "--principal",
            paramLabel = "NAME",
            description = "Such as User:alice or User:*. 'User:' is optional.")
    @Nullable
    String principal;

    @Option(
            names = {"-o", "--operation"},
            paramLabel = "NAME",
            split = ",",
            description = "Such as read, write, create, describe, describe-configs or all.")
    List<String> operations = new ArrayList<>();

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "A topic, or '*' for the ACL that covers all; repeatable.")
    List<String> topics = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", description = "A group; like --topic.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--transactional-id", paramLabel = "NAME", description = "A transactional id; like --topic.")
    List<String> transactionalIds = new ArrayList<>();

    @Option(
            names = "--tokens-of",
            paramLabel = "USER",
            description = "The delegation tokens of a user, for create-tokens and describe-tokens; like --topic.")
    List<String> tokenOwners = new ArrayList<>();

    @Option(names = "--delegation-token", paramLabel = "ID", description = "A delegation token; like --topic.")
    List<String> delegationTokens = new ArrayList<>();

    @Option(names = "--cluster", description = "The cluster.")
    boolean cluster;

    @Option(names = "--prefixed", description = "The names are prefixes.")
    boolean prefixed;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "The client's IP address. A new ACL covers all by default.")
    @Nullable
    String host;

    @Option(names = "--deny", description = "Deny the operations, instead of allowing them.")
    boolean deny;

    private record Resource(ResourceType type, String name) {}

    /** Returns an ACL for each resource, and each of the operations that its type has. */
    List<AclBinding> acls() {
        if (principal == null || operations.isEmpty() || resources().isEmpty()) {
            throw CommandException.usage(
                    "An ACL needs --principal, --operation, and --topic, --group, --transactional-id or --cluster.");
        }
        List<AclBinding> acls = new ArrayList<>();
        for (Resource resource : resources()) {
            for (AclOperation operation : operationsOn(resource.type())) {
                acls.add(new AclBinding(
                                resource.type(),
                                prefixed && resource.type() != ResourceType.CLUSTER
                                        ? PatternType.PREFIXED
                                        : PatternType.LITERAL,
                                resource.name(),
                                qualified(AclMismatch.trim(principal)),
                                Objects.requireNonNullElse(host, "*"),
                                operation,
                                permission())
                        .fromTyped());
            }
        }
        return acls;
    }

    private Permission permission() {
        return deny ? Permission.DENY : Permission.ALLOW;
    }

    /** Omits the operations that are meant for the other resources. Any other unsuitable one stays, and is rejected. */
    private List<AclOperation> operationsOn(ResourceType type) {
        List<AclOperation> own = operations().stream()
                .filter(operation -> type.has(operation, permission())
                        || resources().stream().noneMatch(other -> other.type().has(operation, permission())))
                .toList();
        return own.isEmpty() ? operations() : own;
    }

    /** Values are not trimmed, so that they can select a stored ACL with a space and leave its correction alone. */
    Predicate<AclBinding> filter() {
        return filter(principal);
    }

    /** Selects the ACLs of all users that {@link #filter} omits for one. */
    Predicate<AclBinding> filterOfEveryone() {
        return principal == null || qualified(principal).equals("User:*") ? acl -> false : filter("User:*");
    }

    private Predicate<AclBinding> filter(@Nullable String wanted) {
        List<Resource> resources = resources();
        List<AclOperation> selected = operations();
        return acl -> (wanted == null || List.of(wanted, qualified(wanted)).contains(acl.principal()))
                && (selected.isEmpty() || selected.contains(acl.operation()))
                && (resources.isEmpty() || resources.contains(new Resource(acl.resourceType(), acl.resourceName())))
                && (!prefixed || acl.patternType() == PatternType.PREFIXED)
                && (host == null || host.equals(acl.host()))
                && (!deny || acl.permission() == Permission.DENY);
    }

    boolean namesPrincipalOrResource() {
        return principal != null || !resources().isEmpty();
    }

    private static String qualified(String name) {
        // The name of a Kubernetes service account has colons, but no type.
        return name.contains(":") && !name.startsWith("system:serviceaccount:") ? name : "User:" + name;
    }

    private List<Resource> resources() {
        List<Resource> resources = new ArrayList<>();
        topics.forEach(name -> resources.add(new Resource(ResourceType.TOPIC, name)));
        groups.forEach(name -> resources.add(new Resource(ResourceType.GROUP, name)));
        transactionalIds.forEach(name -> resources.add(new Resource(ResourceType.TRANSACTIONAL_ID, name)));
        tokenOwners.forEach(
                name -> resources.add(new Resource(ResourceType.USER, name.equals("*") ? name : qualified(name))));
        delegationTokens.forEach(id -> resources.add(new Resource(ResourceType.DELEGATION_TOKEN, id)));
        if (cluster) {
            resources.add(new Resource(ResourceType.CLUSTER, "kafka-cluster"));
        }
        return resources;
    }

    private List<AclOperation> operations() {
        return operations.stream().map(AclOptions::operation).toList();
    }

    /** Also accepts Kafka's spellings, such as DescribeConfigs and DESCRIBE_CONFIGS. */
    private static AclOperation operation(String text) {
        return Stream.of(AclOperation.values())
                .filter(each -> each.name().replace("_", "").equalsIgnoreCase(text.replaceAll("[-_ ]", "")))
                .findFirst()
                .orElseThrow(() -> CommandException.usage("--operation is '" + text + "': write one of "
                        + Stream.of(AclOperation.values()).map(Acls::label).collect(Collectors.joining(", ")) + "."));
    }
}
