package io.rowlock.http.api.request;

import io.rowlock.admin.json.Schema;
import java.util.List;

/** A page of a list to which each node contributes. */
public record PartialPage<T>(
        List<T> items,
        long total,
        @Schema("Nodes whose items are missing.") List<Integer> unreachableNodes) {}
