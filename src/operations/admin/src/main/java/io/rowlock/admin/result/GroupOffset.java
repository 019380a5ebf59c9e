package io.rowlock.admin.result;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.GroupDescription;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group's offset in one partition. */
public record GroupOffset(
        String topic,
        int partition,

        @Schema("The committed offset, or a share group's start offset.") @Int64 @Nullable
        Long offset,

        @Int64 @Nullable Long endOffset,
        @Nullable Long lag,

        @Schema("Whether the offset is beyond the end offset. The group may then skip records, although its lag is 0.")
        boolean beyondEnd,

        @Schema("The ids of the members that are assigned the partition.")
        List<String> members,

        @Schema("The age of the oldest record in the lag, or 0 without lag. Needs timeLag, and Read on the topic.")
        @JsonInclude(NON_NULL)
        @Nullable
        Long lagMs)
        implements Result {

    public static GroupOffset of(GroupDescription.Partition partition, boolean withTime) {
        return new GroupOffset(
                partition.id().topic(),
                partition.id().partition(),
                partition.offset(),
                partition.endOffset(),
                partition.lag(),
                partition.beyondEnd(),
                partition.members(),
                withTime ? partition.lagMs() : null);
    }
}
