package io.rowlock.broker.cluster.store;

import static io.rowlock.broker.cluster.store.MetadataStoreContract.TTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.feature.NodeFeatures;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.security.AuthorizationMode;
import io.rowlock.broker.cluster.security.ClusterSecret;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.testkit.wait.Wait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of every store for entries, feature levels and the unregistration of nodes. */
public abstract class FeatureLevelsContract extends DirectoryContract {

    private static final NodeFeatures OLD = new NodeFeatures(FeatureLevels.NONE, FeatureUpgrade.AUTO);
    private static final NodeFeatures PREVIOUS = new NodeFeatures(FeatureLevels.FLOOR, FeatureUpgrade.AUTO);
    private static final NodeFeatures MANUAL = new NodeFeatures(FeatureLevels.SUPPORTED, FeatureUpgrade.MANUAL);
    private static final NodeSecurity AUTHENTICATING = new NodeSecurity(true, null);
    private static final String NAME = Feature.SAFE_DEFAULTS.featureName();
    private static final EntryKind<Map<List<String>, List<String>>> SAMPLE = new EntryKind<>("sample", rows -> rows);

    private static NodeRegistration node(int id, NodeFeatures features) {
        return registration(id, new UUID(id, id), false).with(features);
    }

    private FeatureLevels finalized() {
        return FeatureLevels.finalizedIn(image());
    }

    private Optional<String> update(Map<String, Integer> levels, boolean validateOnly) {
        return Wait.result(store().updateEntries(
                                entries -> FeatureRules.update(entries, new FeatureLevels(levels), validateOnly)))
                .result();
    }

    private long updateSample(Map<List<String>, List<String>> put, Set<List<String>> removed) {
        return Wait.result(store().updateEntries(entries -> {
                    entries.update(SAMPLE, put, removed);
                    return true;
                }))
                .version();
    }

    private void shutDown(int id) {
        Wait.result(store().releaseLease(id, epoch(id)));
    }

    private UnregisterResult unregister(int id) {
        return Wait.result(store().unregister(id)).result();
    }

    private MetadataImage follow(MetadataImage before) {
        return before.apply(Wait.result(store().changesSince(before.version())));
    }

    @Test
    void entriesKeepTheirTextAndReachFollowers() {
        join(1);
        MetadataImage followed = image();
        List<String> odd = List.of("", "NULL", " a,b ", "{\"}", "\\", "'; --", "\u00e9\n\ud83d\ude00");
        Map<List<String>, List<String>> rows = Map.of(odd, odd, List.of("plain"), List.of());

        long version = updateSample(rows, Set.of());
        followed = follow(followed);
        assertThat(followed.version()).isEqualTo(version);
        assertThat(followed.entries().get(SAMPLE)).isEqualTo(rows);
        assertThat(updateSample(rows, Set.of(List.of("absent")))).isEqualTo(version);

        updateSample(Map.of(), rows.keySet());
        assertThat(follow(followed).entries().get(SAMPLE)).isEmpty();
        assertThat(follow(followed).entries()).isEqualTo(image().entries());
    }

    @Test
    void aDeltaCarriesOnlyTheChangedEntries() {
        join(1);
        MetadataImage empty = image();
        Map<List<String>, List<String>> many = new HashMap<>();
        IntStream.range(0, 1_500).forEach(i -> many.put(List.of("key", "" + i), List.of("old")));
        updateSample(many, Set.of());
        MetadataImage filled = follow(empty);
        Map<List<String>, List<String>> changed = Map.of(List.of("key", "1"), List.of("new"), List.of(), List.of());
        updateSample(Map.of(List.of("brief"), List.of()), Set.of(List.of("key", "1")));
        updateSample(changed, Set.of(List.of("key", "2"), List.of("brief")));

        assertThat(Wait.result(store().changesSince(filled.version())).entries().rows(SAMPLE.name()))
                .isEqualTo(changed);
        assertThat(follow(filled).entries()).isEqualTo(image().entries());
        assertThat(follow(empty).entries()).isEqualTo(image().entries());
    }

    @Test
    void aNewClusterHasEveryFeatureAndRejectsOlderNodes() {
        join(1);
        assertThat(finalized()).isEqualTo(FeatureLevels.SUPPORTED);
        assertThat(Wait.result(store().register(node(2, OLD))))
                .isEqualTo(new RegistrationResult.UnsupportedFeatures(FeatureLevels.SUPPORTED));
        assertThat(image().node(2)).isNull();
    }

