package io.rowlock.broker.link.acl;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.undo.DeletedTopicIds;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceOrigins;
import io.rowlock.broker.link.spi.MetadataCopier;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.DescribeLinksResponse.TopicOrigin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a link's ACLs equal to those of its source. It replaces them in one transaction, because a missing DENY grants access. */
public final class AclCopier implements MetadataCopier {

    private static final System.Logger LOG = System.getLogger(AclCopier.class.getName());

    private static final int FINDINGS_MAX = 100;

    private final MetadataStore store;
    private final Supplier<MetadataImage> image;
    private final LongSupplier wallMillis;

    public AclCopier(MetadataStore store, Supplier<MetadataImage> image, LongSupplier wallMillis) {
        this.wallMillis = wallMillis;
        this.store = store;
        this.image = image;
    }

    @Override
    public String subject() {
        return "ACLs";
    }

    @Override
    public boolean precedesOffsets() {
        return false;
    }

    @Override
    public CompletionStage<List<LinkFinding>> check(Scope scope) {
        List<CompletionStage<List<LinkFinding>>> parts = List.of(
                copiesAcls(scope.link()) ? checkAcls(scope) : CompletableFuture.completedFuture(List.of()),
                UserFindings.users(scope.source(), ScramUsers.in(image.get()).names()),
                UserFindings.quotas(scope.source()));
        return Stages.forEach(parts, part -> part)
                .thenApply(all -> all.stream().flatMap(List::stream).toList());
    }

    private CompletionStage<List<LinkFinding>> checkAcls(Scope scope) {
        return AclReader.read(scope)
                .thenApply(selection ->
                        selection.map(found -> findings(scope, found)).orElse(List.of()))
                .exceptionally(failure ->
                        List.of(finding(LinkException.describe(failure)).setBlocking(true)));
    }

    private List<LinkFinding> findings(Scope scope, AclSelection selection) {
        List<LinkFinding> findings = new ArrayList<>(differences(scope, selection.copied()));
        selection.findings().stream()
                .sorted(Comparator.comparing(LinkFinding::blocking).reversed().thenComparing(LinkFinding::subject))
                .limit(FINDINGS_MAX)
                .forEach(findings::add);
        if (selection.findings().size() > FINDINGS_MAX) {
            findings.add(finding(selection.findings().size() - FINDINGS_MAX + " more ACLs are not copied."));
        }
        if (selection.sourceHasAcls() && !AuthorizationMode.isEnforced(image.get())) {
            findings.add(
                    finding("The source has ACLs, but this cluster enforces none, because no listener authenticates."
                            + " Every client can read the copies. See docs/security/secure-a-cluster.md."));
        }
        return findings;
    }

    /** Finds the rights that one cluster's ACLs give on the other's topics. */
    private List<LinkFinding> differences(Scope scope, Set<Acl> copied) {
        MetadataImage now = image.get();
        List<String> others = now.topics().stream()
                .map(TopicInfo::name)
                .filter(scope.topics().negate())
                .toList();
        Stream<LinkFinding> wider = copied.stream()
                .filter(acl -> acl.resourceType() == ResourceType.TOPIC)
                .flatMap(acl -> others.stream()
                        .filter(acl::covers)
                        .limit(1)
                        .map(topic -> finding(
                                        "It also applies to topics that the link does not copy, such as " + topic + ".")
                                .setSubject("ACL " + acl)));
        Stream<LinkFinding> own = onlyHere(scope, copied, scope.topicNames())
                .map(acl -> finding(
                                "Only this cluster has it, and the link does not remove it. Delete it if the source has revoked it.")
                        .setSubject("ACL " + acl));
        return Stream.concat(wider, own).limit(FINDINGS_MAX).toList();
    }

