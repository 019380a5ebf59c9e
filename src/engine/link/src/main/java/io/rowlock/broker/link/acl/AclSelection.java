package io.rowlock.broker.link.acl;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.link.spi.MetadataCopier.Scope;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which of a source's ACLs a link copies, and what it reports about the others. */
final class AclSelection {

    private final Scope scope;
    private final List<SourceAcl> all;
    private final Set<String> groupNames;
    private final Set<Acl> copied = new HashSet<>();
    private final List<LinkFinding> findings = new ArrayList<>();

    /** @param groupNames the selected groups that are known. Only prefixed ACLs need them */
    AclSelection(Scope scope, List<SourceAcl> all, Set<String> groupNames) {
        this.scope = scope;
        this.all = all;
        this.groupNames = groupNames;
        List<SourceAcl> openAllows = all.stream()
                .filter(acl -> acl.allows() && (acl.isPrefixed() || acl.isWildcard()) && applies(acl))
                .toList();
        all.stream().filter(acl -> applies(acl) || restricts(acl, openAllows)).forEach(this::add);
    }

    Set<Acl> copied() {
        return copied;
    }

    /** A blocking finding means that no ACL may be copied. */
    List<LinkFinding> findings() {
        return findings;
    }

    boolean sourceHasAcls() {
        return !all.isEmpty();
    }

    /**
     * Those of these ALLOWs that the source lacks, and that concern a transactional id or a selected group. Without any right on a
     * topic, their user can still take a group's partitions, or fence a producer.
     */
    Stream<Acl> missingClientRights(List<Acl> local) {
        Set<Acl> present =
                all.stream().flatMap(acl -> Stream.ofNullable(acl.toAcl())).collect(Collectors.toSet());
        return local.stream()
                .filter(acl -> acl.permission() == Permission.ALLOW && !present.contains(acl))
                .filter(acl -> acl.resourceType() == ResourceType.TRANSACTIONAL_ID
                        || (acl.resourceType() == ResourceType.GROUP
                                && (scope.groups().test(acl.resourceName())
                                        || scope.namedGroups().anyMatch(acl::covers))));
    }

    private boolean applies(SourceAcl acl) {
        if (acl.type() == ResourceType.TOPIC) {
            return applies(acl, scope.topics(), scope.topicNames());
        }
        return acl.type() != ResourceType.GROUP || applies(acl, scope.groups(), groupNames);
    }

    private static boolean applies(SourceAcl acl, Predicate<String> selects, Set<String> names) {
        if (acl.isPrefixed()) {
            return selects.test(acl.name()) || names.stream().anyMatch(name -> name.startsWith(acl.name()));
        }
        return !acl.isLiteral() || acl.isWildcard() || selects.test(acl.name());
    }

    /**
     * Whether a DENY limits a copied ALLOW for names that the link does not select. The ALLOW covers those names here too. An
     * unenforceable DENY of a single such name is left out, because it would stop the whole copy.
     */
    private static boolean restricts(SourceAcl deny, List<SourceAcl> allows) {
        return !deny.allows()
                && (deny.isPrefixed() || deny.problem() == null)
                && allows.stream()
                        .filter(allow -> allow.type() == deny.type())
                        .anyMatch(allow -> allow.isWildcard() || deny.name().startsWith(allow.name()));
    }

    private void add(SourceAcl acl) {
        ResourceType type = acl.type();
        String problem = acl.problem();
        if (type == ResourceType.CLUSTER) {
            report(
                    acl,
                    false,
                    "A link does not copy rights on the cluster. If this cluster needs the ACL, use rowlock acl create.");
        } else if (type == ResourceType.DELEGATION_TOKEN || type == ResourceType.USER) {
            report(
                    acl,
                    false,
                    "A link copies neither delegation tokens nor rights on them. If this cluster needs the ACL, use rowlock acl create.");
        } else if (acl.stopsAllWrites()) {
            report(acl, false, "It is not copied, because it would reject all producers after the promotion.");
        } else if (problem == null) {
            copied.add(Objects.requireNonNull(acl.toAcl()));
        } else if (acl.allows()) {
            report(acl, false, problem + " It is not copied. Grant the right with rowlock acl create.");
        } else {
            report(
                    acl,
                    true,
                    problem
                            + " Without this DENY the other ACLs could grant too much, so none is copied. Replace it in the"
                            + " source, or set " + LinkSettingNames.COPY_ACLS + "=false and create the ACLs yourself.");
        }
    }

    private void report(SourceAcl acl, boolean blocking, String message) {
        findings.add(
                new LinkFinding().setBlocking(blocking).setSubject("ACL " + acl).setMessage(message));
    }
}
