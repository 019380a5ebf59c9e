package io.rowlock.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.acl.AclSet;
import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.access.quota.QuotaKey;
import io.rowlock.broker.cluster.backup.AuditState;
import io.rowlock.broker.cluster.backup.BackupProblem;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.DeletedRecords;
import io.rowlock.broker.cluster.backup.ManifestAdoption;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.balance.BalancerMove;
import io.rowlock.broker.cluster.balance.BalancerState;
import io.rowlock.broker.cluster.balance.MoveReason;
import io.rowlock.broker.cluster.balance.Refusal;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.demotion.Demotion;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.link.CopyHistory;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.loss.AffectedNames;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.cluster.loss.UncleanPartitions;
import io.rowlock.broker.cluster.security.AuthenticatingNodes;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.security.RestoredRights;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.undo.DeletedName;
import io.rowlock.broker.cluster.undo.PendingDeletion;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.broker.cluster.undo.TopicStart;
import io.rowlock.broker.erasure.DeletionState;
import io.rowlock.broker.link.acl.RemovedDenies;
import io.rowlock.broker.security.declaration.Owners;
import io.rowlock.broker.security.sasl.ScramCredential;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.broker.security.token.DelegationToken;
import io.rowlock.broker.security.token.DelegationTokens;
import io.rowlock.broker.telemetry.Subscriptions;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Pins the stored form of every kind of entry and of the hidden topic configs. Older releases, snapshots, buckets and the subscripts
 * in the SQL depend on it, so a field may only be appended.
 */
class StoredFieldsTest {
    private static final UUID A = new UUID(0, 10);
    private static final UUID B = new UUID(0, 11);
    private static final UUID C = new UUID(0, 12);
    private static final PartitionId PARTITION = new PartitionId(A, 3);
    private static final String MANIFEST_TEXT = "000000000018-19-1a";
    private static final ManifestId MANIFEST = new ManifestId(18, 19, 26);
    private static final List<String> LATEST = List.of("latest");
    private static final Acl ACL = new Acl(
            ResourceType.TOPIC, PatternType.LITERAL, "orders", "User:eve", "*", AclOperation.READ, Permission.DENY);

    /** Holds entries like a store in which all features are on. */
    private static final class Entries implements EntryEditor {
        MetadataEntries all = MetadataEntries.NONE;

        Entries() {
            FeatureRules.raise(this, FeatureLevels.SUPPORTED);
        }

        @Override
        public <T> T get(EntryKind<T> kind) {
            return all.get(kind);
        }

        @Override
        public void update(EntryKind<?> kind, Map<List<String>, List<String>> put, Set<List<String>> removed) {
            all = all.update(kind.name(), put, removed);
        }

        @Override
        public Collection<NodeInfo> nodes() {
            return List.of();
        }
    }

    private final Entries entries = new Entries();

    @Test
    void backup() {
        BackupState state =
                new BackupState(MANIFEST, 1, 2, 3, "s3://b", "late", new AuditState("k", Set.of(PARTITION)));
        List<String> value = fields(
                constant(BackupState.class, "VALUE"),
                "manifest=" + MANIFEST_TEXT,
                "timeline=1",
                "recoverableAt=2",
                "bytes=3",
                "location=s3://b",
                "problem=late",
                "auditCursor=k",
                "damaged=" + A + ":3");
        state.storeIn(entries);

        assertThat(stored(BackupState.STORED, LATEST, value)).isEqualTo(state);
        assertThat(decoded(BackupState.STORED, LATEST, value.subList(0, 6)))
                .isEqualTo(new BackupState(MANIFEST, 1, 2, 3, "s3://b", "late"));
    }

    @Test
    void backupProblem() {
        List<BackupProblem> problems = List.of(new BackupProblem("orders", "late"), BackupProblem.ofCluster("full"));
        List<String> value =
                fields(constant(BackupProblem.class, "VALUE"), "topic=orders", "text=late", "topic=", "text=full");
        BackupProblem.store(entries, BackupState.NONE, "", problems);

        assertExtensible(kind(BackupProblem.class, "STORED"), LATEST, value, problems);
    }