    /** The rights on these topics that the source does not give, and that the link will not remove. */
    private Stream<Acl> onlyHere(Scope scope, Set<Acl> copied, Collection<String> topics) {
        AclSet stored = AclSet.in(image.get());
        Set<Acl> fromLink = new HashSet<>(new CopiedAcls(scope.link().name()).in(stored));
        return stored.all().stream()
                .filter(acl -> acl.resourceType() == ResourceType.TOPIC && acl.permission() == Permission.ALLOW)
                .filter(acl -> !copied.contains(acl)
                        && !fromLink.contains(acl)
                        && topics.stream().anyMatch(acl::covers));
    }

    /**
     * An operator revokes a right while the standby serves a topic. This cluster still has its original of that ACL, which a failback
     * would make valid again. Nothing tells it from an ACL that was created here later, so the operator decides.
     */
    @Override
    public CompletionStage<List<LinkFinding>> beforePromotion(Scope scope, Predicate<String> promoted) {
        if (!copiesAcls(scope.link())) {
            return CompletableFuture.completedFuture(List.of());
        }
        MetadataImage now = image.get();
        List<TopicInfo> topics = now.topics().stream()
                .filter(topic -> LinkedTopic.isLinked(topic.configs()))
                .filter(topic ->
                        promoted.test(topic.name()) && scope.topicNames().contains(topic.name()))
                .toList();
        return SourceOrigins.read(
                        scope.source(), topics.stream().map(TopicInfo::name).toList())
                .thenCompose(origins -> revokedRights(
                        scope,
                        topics.stream()
                                .filter(topic -> isReturning(now, topic, origins.get(topic.name())))
                                .map(TopicInfo::name)
                                .toList()));
    }

    /** The link has taken over this cluster's original, or has copied it again after its deletion. */
    private static boolean isReturning(MetadataImage image, TopicInfo topic, @Nullable TopicOrigin origin) {
        return LinkedTopic.failbackMillis(topic.configs()) >= 0
                || (origin != null && DeletedTopicIds.contains(image, origin.sourceTopicId()));
    }

