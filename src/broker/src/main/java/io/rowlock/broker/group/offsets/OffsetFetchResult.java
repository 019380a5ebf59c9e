package io.rowlock.broker.group.offsets;

import io.rowlock.broker.group.store.CommittedOffset;
import io.rowlock.protocol.ErrorCode;
import java.util.List;

/** The answer to a question for committed offsets; without any where there is an error. */
public record OffsetFetchResult(ErrorCode error, List<CommittedOffset> offsets) {

    public static OffsetFetchResult failure(ErrorCode error) {
        return new OffsetFetchResult(error, List.of());
    }
}