    @Test
    void deletedRecords() {
        DeletedRecords deleted = new DeletedRecords(7, 2);
        deleted.storeIn(entries, PARTITION);

        assertExtensible(
                DeletedRecords.STORED,
                partitionKey(),
                fields(constant(DeletedRecords.class, "VALUE"), "beforeOffset=7", "leaderEpoch=2"),
                Map.of(PARTITION, deleted));
    }

    @Test
    void uncleanPartition() {
        UncleanPartitions.add(entries, Set.of(PARTITION));

        assertExtensible(UncleanPartitions.STORED, partitionKey(), List.of(), Set.of(PARTITION));
    }

    private static List<String> partitionKey() {
        return fields(constant(PartitionId.class, "FIELDS"), "topicId=" + A, "partition=3");
    }

    @Test
    void singleValues() {
        ManifestAdoption.keepUnknownPartitions(entries, 5);
        ProducerIdFloor.set(entries, 6);
        BalancerState.turnOnByDefault(entries);

        assertExtensible(
                ManifestAdoption.STORED, LATEST, fields(constant(ManifestAdoption.class, "VALUE"), "keepUntil=5"), 5L);
        assertExtensible(
                ProducerIdFloor.STORED, LATEST, fields(constant(ProducerIdFloor.class, "VALUE"), "floor=6"), 6L);
        assertExtensible(BalancerState.ON_BY_DEFAULT, List.of("enabled"), List.of(), true);
        assertThat(MetadataEntries.NONE.get(ManifestAdoption.STORED)).isZero();
        assertThat(MetadataEntries.NONE.get(ProducerIdFloor.STORED)).isZero();
    }

    @Test
    void restoredFrom() {
        RestoreOrigin origin = new RestoreOrigin("c", MANIFEST, true);
        origin.storeIn(entries);

        assertExtensible(
                RestoreOrigin.STORED,
                LATEST,
                fields(
                        constant(RestoreOrigin.class, "VALUE"),
                        "clusterId=c",
                        "manifest=" + MANIFEST_TEXT,
                        "finished=true"),
                Optional.of(origin));
    }

    @Test
    void balancer() {
        BalancerMove move = new BalancerMove(
                4,
                PARTITION,
                "orders",
                List.of(1, 2),
                List.of(),
                5,
                MoveReason.DEAD_NODE,
                "why",
                BalancerMove.State.DONE,
                6,
                7);
        Refusal refusal = new Refusal(MoveReason.RACK, "why not", 8, "orders", 9);
        BalancerState.NONE.next(Set.of(2, 1), List.of(move), List.of(refusal)).storeIn(entries);
        List<String> moveKey = fields(constant(BalancerMove.class, "KEY"), "type=move", "number=4");
        Map<List<String>, List<String>> rows = new HashMap<>(Map.of(
                List.of("status"),
                fields(constant(BalancerState.class, "STATUS_VALUE"), "sequence=1", "evenedNodes=1,2"),
                moveKey,
                fields(
                        constant(BalancerMove.class, "VALUE"),
                        moveKey,
                        "state=done",
                        "reason=dead-node",
                        "explanation=why",
                        "topic=orders",
                        "partition=3",
                        "topicId=" + A,
                        "from=1,2",
                        "to=",
                        "bytes=5",
                        "startedAt=6",
                        "endedAt=7"),
                fields(constant(Refusal.class, "KEY"), "type=refusal", "position=0"),
                fields(
                        constant(Refusal.class, "VALUE"),
                        "state=refused",
                        "reason=rack",
                        "explanation=why not",
                        "topic=orders",
                        "partition=9",
                        "partitions=8")));
        assertRows("balancer", rows);

        rows.replaceAll((key, value) -> extended(value));
        rows.put(List.of("of-a-later-release"), List.of());
        BalancerState read = BalancerState.STORED.decoder().apply(rows);
        assertThat(List.of(read.sequence(), read.evenedNodes(), read.moves(), read.refusals()))
                .containsExactly(1L, Set.of(1, 2), List.of(move), List.of(refusal));
    }

