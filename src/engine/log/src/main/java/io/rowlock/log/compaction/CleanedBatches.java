package io.rowlock.log.compaction;

import io.rowlock.log.transaction.AbortedTransaction;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;

/** Receives what a compaction keeps. */
interface CleanedBatches {

    /** For a pass that only finds out whether a compaction would change anything. */
    CleanedBatches DISCARDED = new CleanedBatches() {
        @Override
        public void append(RecordBatch batch) {}

        @Override
        public void addAborted(AbortedTransaction transaction) {}

        @Override
        public int size() {
            return 0;
        }
    };

    void append(RecordBatch batch) throws IOException;

    void addAborted(AbortedTransaction transaction);

    /** The bytes that were written. */
    int size();
}
