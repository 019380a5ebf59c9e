package io.rowlock.node.backup;

import static io.rowlock.node.backup.SampleBackup.ARCHIVE;
import static io.rowlock.node.backup.SampleBackup.ORDERS;
import static io.rowlock.node.backup.SampleBackup.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.rules.RollbackCheck;
import io.rowlock.broker.cluster.security.ClusterSecrets;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.SavedOffset.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RestorePlanTest {

    private final SampleBackup sample = new SampleBackup();

    private List<PartitionInfo> orders(Integer... nodes) throws IOException {
        MetadataImage image = new RestorePlan(sample.read(), options(nodes)).image();
        return Objects.requireNonNull(image.topic(ORDERS.topicId())).partitions();
    }

    @Test
    void withoutNodesEachPartitionMovesFromThisNodeToItsOriginalReplicas() throws IOException {
        List<PartitionInfo> partitions = orders();

        assertThat(partitions)
                .extracting(PartitionInfo::targetReplicas)
                .containsExactly(List.of(1, 2, 3), List.of(2, 3, 4));
        assertThat(partitions).extracting(PartitionInfo::originalReplicas).containsOnly(List.of(1));
        assertThat(partitions).extracting(PartitionInfo::inSyncReplicas).containsOnly(List.of(1));
    }

    @Test
    void theGivenNodesKeepTheOriginalReplicasThatTheyInclude() throws IOException {
        assertThat(orders(1, 2, 3))
                .extracting(PartitionInfo::replicas)
                .containsExactly(List.of(1, 2, 3), List.of(3, 1, 2));
        assertThat(orders(8, 9)).extracting(PartitionInfo::replicas).containsExactly(List.of(9, 8), List.of(8, 9));
        assertThat(orders(8, 9))
                .allMatch(each -> each.inSyncReplicas().equals(each.replicas()) && !each.isReassigning());
    }

    @Test
    void leaderEpochsAreAboveThoseOfTheRecordsAndTheMetadata() throws IOException {
        assertThat(orders())
                .extracting(PartitionInfo::leaderEpoch)
                .containsExactly(
                        SampleBackup.RECORD_EPOCH + RollbackCheck.EPOCHS_MARGIN, 2 + RollbackCheck.EPOCHS_MARGIN);
    }

    @Test
    void noOffsetIsBeyondItsPartitionOrBelongsToADeletedTopic() throws IOException {
        SavedOffset behind = new SavedOffset(Kind.COMMITTED, "behind", ORDERS.topicId(), 0, 5, "näme");
        sample.offsets = List.of(
                behind,
                new SavedOffset(Kind.POSITION, "ahead", ORDERS.topicId(), 0, 99, ""),
                new SavedOffset(Kind.SHARE, "empty", ORDERS.topicId(), 1, 99, ""),
                new SavedOffset(Kind.COMMITTED, "deleted", new UUID(9, 9), 0, 1, ""));

        assertThat(new RestorePlan(sample.read(), options()).offsets())
                .containsExactly(
                        behind,
                        new SavedOffset(Kind.POSITION, "ahead", ORDERS.topicId(), 0, SampleBackup.ORDERS_END, ""),
                        new SavedOffset(Kind.SHARE, "empty", ORDERS.topicId(), 1, 0, ""));
    }

    @Test
    void theNewManifestKeepsItsNumberAndLeavesTieredRecordsInTheBucket() throws IOException {
        Manifest manifest = new RestorePlan(sample.read(), options()).manifest("new");

        assertThat(manifest.clusterId()).isEqualTo("new");
        assertThat(manifest.id().number()).isOne();
        assertThat(manifest.listing(ORDERS)).isEqualTo(new Manifest.Listing(sample.orders, 0));
        assertThat(manifest.listing(ARCHIVE)).isEqualTo(new Manifest.Listing(sample.archive, 101));
    }

    @Test
    void aBackupOfALaterReleaseIsRejected() throws IOException {
        sample.entries = MetadataEntries.of(Map.of("feature", Map.of(List.of("future.version"), List.of("1"))));
        Backup backup = sample.read();

        assertThatExceptionOfType(BackupException.class)
                .isThrownBy(() -> new RestorePlan(backup, options()))
                .withMessageContaining("future.version=1");
    }

    @Test
    void theMetadataSectionHasNoSecretAndDoesNotChangeWithEachManifest() {
        byte[] before = MetadataSection.encode(sample.image(1));
        sample.entries = MetadataEntries.of(Map.of(
                ClusterSecrets.STORED.name(), Map.of(List.of("current"), List.of("c2VjcmV0")),
                BackupState.STORED.name(), BackupState.NONE.rows()));

        assertThat(MetadataSection.encode(sample.image(2))).isEqualTo(before);
    }
}