    @Test
    void demotion() {
        Demotion demotion = new Demotion(Demotion.Cause.FULL_DISK, 2, true);
        demotion.store(entries, 1);

        assertExtensible(
                Demotion.STORED,
                nodeKey(),
                fields(constant(Demotion.class, "VALUE"), "cause=FULL_DISK", "count=2", "active=true"),
                Map.of(1, demotion));
    }

    private static List<String> nodeKey() {
        return fields(constant(NodeInfo.class, "KEY"), "nodeId=1");
    }

    @Test
    void features() {
        FeatureLevels levels = new FeatureLevels(Map.of("a", 2));
        NodeFeatures declared = new NodeFeatures(levels, FeatureUpgrade.AUTO);
        entries.all = MetadataEntries.NONE;
        FeatureRules.onRegistered(entries, 1, 9, declared);

        assertExtensible(
                FeatureLevels.FINALIZED,
                fields(constant(FeatureLevels.class, "KEY"), "feature=a"),
                fields(constant(FeatureLevels.class, "VALUE"), "level=2"),
                levels);
        assertRows(
                "node-features",
                Map.of(
                        nodeKey(),
                        fields(constant(NodeFeatures.class, "VALUE"), "brokerEpoch=9", "upgrade=AUTO", "feature=a=2")));
        NodeInfo node = new NodeInfo(1, 9, A, null, Map.of(), NodeState.ACTIVE);
        assertThat(NodeFeatures.of(node, entries)).isEqualTo(declared);
    }

    @Test
    void authenticatingNode() {
        new NodeSecurity(true, null)
                .withAuthorization(false, Set.of("User:b", "User:a"))
                .store(entries, 1);

        assertThat(stored(
                        AuthenticatingNodes.ANY,
                        nodeKey(),
                        fields(
                                constant(AuthenticatingNodes.class, "VALUE"),
                                "allowIfNoAcl=false",
                                "superUser=User:a",
                                "superUser=User:b")))
                .isTrue();
        assertThat(AuthenticatingNodes.in(entries.all)).containsExactly(1);
    }

    @Test
    void settingsOfGroupsAndOfClientMetrics() {
        GroupOverrides.replace(entries, Map.of("g", Map.of("s", "v")));
        Subscriptions.replace(entries, "n", Map.of("s", "v"));

        assertRows(
                "group-config",
                Map.of(
                        fields(constant(GroupOverrides.class, "KEY"), "groupId=g", "setting=s"),
                        fields(constant(GroupOverrides.class, "VALUE"), "value=v")));
        assertRows(
                "client-metrics",
                Map.of(
                        fields(constant(Subscriptions.class, "KEY"), "subscription=n", "setting=s"),
                        fields(constant(Subscriptions.class, "VALUE"), "value=v")));
        assertThat(GroupOverrides.of(entries).valuesOf("g")).isEqualTo(Map.of("s", "v"));
        assertThat(Subscriptions.in(entries).valuesOf("n")).isEqualTo(Map.of("s", "v"));
    }

    @Test
    void linkEpoch() {
        CopyHistory.Key key = new CopyHistory.Key(A, 3);
        CopyHistory history = new CopyHistory(9, List.of(new CopyHistory.SourceEpoch(1, 2, 3, 4, 5)));
        entries.update(CopyHistory.STORED, Map.of(key.encode(), history.encode()), Set.of());

        assertThat(stored(
                        CopyHistory.STORED,
                        fields(constant(CopyHistory.class, "KEY"), "copyId=" + A, "partition=3"),
                        fields(constant(CopyHistory.class, "VALUE"), "tombstonesKeptUntil=9", "epoch=1 2 3 4 5")))
                .isEqualTo(Map.of(key, history));
    }

