package io.rowlock.broker.backup.upload;

/**
 * The state of an upload task between two steps. Each state chooses its step from its own components, without a lock,
 * a clock or I/O.
 *
 * <pre>
 * state      step               following state
 * (idle)     see isDue          Started
 * Started    CHECK              (idle)
 *            REWRITE            (idle)
 *            REPAIR             Repaired
 *            TRIM               Trimmed
 * Repaired   EXTEND, NONE       (idle)
 * Trimmed    TRIM_FIRST_CHUNK   (idle)
 *            EXTEND             (idle)
 *            REWRITE, NONE      (idle)
 * </pre>
 */
sealed interface UploadState {

    /** The result of the task so far. It counts only when {@link PendingIndex#accept} has accepted it. */
    UploadProgress progress();

    UploadStep next();

    /**
     * Whether an idle partition starts a task.
     *
     * @param requested whether a flush, a check or an erasure waits for one
     */
    static boolean isDue(UploadProgress progress, boolean requested, boolean repairable, boolean chunkDue) {
        return requested || progress.isOutdated() || progress.rewrite() != null || repairable || chunkDue;
    }

    /**
     * The task has not accessed the bucket yet.
     *
     * @param logExtendsBucket false if the index has records that the log contradicts, which a trim must drop first
     * @param repairable whether the log has the records of a missing object
     */
    record Started(UploadProgress progress, boolean logExtendsBucket, boolean checkDue, boolean repairable)
            implements UploadState {
        @Override
        public UploadStep next() {
            if (!logExtendsBucket) {
                return UploadStep.TRIM;
            }
            // These come first, because trimming may need a missing page.
            if (checkDue) {
                return UploadStep.CHECK;
            }
            if (progress.isOutdated()) {
                return UploadStep.REWRITE;
            }
            return repairable ? UploadStep.REPAIR : UploadStep.TRIM;
        }
    }

    /** The task has replaced a missing object, or has found that only a rewrite can replace it. */
    record Repaired(UploadProgress progress, boolean chunkDue) implements UploadState {
        @Override
        public UploadStep next() {
            return chunkDue && !progress.isOutdated() ? UploadStep.EXTEND : UploadStep.NONE;
        }
    }

    /**
     * The task has dropped the references to deleted records, and to those that the log contradicts.
     *
     * @param firstChunkDue whether an erasure waits for the deleted records of the first chunk
     * @param rewriteDue whether an erasure, or the size of the index, calls for a new rewrite
     */
    record Trimmed(UploadProgress progress, boolean firstChunkDue, boolean chunkDue, boolean rewriteDue)
            implements UploadState {
        @Override
        public UploadStep next() {
            if (firstChunkDue) {
                return UploadStep.TRIM_FIRST_CHUNK;
            }
            if (chunkDue) {
                return UploadStep.EXTEND;
            }
            return progress.rewrite() != null || rewriteDue ? UploadStep.REWRITE : UploadStep.NONE;
        }
    }
}
