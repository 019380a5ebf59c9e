package io.rowlock.broker.backup.upload;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.ManifestId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingIndexTest {
    private static final PartitionIndex FIRST = PartitionIndex.EMPTY.endingAt(10);
    private static final PartitionIndex SECOND = PartitionIndex.EMPTY.endingAt(20);

    private final ChunkErasure erasure = new ChunkErasure();
    private final PendingIndex pending = new PendingIndex(erasure, new DamageCheck());

    @BeforeEach
    void uploadInGeneration1() {
        upload(FIRST);
    }

    @Test
    void anUnlistedUploadIsDiscardedWhenItIsTooOldForTheNextManifest() {
        publish(ObjectId.GENERATIONS_MAX, PartitionIndex.EMPTY);
        assertThat(pending.progress().index()).isEqualTo(FIRST);

        publish(ObjectId.GENERATIONS_MAX + 1, PartitionIndex.EMPTY);
        assertThat(pending.progress().index()).isEqualTo(PartitionIndex.EMPTY);
    }

    @Test
    void aListedOfferLeavesOnlyTheLaterUploadsToExpire() {
        pending.onOffered();
        publish(1, PartitionIndex.EMPTY);
        upload(SECOND);

        publish(ObjectId.GENERATIONS_MAX + 1, FIRST);
        assertThat(pending.progress().index()).isEqualTo(SECOND);

        publish(ObjectId.GENERATIONS_MAX + 2, FIRST);
        assertThat(pending.progress().index()).isEqualTo(FIRST);
    }

    @Test
    void anotherLeadersIndexReplacesTheUploadsAndTheResultOfARunningTask() {
        UploadProgress before = pending.progress();

        publish(1, SECOND);

        assertThat(pending.accept(before, before.with(FIRST.endingAt(15)), 1)).isFalse();
        assertThat(pending.progress()).isEqualTo(UploadProgress.of(SECOND, false));
    }

    @Test
    void anUntieredIndexIsDiscardedWhenAManifestAllowsEvictions() {
        pending.follow(new ManifestId(1, 0, 0), new Manifest.Listing(PartitionIndex.EMPTY, 5));

        assertThat(pending.progress().index()).isEqualTo(PartitionIndex.EMPTY);
    }

    @Test
    void aLossIsKeptUntilAManifestListsItsOffer() {
        pending.addLosses(List.of("offered"));
        pending.onOffered();
        pending.addLosses(List.of("later"));

        publish(1, PartitionIndex.EMPTY);
        assertThat(pending.losses()).containsExactly("offered", "later");

        publish(2, FIRST);
        assertThat(pending.losses()).containsExactly("later");
    }

    @Test
    void aRewriteIsPublishedOnlyByAnOfferThatFollowsIt() {
        pending.onOffered();
        upload(SECOND);
        erasure.onRewritten(1);

        publish(1, FIRST);
        assertThat(erasure.isPublished(1)).isFalse();

        pending.onOffered();
        assertThat(erasure.isPublished(1)).isFalse();

        publish(2, SECOND);
        pending.onOffered();
        assertThat(erasure.isPublished(1)).isTrue();
    }

    private void upload(PartitionIndex index) {
        assertThat(pending.accept(pending.progress(), UploadProgress.of(index, true), pending.generation()))
                .isTrue();
    }

    private void publish(long number, PartitionIndex index) {
        pending.follow(new ManifestId(number, 0, 0), new Manifest.Listing(index, 0));
    }
}