    @Test
    void database() {
        DatabaseDefinition database =
                new DatabaseDefinition("shop", "u", "nodes", "User:p", "t", List.of("a", "b"), "o", true, "c");
        database.storeIn(entries);

        List<String> key = fields(constant(DatabaseDefinition.class, "KEY"), "database=shop");
        assertThat(stored(
                        DatabaseDefinition.STORED,
                        key,
                        fields(
                                constant(DatabaseDefinition.class, "VALUE"),
                                key,
                                "url=u",
                                "username=nodes",
                                "principal=User:p",
                                "tableOwner=t",
                                "grantedRoles=2",
                                "role=a",
                                "role=b",
                                "owner=o",
                                "paused=true",
                                "credentials=c")))
                .isEqualTo(Map.of("shop", database));
    }

    @Test
    void link() {
        LinkDefinition link =
                new LinkDefinition("dr", LinkDefinition.Mode.FAILED_OVER, "c", Map.of("b", "2", "a", "1"));
        link.storeIn(entries);

        List<String> key = fields(constant(LinkDefinition.class, "KEY"), "link=dr");
        assertThat(stored(
                        LinkDefinition.STORED,
                        key,
                        fields(
                                constant(LinkDefinition.class, "VALUE"),
                                key,
                                "mode=failed-over",
                                "sourceClusterId=c",
                                "setting=a",
                                "value=1",
                                "setting=b",
                                "value=2")))
                .isEqualTo(Map.of("dr", link));
    }

    @Test
    void linkRemovedDeny() {
        call(new RemovedDenies("dr", 5), "add", entries, List.of(ACL));

        UUID id = UUID.nameUUIDFromBytes(String.join("\0", aclKey()).getBytes(UTF_8));
        assertRows(
                "link-removed-deny",
                Map.of(
                        fields(constant(RemovedDenies.class, "KEY"), "link=dr", "aclId=" + id),
                        fields(
                                constant(RemovedDenies.class, "VALUE"),
                                "removedAt=5",
                                "aclKey=TOPIC",
                                "aclKey=LITERAL",
                                "aclKey=orders",
                                "aclKey=User:eve",
                                "aclKey=*",
                                "aclKey=READ",
                                "aclKey=DENY")));
    }

    @Test
    void restoredTopic() {
        Divergence divergence = new Divergence("orders", A, 5, List.of(6L, 7L), List.of(8, 9));
        Divergence.storeRestored(entries, Map.of(A, divergence));

        List<String> key = fields(constant(Divergence.class, "KEY"), "topicId=" + A, "restoredAt=5");
        List<String> value =
                fields(constant(Divergence.class, "VALUE"), key, "ends=6,7", "firstEpochs=8,9", "topic=orders");
        assertExtensible(Divergence.RESTORED, key, value, Map.of(A, List.of(divergence)));
        assertThat(decoded(Divergence.RESTORED, key, value.subList(0, 2)))
                .isEqualTo(Map.of(A, List.of(new Divergence("", A, 5, List.of(6L, 7L), List.of(8, 9)))));
    }

    @Test
    void loss() {
        Loss loss = new Loss(
                "o",
                "orders",
                List.of(0, 9),
                "gone",
                List.of(
                        new AffectedNames(AffectedNames.Kind.TOPIC, "Topics", List.of("a", "b"), 5),
                        new AffectedNames(AffectedNames.Kind.GROUP, "Groups", List.of(), 1)));
        Loss.store(entries, List.of(loss));

        List<String> key = fields(constant(Loss.class, "KEY"), "id=" + loss.id());
        List<String> value = fields(
                constant(Loss.class, "VALUE"),
                "origin=o",
                "topic=orders",
                "message=gone",
                "partitions=AQI=",
                "kind=TOPIC",
                "caption=Topics",
                "total=5",
                "listed=2",
                "name=a",
                "name=b",
                "kind=GROUP",
                "caption=Groups",
                "total=1",
                "listed=0");
        assertThat(stored(Loss.STORED, key, value)).isEqualTo(Map.of(loss.id(), loss));
        assertThat(decoded(Loss.STORED, key, value.subList(0, 3)))
                .isEqualTo(Map.of(loss.id(), new Loss("o", "orders", "gone")));
    }

