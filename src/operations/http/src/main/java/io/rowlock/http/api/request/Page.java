package io.rowlock.http.api.request;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rowlock.admin.json.Schema;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A part of a list, and the size of the whole list. */
public record Page<T>(
        List<T> items,
        long total,

        @Schema(Page.INCOMPLETE) @JsonInclude(NON_NULL) @Nullable
        String warning) {
    static final String INCOMPLETE = "Says what the list or its items lack. Absent if they are complete.";

    public Page(List<T> items, long total) {
        this(items, total, null);
    }

    public <R> Page<R> map(Function<T, R> mapper) {
        return withItems(items.stream().map(mapper).toList());
    }

    public <R> Page<R> withItems(List<R> others) {
        return new Page<>(others, total, warning);
    }

    /** Adds a sentence to the warning, unless it is null. */
    public Page<T> withWarning(@Nullable String sentence) {
        return sentence == null
                ? this
                : new Page<>(items, total, warning == null ? sentence : warning + " " + sentence);
    }

    public PartialPage<T> withUnreachable(List<Integer> unreachableNodes) {
        return new PartialPage<>(items, total, unreachableNodes, warning);
    }
}
