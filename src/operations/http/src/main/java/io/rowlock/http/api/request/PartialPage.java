package io.rowlock.http.api.request;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.json.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of a list to which each node contributes. */
public record PartialPage<T>(
        List<T> items,
        long total,
        @Schema("Nodes whose items are missing.") List<Integer> unreachableNodes,

        @Schema(Page.INCOMPLETE) @JsonInclude(NON_NULL) @Nullable
        String warning) {}
