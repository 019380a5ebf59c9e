package io.rowlock.broker.cluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.backup.RestoreOrigin;
import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.rules.BucketRestoreRules;
import io.rowlock.broker.cluster.rules.MetadataTransaction;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.security.RestoredRights;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.config.BrokerOverrides;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketRestoreRulesTest {

    private static final ManifestId MANIFEST = new ManifestId(7, 1_000, 1);

    private final InMemoryRows rows = new InMemoryRows("new", new UUID(1, 1));

    private MetadataImage restore(MetadataEntries entries, long nextProducerId) {
        MetadataImage backup = MetadataImage.EMPTY.apply(new MetadataDelta(
                0,
                true,
                "original",
                List.of(),
                List.of(),
                Set.of(),
                Map.of(),
                BrokerOverrides.NONE.withAllNodes(Map.of("retiring.node.ids", "3", "log.retention.ms", "5")),
                entries));
        MetadataTransaction tx = new MetadataTransaction(new InMemoryReader(rows, Map.of(), 0));
        BucketRestoreRules.finish(
                tx, backup, nextProducerId, new BackupState(MANIFEST, 0, 900, 5, "memory:", ""), Map.of(), List.of());
        tx.writeTo(new InMemoryWriter(rows, 0, () -> new UUID(2, 2)));
        return MetadataImage.EMPTY.apply(new MetadataDelta(
                1, true, "new", List.of(), List.of(), Set.of(), Map.of(), rows.brokerConfigs, rows.entries));
    }

    @Test
    void keepsTheRightsButNothingAboutTheOriginalsNodes() {
        Map<List<String>, List<String>> row = Map.of(List.of("1"), List.of("AAAA"));
        MetadataEntries entries = MetadataEntries.of(Map.of(
                "acl",
                row,
                "cluster-secret",
                row,
                "node-features",
                row,
                "authenticating-node",
                row,
                "balancer",
                row,
                "link-epoch",
                row));

        MetadataImage image = restore(new RestoredRights(9, 9, 1, 1, true, "").addTo(entries), 0);

        assertThat(image.entries().kinds())
                .containsExactly("acl", "backup", "feature", "producer-id-floor", "restored-from");
        assertThat(image.brokerOverrides().allNodes()).containsOnlyKeys("log.retention.ms");
        assertThat(image.entries().rows("acl")).isEqualTo(row);
        assertThat(FeatureLevels.finalizedIn(image)).isEqualTo(FeatureLevels.FLOOR);
        assertThat(image.entries().get(RestoreOrigin.STORED)).contains(new RestoreOrigin("original", MANIFEST, true));
    }

    @Test
    void unconfirmedRightsStayUnconfirmed() {
        MetadataImage image = restore(new RestoredRights(9, 1, 1, 1, true, "digest").addTo(MetadataEntries.NONE), 0);

        assertThat(RestoredRights.areInDoubt(image.entries())).isTrue();
    }

    @Test
    void noLinkCopiesFromItsSource() {
        MetadataEntries entries = MetadataEntries.of(Map.of(
                "link",
                Map.of(List.of("a"), List.of("running", "source"), List.of("b"), List.of("promoted", "source"))));

        assertThat(LinkDefinition.in(restore(entries, 0)).values())
                .extracting(LinkDefinition::mode)
                .containsExactly(LinkDefinition.Mode.PAUSED, LinkDefinition.Mode.FAILED_OVER);
    }

    @Test
    void eachDatabaseIsPausedAndHasNoPassword() {
        MetadataEntries entries = MetadataEntries.of(Map.of(
                "database", Map.of(List.of("shop"), List.of("url", "nodes", "", "", "0", "", "false", "encrypted"))));

        assertThat(DatabaseDefinition.in(restore(entries, 0)).values())
                .containsExactly(new DatabaseDefinition("shop", "url", "nodes", "", "", List.of(), "", true, ""));
    }

    /** The offsets, which have the next producer id, can be older than a restore of the original's PostgreSQL. */
    @ParameterizedTest
    @CsvSource({"5000, 10", "10, 5000"})
    void retiresAllProducerIdsAndPublishesTheManifestInTheNewTimeline(long nextProducerId, String floor) {
        MetadataImage image = restore(
                MetadataEntries.of(Map.of("producer-id-floor", Map.of(List.of("latest"), List.of(floor)))),
                nextProducerId);

        long expected = 5_000 + RollbackCheck.PRODUCER_IDS_MARGIN;
        assertThat(ProducerIdFloor.of(image)).isEqualTo(expected);
        assertThat(rows.nextProducerId).isEqualTo(expected);
        assertThat(BackupState.in(image)).isEqualTo(new BackupState(MANIFEST, expected, 900, 5, "memory:", ""));
    }
}
