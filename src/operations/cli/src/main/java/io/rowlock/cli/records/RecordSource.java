package io.rowlock.cli.records;

import io.rowlock.client.OutgoingRecord;
import org.jspecify.annotations.Nullable;

/** The records in the input of {@code produce}. */
interface RecordSource {
    /**
     * Returns null at the end of the input.
     *
     * @throws IllegalArgumentException if the next lines are no record
     */
    @Nullable
    OutgoingRecord next();
}