    @Test
    void clusterSecret() {
        ClusterSecret first = (ClusterSecret) call(ClusterSecret.class, "decode", "AQ==");
        ClusterSecret second = (ClusterSecret) call(ClusterSecret.class, "decode", "Ag==");
        ClusterSecrets.storeIfAbsent(entries, first);
        List<String> current = fields(constant(ClusterSecrets.class, "SECRET_VALUE"), "secret=AQ==");
        ClusterSecrets before =
                stored(ClusterSecrets.STORED, List.of("current"), current).orElseThrow();
        ClusterSecrets after = before.next(() -> second, 5);
        after.replace(entries, before);

        assertRows(
                "cluster-secret",
                Map.of(
                        List.of("current"),
                        current,
                        List.of("other"),
                        List.of("Ag=="),
                        List.of("version"),
                        fields(constant(ClusterSecrets.class, "VERSION_VALUE"), "rotatedAt=5", "stage=PREPARED")));
        assertThat(entries.get(ClusterSecrets.STORED)).contains(after);
    }

    @Test
    void restoredRights() {
        RestoredRights rights = new RestoredRights(1, 2, 3, 4, true, "d");
        entries.all = rights.addTo(entries.all);

        assertExtensible(
                RestoredRights.STORED,
                LATEST,
                fields(
                        constant(RestoredRights.class, "VALUE"),
                        "seenVersion=1",
                        "verifiedVersion=2",
                        "sourceVersion=3",
                        "baseVersion=4",
                        "enforced=true",
                        "digest=d"),
                rights);
    }

