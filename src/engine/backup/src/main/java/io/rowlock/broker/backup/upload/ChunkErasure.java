package io.rowlock.broker.backup.upload;

import io.rowlock.broker.backup.format.Extent;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;

/** What one leader must upload again, because chunks have deleted records. Guarded by the lock of its {@link PartitionUpload}. */
final class ChunkErasure {

    /** How far the index of a completed rewrite has come. */
    private enum Stage {
        UPLOADED,
        OFFERED,
        PUBLISHED
    }

    /** @param generation that of the rewrite's first chunk, or 0 if this leader has no completed rewrite */
    private record Rewrite(long generation, Stage stage) {
        Rewrite advance(Stage from, Stage to) {
            return stage == from ? new Rewrite(generation, to) : this;
        }
    }

    /** Whether the next task removes the records below the log start from the first chunk. */
    boolean trimDue;

    /** Whether it is this partition's turn to begin a rewrite. */
    boolean admitted;

    /** Whether the last rewrite was discarded, because it took too long. */
    boolean expired;

    private PartitionIndex trimmed = PartitionIndex.EMPTY;
    private long oldestGeneration;
    private Rewrite lastRewrite = new Rewrite(0, Stage.UPLOADED);
    private long pausedUntil;
    private boolean preparesTiering;

    void onTrimmed(PartitionIndex index) {
        trimmed = index;
        trimDue = false;
    }

    /** Whether the index is known to have no record below the offset. A chunk that starts inside a batch has the whole batch. */
    boolean isTrimmed(PartitionIndex index, long start) {
        if (start > Math.min(trimmed.start(), index.start())) {
            return false;
        }
        if (start == 0 || index.extents().isEmpty()) {
            return true;
        }
        Extent first = index.extents().get(0);
        Extent checked = trimmed.extents().isEmpty() ? null : trimmed.extents().get(0);
        return checked != null && (first.equals(checked) || first.start() >= checked.end());
    }

    void requireGeneration(long generation) {
        oldestGeneration = Math.max(oldestGeneration, generation);
    }

    /** Consumers read a tiered index, so it must first lose what compaction has removed from the log. */
    void prepareTiering(boolean needed, long generation) {
        if (needed && !preparesTiering) {
            requireGeneration(generation + 1);
        }
        preparesTiering = needed;
    }

    boolean holdsBackTiering() {
        return preparesTiering && needsRewrite();
    }

    /**
     * Generations alone would not tell: a trim renews only the first chunk, and a new page may list old chunks. So it takes a rewrite by
     * this leader.
     */
    boolean needsRewrite() {
        return lastRewrite.generation() < oldestGeneration;
    }

    /** @param generation that of the rewrite's first chunk, or 0 if its index was discarded */
    void onRewritten(long generation) {
        lastRewrite = new Rewrite(generation, Stage.UPLOADED);
        expired = false;
    }

    /** A rewrite holds compaction back, so the next one waits three times as long as this one has run. */
    void onExpired(long generation) {
        expired = true;
        pausedUntil = generation + 3L * ObjectId.GENERATIONS_MAX;
    }

    void onOffered() {
        lastRewrite = lastRewrite.advance(Stage.UPLOADED, Stage.OFFERED);
    }

    void onOfferPublished() {
        lastRewrite = lastRewrite.advance(Stage.OFFERED, Stage.PUBLISHED);
    }

    boolean isPublished(long generation) {
        return generation == 0 || (lastRewrite.stage() == Stage.PUBLISHED && lastRewrite.generation() >= generation);
    }

    /** Admits a rewrite once its chunks would be new enough. */
    boolean admit(PartitionIndex index, boolean compacted, long generation) {
        admitted = (compacted || preparesTiering)
                && !index.tiered()
                && generation >= Math.max(oldestGeneration, pausedUntil)
                && needsRewrite();
        return admitted;
    }
}
