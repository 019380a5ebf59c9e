package io.rowlock.log.recovery;

import io.rowlock.log.epoch.LeaderEpochs;
import io.rowlock.protocol.record.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Corrects a log's leader epochs from the batches that a start scans.
 *
 * <p>Above the recovery point the batches win, because the epoch file may predate a truncation. Below it, both were synced, and neither
 * epoch has a checksum. One changed byte in a batch must not replace the file's later entries, so the next batch has to contradict the file too.
 */
final class EpochRecovery {

    private record Suspect(int epoch, long baseOffset, long nextOffset) {}

    private final long trustedOffset;
    private LeaderEpochs epochs;
    private @Nullable Suspect suspect;

    EpochRecovery(LeaderEpochs stored, long trustedOffset) {
        this.epochs = stored;
        this.trustedOffset = trustedOffset;
    }

    void onBatch(RecordBatch batch) {
        int epoch = batch.partitionLeaderEpoch();
        Suspect previous = suspect;
        suspect = null;
        if (epoch < 0
                || epochs.epochOf(batch.baseOffset()) == epoch
                || epochs.canFollow(epoch, batch.baseOffset(), batch.lastOffset())) {
            return;
        }
        if (previous != null && previous.epoch() <= epoch) {
            epochs = epochs.correct(previous.epoch(), previous.baseOffset());
        } else if (batch.nextOffset() <= trustedOffset) {
            suspect = new Suspect(epoch, batch.baseOffset(), batch.nextOffset());
            return;
        }
        epochs = epochs.correct(epoch, batch.baseOffset());
    }

    /** The log's last batch has no successor to confirm it, and wins alone. */
    LeaderEpochs finish(long logEndOffset) {
        return suspect != null && suspect.nextOffset() == logEndOffset
                ? epochs.correct(suspect.epoch(), suspect.baseOffset())
                : epochs;
    }
}