    @Test
    void authorizationIsEnforcedWhileAnAuthenticatingNodeIsRegistered() {
        register(node(1, NodeFeatures.DEFAULT).with(AUTHENTICATING));
        join(2);
        shutDown(1);
        assertThat(AuthorizationMode.isEnforced(image())).isTrue();

        join(1);
        assertThat(AuthorizationMode.isEnforced(image())).isFalse();

        register(node(1, NodeFeatures.DEFAULT).with(AUTHENTICATING));
        shutDown(1);
        unregister(1);
        assertThat(AuthorizationMode.isEnforced(image())).isFalse();
    }

    @Test
    void aNodeIsRejectedWhileANodeBelowTheFloorHasALease() {
        register(node(1, OLD));
        register(node(2, OLD));
        register(node(3, OLD));
        shutDown(3);
        long version = image().version();

        assertThat(Wait.result(store().register(node(1, NodeFeatures.DEFAULT))))
                .isEqualTo(new RegistrationResult.OlderNodesRunning(new TreeSet<>(Set.of(2))));
        assertThat(image().version()).isEqualTo(version);
        assertThat(finalized()).isEqualTo(FeatureLevels.NONE);
    }

    @Test
    void theFirstNodeAfterAFullStopRaisesTheLevelsToTheFloor() {
        register(node(1, OLD));
        register(node(2, OLD));
        shutDown(2);

        register(node(1, MANUAL).with(AUTHENTICATING));
        assertThat(finalized()).isEqualTo(FeatureLevels.FLOOR);
        assertThat(Wait.result(store().register(node(2, OLD))))
                .isEqualTo(new RegistrationResult.UnsupportedFeatures(FeatureLevels.FLOOR));
        register(node(2, PREVIOUS));
    }

    @Test
    void aNodeBelowTheFloorCannotRenewItsExpiredLease() {
        register(node(1, OLD));
        register(node(2, OLD));
        PartitionId ledByOlder = create(2, 1);
        PartitionId ledByUpgraded = create(1, 2);
        int leaderEpoch = now(ledByUpgraded).leaderEpoch();
        elapse(TTL.plusSeconds(1));

        join(1);
        assertThat(finalized()).isEqualTo(FeatureLevels.FLOOR);
        assertThat(renew(2)).isEqualTo(LeaseRenewal.FENCED);
        for (PartitionId id : List.of(ledByOlder, ledByUpgraded)) {
            assertThat(now(id).leader()).isEqualTo(1);
            assertThat(now(id).inSyncReplicas()).containsExactly(1);
        }
        assertThat(now(ledByUpgraded).leaderEpoch()).isGreaterThan(leaderEpoch);
    }

    @Test
    void aNodeThatLostRecordsDoesNotSucceedAFencedOlderNode() {
        register(node(1, OLD));
        register(node(2, OLD));
        PartitionId id = create(2, 1);
        elapse(TTL.plusSeconds(1));

        register(registration(1, new UUID(1, 1), true));
        assertThat(now(id).leader()).isEqualTo(PartitionInfo.NO_LEADER);
        join(2);
        assertThat(now(id).leader()).isEqualTo(2);
    }

    @Test
    void nodesOfThePreviousReleaseKeepRunningWhenTheirLevelsRiseToTheFloor() {
        register(node(1, new NodeFeatures(FeatureLevels.FLOOR, FeatureUpgrade.MANUAL)));
        // That release leaves the levels as they are.
        Wait.result(store().updateEntries(entries -> {
            entries.update(
                    FeatureLevels.FINALIZED,
                    Map.of(),
                    FeatureLevels.FLOOR.byName().keySet().stream().map(List::of).collect(Collectors.toSet()));
            return true;
        }));
        assertThat(finalized()).isEqualTo(FeatureLevels.NONE);

        join(2);
        assertThat(finalized()).isEqualTo(FeatureLevels.FLOOR);
        assertThat(renew(1)).isEqualTo(LeaseRenewal.CONFIRMED);
    }

