package io.rowlock.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;

/** Creates the buffer pools of connections. */
public final class Buffers {
    private static final int PAGE_BYTES = 8 * 1024;
    /** Chunks of 2 MiB, which fit a request of a producer's default maximum size. */
    private static final int CHUNK_ORDER = 8;

    private static final int SMALL_CACHED = 256;
    private static final int NORMAL_CACHED = 64;

    private Buffers() {}

    /**
     * Creates a pool of direct buffers. Netty's shared pool is unsuitable: Quarkus sets its chunks to 64 KiB, which is
     * smaller than a receive buffer, so every buffer would be a system allocation.
     */
    public static ByteBufAllocator pool(int arenas) {
        return new PooledByteBufAllocator(true, 0, arenas, PAGE_BYTES, CHUNK_ORDER, SMALL_CACHED, NORMAL_CACHED, false);
    }
}
