package io.rowlock.admin.result;

import io.rowlock.admin.json.Schema;
import org.jspecify.annotations.Nullable;

/** A setting of a link. */
public record LinkSetting(
        String name,
        @Schema("Null for a credential.") @Nullable String value) implements Result {}
