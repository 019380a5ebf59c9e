package io.rowlock.connector.incoming;

import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletableFuture;

/** Limits the size of the records that a source has queued or in process. Thread-safe. */
final class HeldBytes {

    /** A record needs several times its size, as bytes and as a payload, and an application has several channels. */
    private static final int HEAP_SHARE = 32;

    private final long limit;
    private long held;
    private CompletableFuture<Void> room = CompletableFuture.completedFuture(null);

    private HeldBytes(long limit) {
        this.limit = limit;
    }

    /** @param copies the channel's {@code concurrency} */
    static HeldBytes ofHeap(int copies) {
        return new HeldBytes(Runtime.getRuntime().maxMemory() / HEAP_SHARE / Math.max(1, copies));
    }

    /** For an application that may acknowledge a message only after it has received later ones. */
    static HeldBytes unlimited() {
        return new HeldBytes(Long.MAX_VALUE);
    }

    synchronized void add(long bytes) {
        held += bytes;
        if (held > limit && room.isDone()) {
            room = new CompletableFuture<>();
        }
    }

    void remove(long bytes) {
        CompletableFuture<Void> freed;
        synchronized (this) {
            held -= bytes;
            if (held > limit) {
                return;
            }
            freed = room;
            room = freed.isDone() ? freed : CompletableFuture.completedFuture(null);
        }
        freed.complete(null);
    }

    /** Completes when the records are within the limit. */
    synchronized Uni<Void> room() {
        return Uni.createFrom().completionStage(room.minimalCompletionStage());
    }
}