    @Test
    void deletedName() {
        DeletedName name = new DeletedName(
                "orders", A, 1, 2, new TopicStart(3, List.of(4L, 5L)), false, 6, 7, Map.of("a", "8", "b", ""));
        DeletedName.store(entries, List.of(name));

        List<String> key = fields(constant(DeletedName.class, "KEY"), "topic=orders");
        assertExtensible(
                DeletedName.STORED,
                key,
                fields(
                        constant(DeletedName.class, "VALUE"),
                        key,
                        "formerId=" + A,
                        "deletedAt=1",
                        "restorableUntil=2",
                        "nextStart=3,4,5",
                        "hadPositions=false",
                        "partitions=6",
                        "replicationFactor=7",
                        "settings=a=8\nb="),
                Map.of("orders", name));
        assertThat(decoded(DeletedName.STORED, key, List.of(A.toString(), "1", "2", "3,4,5")))
                .isEqualTo(Map.of("orders", new DeletedName("orders", A, 1, 2, name.next(), true, 0, 0, Map.of())));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void topicRestore(boolean replaces) {
        TopicRestore.Status status = new TopicRestore.Status(TopicRestore.Phase.CREATING, 3, "late", 4);
        TopicRestore job = new TopicRestore("orders", A, B, "s", replaces ? C : null, 1, 2, status, false);
        new TopicRestore(
                        "orders",
                        A,
                        B,
                        "s",
                        job.replaces(),
                        1,
                        2,
                        new TopicRestore.Status(TopicRestore.Phase.COPYING, 0, "", 0),
                        false)
                .store(entries, status);

        List<String> key = fields(constant(TopicRestore.class, "KEY"), "topic=orders");
        assertExtensible(
                TopicRestore.STORED,
                key,
                fields(
                        constant(TopicRestore.class, "VALUE"),
                        key,
                        "topicId=" + A,
                        "formerId=" + B,
                        "source=s",
                        "replaces=" + (replaces ? C : ""),
                        "timeline=1",
                        "totalBytes=2",
                        "phase=CREATING",
                        "copiedBytes=3",
                        "problem=late",
                        "manifest=4",
                        "skipsBacklog=false"),
                Map.of("orders", job));
        List<String> ofRelease = List.of(A.toString(), B.toString(), "s", "", "1", "2", "CREATING", "3", "late", "4");
        assertThat(decoded(TopicRestore.STORED, key, ofRelease))
                .isEqualTo(Map.of("orders", new TopicRestore("orders", A, B, "s", null, 1, 2, status, true)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a,b,", ",a"})
    void deletion(String ends) {
        DeletionState state = new DeletionState(
                1,
                2,
                "w",
                "s3://b",
                ends.isEmpty() ? List.of() : List.of(ends.split(",", -1)),
                new TreeMap<>(Map.of(3L, 4L, 5L, 6L)));
        List<String> value = fields(
                constant(DeletionState.class, "VALUE"),
                "finalBefore=1",
                "erasedBefore=2",
                "waitsFor=w",
                "location=s3://b",
                "ends=" + ends,
                "generation=3",
                "erasedBefore=4",
                "generation=5",
                "erasedBefore=6");

        assertThat(call(state, "encode")).isEqualTo(value);
        assertThat(decoded(DeletionState.STORED, fields(constant(DeletionState.class, "KEY"), "scope=trim"), value))
                .isEqualTo(Map.of("trim", state));
    }

    @Test
    void endedSession() {
        Class<?> sessions = type("gateway.EndedSessions");
        for (long expiry : List.of(6L, 5L)) {
            call(sessions, "add", entries, create(type("gateway.SessionTokens$Session"), "eve", expiry), 0L);
        }

        assertRows(
                "ended-session",
                Map.of(
                        fields(constant(sessions, "KEY"), "user=eve"),
                        fields(constant(sessions, "VALUE"), "expiresAt=5", "expiresAt=6")));
    }

    @Test
    void acl() {
        assertThat(ACL.key()).isEqualTo(aclKey());
        assertThat(decoded(AclSet.STORED, aclKey(), List.of("dr")).all()).containsExactly(ACL);
    }

    private static List<String> aclKey() {
        return fields(
                constant(Acl.class, "KEY"),
                "resourceType=TOPIC",
                "patternType=LITERAL",
                "resourceName=orders",
                "principal=User:eve",
                "host=*",
                "operation=READ",
                "permission=DENY");
    }

    @Test
    void quota() {
        QuotaEntity entity = new QuotaEntity("=eve", "*", "");
        Map<QuotaKey, Double> limits = Map.of(QuotaKey.PRODUCER_BYTE_RATE, 20.0);
        ClientQuotas.alter(entries, List.of(new ClientQuotas.Alteration(entity, limits, Set.of())), false);

        assertExtensible(
                ClientQuotas.KIND,
                fields(
                        constant(ClientQuotas.class, "KEY"),
                        "user==eve",
                        "clientId=*",
                        "ip=",
                        "quota=producer_byte_rate"),
                fields(constant(ClientQuotas.class, "VALUE"), "limit=20.0"),
                new ClientQuotas(Map.of(entity, limits)));
        assertThat(decoded(ClientQuotas.KIND, List.of("", "", "", "of_a_later_release"), List.of())
                        .byEntity())
                .isEmpty();
    }

    @Test
    void scramCredential() {
        ScramAlgorithm algorithm = ScramAlgorithm.SHA_256;
        List<String> key =
                fields(constant(ScramUsers.class, "KEY"), "user=eve", "mechanism=" + algorithm.mechanismName());
        List<String> value = fields(
                call(ScramCredential.class, "layout", algorithm),
                "iterations=4096",
                "salt=AQ==",
                "storedKey=Ag==",
                "serverKey=Aw==");
        ScramCredential credential = (ScramCredential)
                create(ScramCredential.class, algorithm, 4096, new byte[] {1}, new byte[] {2}, new byte[] {3});

        assertThat(call(ScramUsers.class, "key", "eve", algorithm)).isEqualTo(key);
        assertThat(call(credential, "encode")).isEqualTo(value);
        assertThat(decoded(ScramUsers.KIND, key, extended(value))
                        .credentials("eve")
                        .get(algorithm))
                .usingRecursiveComparison()
                .isEqualTo(credential);
        assertThat(decoded(ScramUsers.KIND, List.of("eve", "OF-A-LATER-RELEASE"), List.of())
                        .names())
                .isEmpty();
    }

    @Test
    void scramDecoyKey() {
        Class<?> decoys = type("security.sasl.Decoys");
        call(decoys, "createKeyIfMissing", entries);

        Object secret = entries.get(kind(decoys, "KEY"));
        assertExtensible(
                kind(decoys, "KEY"), List.of("key"), fields(constant(decoys, "VALUE"), "secret=" + secret), secret);
    }

    @Test
    void delegationToken() {
        DelegationToken token = new DelegationToken("t", "eve", "bob", List.of("r", "s"), 1, 2, 3);
        List<String> key = fields(constant(DelegationToken.class, "KEY"), "id=t");
        List<String> value = fields(
                constant(DelegationToken.class, "VALUE"),
                key,
                "owner=eve",
                "requester=bob",
                "issuedAt=1",
                "expiresAt=2",
                "renewableUntil=3",
                "renewer=r",
                "renewer=s");

        assertThat(call(token, "encode")).isEqualTo(value);
        assertThat(((DelegationTokens) decoded(kind(DelegationTokens.class, "KIND"), key, value)).all())
                .containsExactly(token);
    }

    @Test
    void owners() {
        fields(constant(Owners.class, "NAME_KEY"), "name=orders");
        fields(constant(Owners.class, "OWNER_VALUE"), "owner=shop");
        fields(constant(Owners.class, "REVISION_VALUE"), "revision=7");
    }

    @Test
    void linkFindingsAndGroupSettings() {
        fields(
                constant(type("link.control.LastingFindings"), "VALUE"),
                "subject=a",
                "message=b",
                "subject=c",
                "message=d");
        fields(constant(type("link.control.GroupSettingsSync"), "KEY"), "link=dr", "groupId=g");
        fields(constant(type("link.control.GroupSettingsSync"), "VALUE"), "setting=a=1", "setting=b=x=", "setting=c=");
    }

    @Test
    void aMissingFieldIsNamed() {
        assertThatThrownBy(() -> decoded(DeletedRecords.STORED, partitionKey(), List.of("7")))
                .hasMessageContaining("leaderEpoch");
    }

    @Test
    void hiddenTopicConfigs() {
        PendingDeletion deletion = new PendingDeletion(1, 2);
        RestoredTopic restored = new RestoredTopic(A, 3, 4, 5, List.of(6L, 7L));
        TopicStart start = new TopicStart(8, List.of(9L, 10L));
        Map<String, String> configs = Map.of(
                "rowlock.link.deleting",
                "1,2",
                "rowlock.link.restored",
                A + ",3,4,5,6,7",
                "rowlock.link.start",
                "8,9,10");

        assertThat(deletion.addTo(restored.addTo(start.addTo(Map.of())))).isEqualTo(configs);
        assertThat(PendingDeletion.of(configs)).isEqualTo(deletion);
        assertThat(PendingDeletion.of(Map.of("rowlock.link.deleting", "1,2,later")))
                .isEqualTo(deletion);
        assertThat(new PendingDeletion(3, 4).addTo(configs)).isEqualTo(configs);
        assertThat(RestoredTopic.of(configs)).isEqualTo(restored);
        assertThat(TopicStart.of(configs)).isEqualTo(start);
        assertThat(TopicStart.of(Map.of("rowlock.link.start", "8"))).isEqualTo(new TopicStart(8, List.of()));
    }

    @Test
    void hiddenConfigsOfLinks() {
        LinkedTopic link =
                new LinkedTopic("dr", A, B, LinkedTopic.State.FAILING_OVER, List.of(1L, 2L), List.of(3L, 4L));
        Map<String, String> configs = Map.of(
                "rowlock.link.name",
                "dr",
                "rowlock.link.copy.id",
                A.toString(),
                "rowlock.link.source.topic.id",
                B.toString(),
                "rowlock.link.state",
                "failing-over",
                "rowlock.link.copied.ends",
                "1,2",
                "rowlock.link.boundaries",
                "3,4",
                "rowlock.link.failback.ms",
                "5",
                "rowlock.link.failover.ms",
                "6",
                "rowlock.link.sealed",
                "true");

        assertThat(LinkedTopic.withSeal(link.addFailover(link.addForFailback(Map.of(), 5), 6), true))
                .isEqualTo(configs);
        assertThat(LinkedTopic.of(configs)).isEqualTo(link);
    }

    /** Asserts that the entry is stored, and that it decodes to {@code expected} also with a field of a later release. */
    private void assertExtensible(EntryKind<?> kind, List<String> key, List<String> value, Object expected) {
        assertThat((Object) stored(kind, key, value)).isEqualTo(expected);
        assertThat((Object) decoded(kind, key, extended(value))).isEqualTo(expected);
    }

    /** Asserts that this is the kind's only stored entry, and decodes it. */
    private <T> T stored(EntryKind<T> kind, List<String> key, List<String> value) {
        assertRows(kind.name(), Map.of(key, value));
        return decoded(kind, key, value);
    }

    private void assertRows(String kind, Map<List<String>, List<String>> rows) {
        assertThat(entries.all.rows(kind)).isEqualTo(rows);
    }

    private static <T> T decoded(EntryKind<T> kind, List<String> key, List<String> value) {
        return kind.decoder().apply(Map.of(key, value));
    }

    private static List<String> extended(List<String> value) {
        return Stream.concat(value.stream(), Stream.of("later")).toList();
    }

    private static List<String> fields(Object layout, String... named) {
        return checked((Layout<?>) layout, List.of(), named);
    }

    private static List<String> fields(Object layout, List<String> key, String... named) {
        return checked((Layout<?>) layout, key, named);
    }

    /** Returns the stored list of fields that are given as {@code name=text}, and asserts that the layout has them in this order. */
    private static <T> List<String> checked(Layout<T> layout, List<String> key, String... named) {
        List<String> stored = Stream.of(named)
                .map(field -> field.substring(field.indexOf('=') + 1))
                .toList();
        T decoded = layout.decode(key, stored);
        assertThat(layout.names(decoded))
                .isEqualTo(Stream.of(named)
                        .map(field -> field.substring(0, field.indexOf('=')))
                        .toList());
        assertThat(layout.encode(decoded)).isEqualTo(stored);
        return stored;
    }

    // Many kinds are private to their packages, which are in several modules.

    private static EntryKind<?> kind(Class<?> owner, String name) {
        return (EntryKind<?>) constant(owner, name);
    }

    private static Object constant(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(owner + " lacks " + name, e);
        }
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName("io.rowlock.broker." + name);
        } catch (ClassNotFoundException e) {
            throw new LinkageError(name, e);
        }
    }

    private static Object create(Class<?> type, Object... arguments) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot create a " + type, e);
        }
    }

    /** Calls a method that is not public. Returns an empty text if it is void. */
    private static Object call(Object target, String name, Object... arguments) {
        Method method = Stream.of((target instanceof Class<?> type ? type : target.getClass()).getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && !Modifier.isPublic(each.getModifiers()))
                .findAny()
                .orElseThrow();
        return Objects.requireNonNullElse(ReflectionSupport.invokeMethod(method, target, arguments), "");
    }
}
