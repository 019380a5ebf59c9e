package io.rowlock.broker.transaction.api;

import io.rowlock.broker.cluster.store.MetadataStore;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Allocates unique producer ids from blocks that the metadata store reserves. Thread-safe. */
public final class ProducerIdAllocator {

    private static final int BLOCK_SIZE = 1000;

    /** A block of ids reserved for this node; {@code end} is exclusive. */
    private record Block(AtomicLong next, long end) {

        static final long NONE_LEFT = -1;

        long take() {
            long id = next.getAndIncrement();
            return id < end ? id : NONE_LEFT;
        }
    }

    private final MetadataStore store;
    private final AtomicReference<CompletableFuture<Block>> current =
            new AtomicReference<>(CompletableFuture.completedFuture(new Block(new AtomicLong(), 0)));

    public ProducerIdAllocator(MetadataStore store) {
        this.store = store;
    }

    /** Returns the next id. Fails if a new block is needed and the store is unavailable. */
    public CompletionStage<Long> next() {
        CompletableFuture<Block> block = Objects.requireNonNull(current.get());
        if (block.isCompletedExceptionally()) {
            return afterRenewing(block);
        }
        return block.thenCompose(reserved -> {
            long id = reserved.take();
            return id == Block.NONE_LEFT ? afterRenewing(block) : CompletableFuture.completedFuture(id);
        });
    }

    /** Like {@link #next}, but drops a block below {@code floor}, which was reserved before the store was restored. */
    public CompletionStage<Long> nextFrom(long floor) {
        CompletableFuture<Block> block = Objects.requireNonNull(current.get());
        return next().thenCompose(id -> id < floor ? afterRenewing(block) : CompletableFuture.completedFuture(id));
    }

    private CompletionStage<Long> afterRenewing(CompletableFuture<Block> spent) {
        CompletableFuture<Block> fresh = new CompletableFuture<>();
        if (current.compareAndSet(spent, fresh)) {
            store.allocateProducerIds(BLOCK_SIZE).whenComplete((first, failure) -> {
                if (failure != null) {
                    fresh.completeExceptionally(failure);
                } else {
                    fresh.complete(new Block(new AtomicLong(first), first + BLOCK_SIZE));
                }
            });
            return fresh.thenCompose(reserved -> next());
        }
        return next();
    }
}
