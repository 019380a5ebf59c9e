package io.rowlock.admin.result;

import io.rowlock.admin.OffsetReset;
import io.rowlock.admin.json.Int64;
import io.rowlock.admin.json.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a reset does to a group's offset in one partition. */
public record OffsetChange(
        String topic,
        int partition,
        @Int64 @Nullable Long oldOffset,
        @Int64 long newOffset,

        @Schema(
                "The offsets that the group no longer reads, or if negative, those that it reads again. Without an old offset, all were unread.")
        long skipped)
        implements Result {

    public static List<OffsetChange> list(OffsetReset reset) {
        return reset.changes().stream()
                .map(each -> new OffsetChange(
                        each.partition().topic(),
                        each.partition().partition(),
                        each.oldOffset(),
                        each.newOffset(),
                        each.skipped()))
                .toList();
    }
}