    @Test
    void theFirstProposedSecretStays() {
        ClusterSecret first = ClusterSecret.generate();
        register(node(1, MANUAL).with(new NodeSecurity(false, first)));
        register(node(2, MANUAL).with(new NodeSecurity(false, ClusterSecret.generate())));

        byte[] message = {1};
        assertThat(image().entries()
                        .get(ClusterSecrets.STORED)
                        .orElseThrow()
                        .current()
                        .sign(message))
                .isEqualTo(first.sign(message));
    }

    @Test
    void levelsRiseWhenTheLastNodeIsUpgraded() {
        register(node(1, PREVIOUS));
        register(node(2, PREVIOUS));
        join(1);
        shutDown(2);
        join(1);
        assertThat(finalized()).isEqualTo(FeatureLevels.FLOOR);
        assertThat(update(Map.of(NAME, 1), false).orElseThrow()).contains("Nodes [2] do not support it");

        join(2);
        assertThat(finalized()).isEqualTo(FeatureLevels.SUPPORTED);
    }

    @Test
    void oneNodeHoldsTheLevelsBackUntilAnOperatorRaisesThem() {
        register(node(1, MANUAL));
        join(2);
        assertThat(update(Map.of(NAME, 1), true)).isEmpty();
        assertThat(update(Map.of(NAME, 1, "unknown.version", 1), false).orElseThrow())
                .contains("unknown.version");
        assertThat(update(Map.of(NAME, 99), false).orElseThrow()).contains("highest supported");
        assertThat(finalized()).isEqualTo(FeatureLevels.FLOOR);

        assertThat(update(Map.of(NAME, 1, "unknown.version", 0), false)).isEmpty();
        assertThat(finalized()).isEqualTo(FeatureLevels.SUPPORTED);
        assertThat(update(Map.of(NAME, 0), false).orElseThrow()).contains("cannot be lowered");
    }

    @Test
    void unregisteringTheLastOldNodeRaisesTheLevels() {
        register(node(2, PREVIOUS));
        join(1);
        PartitionId id = create(2, 1);
        assertThat(unregister(2)).isEqualTo(UnregisterResult.RUNNING);
        shutDown(2);
        MetadataImage followed = image();

        assertThat(unregister(2)).isEqualTo(UnregisterResult.UNREGISTERED);
        followed = follow(followed);
        assertThat(followed.node(2)).isNull();
        assertThat(FeatureLevels.finalizedIn(followed)).isEqualTo(FeatureLevels.SUPPORTED);
        assertThat(now(id).replicas()).containsExactly(2, 1);
        assertThat(renew(2)).isEqualTo(LeaseRenewal.FENCED);
        assertThat(unregister(2)).isEqualTo(UnregisterResult.NOT_REGISTERED);
    }

    @Test
    void unregisteringANodeEndsItsCordon() {
        join(1, 2);
        Wait.result(store().alterConfigs(List.of(new ConfigChange(
                new ConfigResource.AllNodes(),
                (current, overrides) -> new ConfigChange.Decision.Replace(Map.of("cordoned.node.ids", "1,2"))))));
        shutDown(2);
        MetadataImage followed = image();

        assertThat(unregister(2)).isEqualTo(UnregisterResult.UNREGISTERED);
        assertThat(follow(followed).brokerOverrides().allNodes()).isEqualTo(Map.of("cordoned.node.ids", "1"));
    }

    /** The store no longer knows the node's directory, so an empty one would pass for the one with the records. */
    @Test
    void anUnregisteredNodeCannotReturnAsLeader() {
        join(1, 2);
        PartitionId id = create(1, 2);
        PartitionInfo p = now(id);
        alter(
                1,
                new IsrChange(
                        id,
                        p.leaderEpoch(),
                        p.partitionEpoch(),
                        change(id, 1, 2).members(),
                        2));
        shutDown(2);
        assertThat(now(id).elr().replicas()).containsExactly(2);
        assertThat(unregister(2)).isEqualTo(UnregisterResult.UNREGISTERED);
        shutDown(1);

        register(registration(2, UUID.randomUUID(), false));
        assertThat(now(id).leader()).isEqualTo(PartitionInfo.NO_LEADER);
        assertThat(unregister(1)).isEqualTo(UnregisterResult.NEEDED_AS_LEADER);
        join(1);
        assertThat(now(id).leader()).isEqualTo(1);
    }
}