    private CompletionStage<List<LinkFinding>> revokedRights(Scope scope, List<String> returning) {
        if (returning.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return AclReader.read(scope)
                .thenApply(selection -> selection.stream()
                        .flatMap(found -> Stream.concat(
                                onlyHere(scope, found.copied(), returning),
                                found.missingClientRights(AclSet.in(image.get()).all())))
                        .limit(FINDINGS_MAX)
                        .map(acl -> finding(
                                        "The source lacks it, and may have revoked it. Delete it here, or create it there.")
                                .setSubject("ACL " + acl)
                                .setBlocking(true))
                        .toList());
    }

    private LinkFinding finding(String message) {
        return new LinkFinding().setSubject(subject()).setMessage(message);
    }

    @Override
    public CompletionStage<Void> copy(Scope scope) {
        if (!copiesAcls(scope.link())) {
            return CompletableFuture.completedFuture(null);
        }
        return AclReader.read(scope)
                .thenCompose(selection -> selection
                        .map(found -> store(scope, found))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)));
    }

    private static boolean copiesAcls(LinkDefinition link) {
        return link.mode().followsSource()
                && !"false".equalsIgnoreCase(link.settings().get(LinkSettingNames.COPY_ACLS));
    }

    private CompletionStage<Void> store(Scope scope, AclSelection selection) {
        for (LinkFinding finding : selection.findings()) {
            if (finding.blocking()) {
                throw LinkException.invalid("cannot copy the " + finding.subject() + ". " + finding.message());
            }
        }
        LinkDefinition link = scope.link();
        CopiedAcls copies = new CopiedAcls(link.name());
        MetadataImage now = image.get();
        Predicate<Acl> hasMoved = onlyForPromotedTopics(scope, now);
        Set<Acl> known = new HashSet<>(AclSet.in(now).all());
        List<Acl> newAllows = selection.copied().stream()
                .filter(acl -> acl.permission() == Permission.ALLOW && !hasMoved.test(acl) && !known.contains(acl))
                .toList();
        Set<Acl> wanted = Stream.concat(
                        selection.copied().stream().filter(acl -> !hasMoved.test(acl) || limits(acl, newAllows)),
                        copies.in(AclSet.in(now)).stream()
                                .filter(acl -> hasMoved.test(acl) || protectsOrphan(acl, scope)))
                .collect(Collectors.toCollection(HashSet::new));
        RemovedDenies denies = new RemovedDenies(link.name(), wallMillis.getAsLong());
        denies.protecting(now, scope.orphans()).forEach(wanted::add);
        if (copies.areCurrent(AclSet.in(now), wanted)) {
            return CompletableFuture.completedFuture(null);
        }
        return store.updateEntries(entries -> {
                    if (!isStillCopying(entries, link)) {
                        return new AclRules.Result(ErrorCode.NONE, null, List.of());
                    }
                    AclRules.Result result = copies.replace(entries, wanted);
                    denies.add(
                            entries,
                            result.acls().stream()
                                    .filter(acl -> !wanted.contains(acl))
                                    .toList());
                    return result;
                })
                .thenAccept(committed -> report(link, wanted, committed.result()));
    }

    /**
     * Selects the ACLs that no longer follow the source. After a promotion, an operator may delete the source's topic with its ACLs,
     * or deny all access to it. Copying that would lock out the clients that have moved.
     */
    private static Predicate<Acl> onlyForPromotedTopics(Scope scope, MetadataImage now) {
        Set<String> promoted = new HashSet<>();
        for (TopicInfo topic : now.topics()) {
            LinkedTopic linked = LinkedTopic.of(topic.configs());
            if (linked != null
                    && linked.link().equals(scope.link().name())
                    && linked.state() != LinkedTopic.State.COPYING) {
                promoted.add(topic.name());
            }
        }
        List<String> following = scope.topicNames().stream()
                .filter(name -> !promoted.contains(name))
                .toList();
        return acl -> acl.resourceType() == ResourceType.TOPIC
                && promoted.stream().anyMatch(acl::covers)
                && following.stream().noneMatch(acl::covers);
    }

    /** An operator deletes a topic together with its ACLs, but the copy keeps the records, and a wider ALLOW may cover them. */
    private static boolean protectsOrphan(Acl acl, Scope scope) {
        return acl.permission() == Permission.DENY
                && acl.resourceType() == ResourceType.TOPIC
                && scope.orphans().stream().anyMatch(acl::covers);
    }

    /** Whether the ACL is a user's exception from an ALLOW that also covers a promoted topic. */
    private static boolean limits(Acl deny, List<Acl> allows) {
        return deny.permission() == Permission.DENY
                && !deny.principal().equals(Acl.ANY_PRINCIPAL)
                && allows.stream()
                        .anyMatch(allow -> allow.resourceType() == deny.resourceType()
                                && allow.covers(deny.resourceName())
                                && (allow.principal().equals(deny.principal())
                                        || allow.principal().equals(Acl.ANY_PRINCIPAL)));
    }

    private static boolean isStillCopying(EntryEditor entries, LinkDefinition read) {
        LinkDefinition stored = entries.get(LinkDefinition.STORED).get(read.name());
        return stored != null && copiesAcls(stored) && stored.sourceClusterId().equals(read.sourceClusterId());
    }

    private static void report(LinkDefinition link, Set<Acl> wanted, AclRules.Result result) {
        if (result.error() != ErrorCode.NONE) {
            throw new LinkException(result.error(), "cannot store the source's ACLs. " + result.message());
        }
        if (!result.acls().isEmpty()) {
            long created = result.acls().stream().filter(wanted::contains).count();
            LOG.log(
                    System.Logger.Level.INFO,
                    "Link " + link.name() + " has created " + created + " and deleted "
                            + (result.acls().size() - created) + " ACLs, to match its source");
        }
    }
}
