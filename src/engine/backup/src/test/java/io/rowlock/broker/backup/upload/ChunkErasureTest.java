package io.rowlock.broker.backup.upload;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.backup.format.PartitionIndex;
import org.junit.jupiter.api.Test;

class ChunkErasureTest {
    @Test
    void compactionGetsItsTurnAfterARewriteThatTookTooLong() {
        ChunkErasure erasure = new ChunkErasure();
        erasure.requireGeneration(4);
        assertThat(erasure.admit(PartitionIndex.EMPTY, true, 4)).isTrue();

        erasure.onExpired(20);

        assertThat(erasure.admit(PartitionIndex.EMPTY, true, 67)).isFalse();
        assertThat(erasure.admit(PartitionIndex.EMPTY, true, 68)).isTrue();
    }
}
