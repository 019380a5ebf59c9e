package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a redrive has done. */
public record RedriveResult(
        long redriven,

        @Schema("The selected letters that an earlier redrive has sent.")
        long alreadySent,

        @Schema("The letters that stay unsent.") long skipped,
        @Schema("The first 100.") List<SkippedRecord> skippedRecords,
        @Schema("The topics that have received copies.") List<String> targets,
        boolean complete,
        @Nullable String until)
        implements Result {}
