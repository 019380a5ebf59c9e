package io.rowlock.net.server;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.rowlock.net.FrameWriter;
import io.rowlock.net.Response;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Holds a connection's requests in flight, and writes their responses in request order. Responses that become ready in
 * the same turn of the event loop share one flush. Confined to the connection's event loop.
 */
final class ResponseQueue {
    private final ByteBufAllocator allocator;
    private final ArrayDeque<Exchange> requests = new ArrayDeque<>();
    private @Nullable ChannelHandlerContext context;
    private boolean holding;
    private boolean flushDue;

    ResponseQueue(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    void attach(ChannelHandlerContext ctx) {
        context = ctx;
    }

    private void assertOwned() {
        assert context == null || context.executor().inEventLoop()
                : "a connection's responses are accessed outside its event loop";
    }

    void add(Exchange request) {
        assertOwned();
        requests.add(request);
    }

    /** See {@link Exchange#reclaimUnusedMemory}. */
    void reclaimUnusedMemory() {
        requests.forEach(Exchange::reclaimUnusedMemory);
    }

    /** Counts the requests that have no response yet, or whose response waits for an earlier one. */
    int size() {
        return requests.size();
    }

    boolean isEmpty() {
        return requests.isEmpty();
    }

    /**
     * Writes the completed responses at the head of the queue.
     *
     * @throws RuntimeException if a response cannot be encoded; earlier responses stay written
     */
    void sendReady() {
        assertOwned();
        for (Exchange first = requests.peek(); first != null && first.done(); first = requests.peek()) {
            requests.poll();
            Response response = first.takeResponse();
            ChannelHandlerContext ctx = context;
            if (response != null && ctx != null) {
                FrameWriter.write(ctx, response, allocator);
                flushSoon(ctx);
            }
        }
    }

    /** Defers flushing until {@link #flushHeld()}, because more responses may follow. */
    void holdFlush() {
        holding = true;
    }

    void flushHeld() {
        holding = false;
        flush();
    }

    private void flushSoon(ChannelHandlerContext ctx) {
        if (!flushDue) {
            flushDue = true;
            if (!holding) {
                ctx.channel().eventLoop().execute(this::flush);
            }
        }
    }

    private void flush() {
        ChannelHandlerContext ctx = context;
        if (flushDue && !holding && ctx != null) {
            flushDue = false;
            ctx.flush();
        }
    }

    /** Releases the completed responses after a disconnect. The other requests release theirs when they complete. */
    void drop() {
        assertOwned();
        for (Exchange request : requests) {
            if (request.done()) {
                request.releaseResponse();
            }
        }
        requests.clear();
    }
}
