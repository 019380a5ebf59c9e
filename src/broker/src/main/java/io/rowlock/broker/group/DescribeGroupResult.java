package io.rowlock.broker.group;

import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The persisted state of one group, or an error.
 *
 * @param group null if and only if there is an error
 */
public record DescribeGroupResult(ErrorCode error, @Nullable GroupSnapshot group) {

    static DescribeGroupResult failure(ErrorCode error) {
        return new DescribeGroupResult(error, null);
    }
}
