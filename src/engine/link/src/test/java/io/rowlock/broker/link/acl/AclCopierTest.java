package io.rowlock.broker.link.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclRules;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkDefinition.Mode;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.undo.DeletedTopicIds;
import io.rowlock.broker.link.source.SourceCluster;
import io.rowlock.broker.link.spi.MetadataCopier.Scope;
import io.rowlock.net.peer.PeerConnection;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.ApiVersionsResponse.ApiVersion;
import io.rowlock.protocol.message.DescribeAclsResponse;
import io.rowlock.protocol.message.DescribeAclsResponse.AclDescription;
import io.rowlock.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import io.rowlock.protocol.message.DescribeClientQuotasResponse;
import io.rowlock.protocol.message.DescribeClientQuotasResponse.EntityData;
import io.rowlock.protocol.message.DescribeClientQuotasResponse.EntryData;
import io.rowlock.protocol.message.DescribeLinksResponse;
import io.rowlock.protocol.message.DescribeLinksResponse.TopicOrigin;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.ListGroupsResponse.ListedGroup;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclCopierTest {

    private static final Acl READ = acl("ALLOW READ TOPIC LITERAL orders User:a");
    private static final Acl DENY = acl("DENY READ TOPIC LITERAL orders User:b");

    private final InMemoryMetadataStore store = new InMemoryMetadataStore(new SystemClock(), new SystemRandom());
    private final List<TopicInfo> localTopics = new ArrayList<>();
    private final AclCopier copier = new AclCopier(store, this::image, () -> this.nowMillis);
    private final LinkDefinition link = link("one");
    private long nowMillis;
    private Set<String> orphans = Set.of();
    private final DescribeLinksResponse origins = new DescribeLinksResponse();
    private DescribeAclsResponse described = new DescribeAclsResponse();

    @BeforeEach
    void enableAcls() {
        update(entries -> {
            AuthorizationMode.declare(entries, 1, true);
        });
    }

    @Test
    void copiesTheAclsThatApplyAndReportsTheOthers() {
        List<Acl> copied = acls(
                "ALLOW READ TOPIC LITERAL * User:a",
                "ALLOW WRITE TOPIC PREFIXED ord User:a",
                "DENY READ TOPIC PREFIXED secret User:a",
                "DENY READ TOPIC LITERAL salaries User:a",
                "DENY READ GROUP LITERAL bills User:a",
                "DENY WRITE TOPIC LITERAL orders User:b",
                "ALLOW READ GROUP PREFIXED bill User:a",
                "ALLOW WRITE TRANSACTIONAL_ID LITERAL checkout User:a");
        List<Acl> ignored = acls(
                "ALLOW READ TOPIC LITERAL other User:a",
                "DENY READ TOPIC LITERAL other Group:interns",
                "ALLOW READ TOPIC PREFIXED oth User:a",
                "ALLOW READ GROUP PREFIXED audit User:a");
        List<Acl> reported = acls(
                "ALLOW ALTER CLUSTER LITERAL kafka-cluster User:a",
                "DENY WRITE TOPIC LITERAL orders User:*",
                "ALLOW READ TOPIC LITERAL orders Group:staff");
        sourceHas(Stream.of(copied, ignored, reported).flatMap(List::stream).toArray(Acl[]::new));

        List<LinkFinding> findings = Wait.result(copier.check(scope(link)));
        assertThat(stored()).isEmpty();
        copy(link);

        assertThat(stored()).containsExactlyInAnyOrderElementsOf(copied);
        assertThat(findings)
                .noneMatch(LinkFinding::blocking)
                .extracting(LinkFinding::subject)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(reported.stream().map(acl -> "ACL " + acl), Stream.of("users", "quotas"))
                                .toList());
        assertThat(findings.toString()).contains("create: alice", "user bob");
    }

    @Test
    void replacesTheSetInOneVersionAndWritesNothingWithoutAChange() {
        sourceHas(READ);
        copy(link);
        long version = image().version();
        copy(link);
        assertThat(image().version()).isEqualTo(version);

        sourceHas(DENY);
        copy(link);
        assertThat(stored()).containsExactly(DENY);
        assertThat(image().version()).isEqualTo(version + 1);
    }

    @Test
    void keepsLocalAclsAndThoseOfAnotherLink() {
        Acl later = acl("ALLOW WRITE TOPIC LITERAL orders User:a");
        LinkDefinition other = link("two");
        update(entries -> AclRules.create(entries, List.of(READ)));
        sourceHas(READ, DENY, later);
        copy(link);
        copy(other);
        update(entries -> AclRules.create(entries, List.of(later)));

        sourceHas();
        copy(link);
        assertThat(stored()).containsExactlyInAnyOrder(READ, DENY, later);
        copy(other);
        assertThat(stored()).containsExactlyInAnyOrder(READ, later);
    }

    @Test
    void aLaterLinkWithTheSameNameKeepsReleasedAcls() {
        sourceHas(READ);
        copy(link);
        update(new CopiedAcls(link.name())::release);
        sourceHas();
        copy(link);
        assertThat(stored()).containsExactly(READ);
    }

    @Test
    void aLaterLinkWithTheSameNameTakesOverTheReleasedAclsThatItsSourceHas() {
        sourceHas(READ);
        copy(link);
        update(new CopiedAcls(link.name())::release);
        copy(link);

        sourceHas();
        copy(link);

        assertThat(stored()).isEmpty();
    }

    @Test
    void theCheckNamesRightsThatOnlyOneClusterGives() {
        Acl all = acl("ALLOW READ TOPIC LITERAL * User:ops");
        localTopics.add(new TopicInfo(new UUID(1, 1), "salaries", false, List.of(), Map.of()));
        update(entries -> AclRules.create(entries, List.of(READ)));
        sourceHas(all);

        assertThat(Wait.result(copier.check(scope(link))).toString())
                .contains("ACL " + all, "such as salaries", "ACL " + READ, "Only this cluster has it");
    }

    @Test
    void aRightThatOnlyThisClusterGivesHoldsBackAFailback() {
        UUID id = new UUID(1, 1);
        LinkedTopic copying = LinkedTopic.copying(link.name(), id, id);
        update(entries -> AclRules.create(entries, List.of(READ)));
        localTopics.add(new TopicInfo(id, "orders", false, List.of(), copying.addTo(Map.of())));
        assertThat(beforePromotion("orders")).as("a first promotion").isEmpty();

        localTopics.set(0, new TopicInfo(id, "orders", false, List.of(), copying.addForFailback(Map.of(), 1)));
        assertThat(beforePromotion("other")).isEmpty();
        assertThat(beforePromotion("orders"))
                .allMatch(LinkFinding::blocking)
                .extracting(LinkFinding::subject)
                .containsExactly("ACL " + READ);

        sourceHas(READ);
        assertThat(beforePromotion("orders")).isEmpty();
    }

    @Test
    void aTopicThatWasDeletedAndCopiedAgainReturnsToo() {
        UUID id = new UUID(1, 1);
        UUID original = new UUID(2, 2);
        update(entries -> AclRules.create(entries, List.of(READ)));
        localTopics.add(new TopicInfo(
                id,
                "orders",
                false,
                List.of(),
                LinkedTopic.copying(link.name(), id, id).addTo(Map.of())));
        origins.setOrigins(List.of(new TopicOrigin().setName("orders").setSourceTopicId(original)));
        assertThat(beforePromotion("orders"))
                .as("the source has it from a third cluster")
                .isEmpty();

        update(entries ->
                entries.update(DeletedTopicIds.STORED, Map.of(List.of(original.toString()), List.of("1")), Set.of()));

        assertThat(beforePromotion("orders")).extracting(LinkFinding::subject).containsExactly("ACL " + READ);
    }

    @Test
    void aRevokedRightOnAGroupOrATransactionalIdHoldsBackAFailback() {
        UUID id = new UUID(1, 1);
        localTopics.add(new TopicInfo(
                id,
                "orders",
                false,
                List.of(),
                LinkedTopic.copying(link.name(), id, id).addForFailback(Map.of(), 1)));
        Acl group = acl("ALLOW READ GROUP LITERAL billing " + READ.principal());
        Acl transactions = acl("ALLOW WRITE TRANSACTIONAL_ID PREFIXED billing- " + READ.principal());
        Acl withoutTopics = acl("ALLOW READ GROUP LITERAL billing User:former");
        update(entries -> AclRules.create(entries, List.of(READ, group, transactions, withoutTopics)));

        sourceHas(READ);
        assertThat(beforePromotion("orders"))
                .allMatch(LinkFinding::blocking)
                .extracting(LinkFinding::subject)
                .containsExactlyInAnyOrder("ACL " + group, "ACL " + transactions, "ACL " + withoutTopics);

        sourceHas(READ, group, transactions, withoutTopics);
        assertThat(beforePromotion("orders")).isEmpty();
    }

    private List<LinkFinding> beforePromotion(String topic) {
        copy(link);
        return Wait.result(copier.beforePromotion(scope(link), topic::equals));
    }

    @Test
    void aNewAllowThatCoversAPromotedTopicBringsItsExceptions() {
        UUID id = new UUID(1, 1);
        LinkedTopic promoted = LinkedTopic.copying(link.name(), id, id).with(LinkedTopic.State.PROMOTED);
        localTopics.add(new TopicInfo(id, "orders.old", false, List.of(), promoted.addTo(Map.of())));
        Acl allow = acl("ALLOW READ TOPIC PREFIXED orders User:b");
        Acl exception = acl("DENY READ TOPIC LITERAL orders.old User:b");
        sourceHas(allow, exception, acl("DENY ALL TOPIC LITERAL orders.old User:*"));

        copy(link);
        copy(link);

        assertThat(stored()).containsExactlyInAnyOrder(allow, exception);
    }

    @Test
    void aDenyThatRowlockCannotEnforceStopsTheCopy() {
        sourceHas(READ, acl("DENY READ TOPIC LITERAL orders Group:interns"));
        assertThatThrownBy(() -> copy(link)).hasMessageContainingAll("Group:interns", "none is copied");

        sourceHas(READ, DENY);
        described.resources().get(1).acls().get(0).setOperation((byte) 99);
        assertThatThrownBy(() -> copy(link)).hasMessageContaining("DENY operation 99");
        assertThat(Wait.result(copier.check(scope(link))))
                .filteredOn(LinkFinding::blocking)
                .hasSize(1);
        assertThat(stored()).isEmpty();
    }

    @Test
    void writesNothingForALinkThatWasPromotedOrDeletedMeanwhile() {
        sourceHas(READ);
        update(link.with(Mode.PROMOTED)::storeIn);
        copy(link);
        copy(new LinkDefinition("deleted", Mode.RUNNING, "source", Map.of()));
        assertThat(stored()).isEmpty();
    }

    @Test
    void aCopyKeepsItsDenyWhenTheSourceDeletesTheTopicAndItsAcls() {
        Acl wide = acl("ALLOW READ TOPIC PREFIXED ord User:*");
        sourceHas(wide, READ, DENY);
        copy(link);

        orphans = Set.of("orders");
        sourceHas(wide);
        copy(link);
        assertThat(stored()).containsExactlyInAnyOrder(wide, DENY);

        orphans = Set.of();
        copy(link);
        assertThat(stored()).containsExactly(wide);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 23, 25})
    void aCopyRegainsADenyThatTheSourceDeletedWithinADayBeforeTheTopic(int hours) {
        sourceHas(acl("DENY READ TOPIC PREFIXED ord User:b"));
        copy(link);
        sourceHas();
        copy(link);
        assertThat(stored()).isEmpty();

        nowMillis = Duration.ofHours(hours).toMillis();
        orphans = Set.of("orders");
        copy(link);
        nowMillis = Duration.ofDays(9).toMillis();
        copy(link);
        assertThat(stored()).isEqualTo(hours < 24 ? List.of(DENY) : List.of());
    }

    @Test
    void theAclsOfAPromotedTopicNoLongerFollow() {
        sourceHas(READ);
        copy(link);
        UUID id = new UUID(1, 1);
        LinkedTopic promoted = LinkedTopic.copying(link.name(), id, id).with(LinkedTopic.State.PROMOTED);
        localTopics.add(new TopicInfo(id, "orders", false, List.of(), promoted.addTo(Map.of())));
        sourceHas(DENY);
        copy(link);
        assertThat(stored()).containsExactly(READ);
    }

    @Test
    void aMissingRightFailsAndAMissingAuthorizerChangesNothing() {
        sourceHas(DENY);
        copy(link);
        described = new DescribeAclsResponse().setErrorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThatThrownBy(() -> copy(link)).hasMessageContaining("Describe on the cluster");
        copy(new LinkDefinition(link.name(), Mode.RUNNING, "source", Map.of(LinkSettingNames.COPY_ACLS, "false")));
        described = new DescribeAclsResponse().setErrorCode(ErrorCode.SECURITY_DISABLED.code());
        copy(link);
        assertThat(stored()).containsExactly(DENY);
    }

    private static List<Acl> acls(String... texts) {
        return Stream.of(texts).map(AclCopierTest::acl).toList();
    }

    private static Acl acl(String text) {
        String[] words = text.split(" ", -1);
        return new Acl(
                ResourceType.valueOf(words[2]),
                PatternType.valueOf(words[3]),
                words[4],
                words[5],
                Acl.WILDCARD,
                AclOperation.valueOf(words[1]),
                Permission.valueOf(words[0]));
    }

    private void sourceHas(Acl... acls) {
        described = new DescribeAclsResponse()
                .setResources(Stream.of(acls)
                        .map(acl -> new DescribeAclsResource()
                                .setResourceType(acl.resourceType().code())
                                .setPatternType(acl.patternType().code())
                                .setResourceName(acl.resourceName())
                                .setAcls(List.of(new AclDescription()
                                        .setPrincipal(acl.principal())
                                        .setHost(acl.host())
                                        .setOperation(acl.operation().code())
                                        .setPermissionType(acl.permission().code()))))
                        .toList());
    }

    private LinkDefinition link(String name) {
        LinkDefinition created = new LinkDefinition(name, Mode.RUNNING, "source", Map.of());
        update(created::storeIn);
        return created;
    }

    private void update(Consumer<EntryEditor> change) {
        Wait.result(store.updateEntries(entries -> {
            change.accept(entries);
            return true;
        }));
    }

    private MetadataImage image() {
        MetadataImage stored = MetadataImage.EMPTY.apply(Wait.result(store.changesSince(0)));
        return stored.apply(
                new MetadataDelta(stored.version(), false, stored.clusterId(), List.of(), localTopics, Set.of()));
    }

    private List<Acl> stored() {
        return AclSet.in(image()).all();
    }

    private void copy(LinkDefinition definition) {
        Wait.result(copier.copy(scope(definition)));
    }

    private Scope scope(LinkDefinition definition) {
        SourceCluster source = new SourceCluster(
                (host, port, limit) -> CompletableFuture.completedFuture(new Source()),
                "source:1",
                null,
                new SystemClock());
        return new Scope(definition, source, "orders"::equals, Set.of("orders"), "billing"::equals, orphans);
    }

    private final class Source implements PeerConnection {

        @Override
        public CompletionStage<ApiMessage> send(ApiKey api, short version, ApiMessage request, Duration limit) {
            return CompletableFuture.completedFuture(
                    switch (api) {
                        case API_VERSIONS ->
                            new ApiVersionsResponse()
                                    .setApiKeys(Stream.of(ApiKey.values())
                                            .map(each -> new ApiVersion()
                                                    .setApiKey(each.id())
                                                    .setMaxVersion(Short.MAX_VALUE))
                                            .toList());
                        case METADATA ->
                            new MetadataResponse()
                                    .setBrokers(List.of(new MetadataResponseBroker()
                                            .setHost("source")
                                            .setPort(1)));
                        case LIST_GROUPS ->
                            new ListGroupsResponse()
                                    .setGroups(List.of(
                                            new ListedGroup().setGroupId("billing"),
                                            new ListedGroup().setGroupId("auditing")));
                        case DESCRIBE_USER_SCRAM_CREDENTIALS ->
                            new DescribeUserScramCredentialsResponse()
                                    .setResults(List.of(new DescribeUserScramCredentialsResult().setUser("alice")));
                        case DESCRIBE_CLIENT_QUOTAS ->
                            new DescribeClientQuotasResponse()
                                    .setEntries(List.of(new EntryData()
                                            .setEntity(List.of(new EntityData()
                                                    .setEntityType("user")
                                                    .setEntityName("bob")))));
                        case DESCRIBE_LINKS -> origins;
                        default -> described;
                    });
        }

        @Override
        public CompletionStage<Void> closed() {
            return new CompletableFuture<>();
        }

        @Override
        public void close() {
            throw new AssertionError("A copier must leave the link's connections open");
        }
    }
}
