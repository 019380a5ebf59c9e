package io.rowlock.broker.transaction.repair;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Combines completion stages. */
final class Stages {

    private Stages() {}

    /** Starts {@code call} for each item, and returns the results in order. Fails if any call fails. */
    static <T, R> CompletionStage<List<R>> forEach(Collection<T> items, Function<T, CompletionStage<R>> call) {
        List<CompletableFuture<R>> calls = items.stream()
                .map(item -> call.apply(item).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
                .thenApply(done -> calls.stream().map(CompletableFuture::join).toList());
    }
}
