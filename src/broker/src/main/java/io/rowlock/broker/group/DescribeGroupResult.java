package io.rowlock.broker.group;

import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A group as it is kept.
 *
 * @param group null exactly where there is an error
 */
public record DescribeGroupResult(ErrorCode error, @Nullable GroupSnapshot group) {

    static DescribeGroupResult failure(ErrorCode error) {
        return new DescribeGroupResult(error, null);
    }
}
