package io.rowlock.http;

import io.rowlock.broker.access.Principal;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Bounds the concurrent requests and the memory of their bodies. A request holds its slots from the arrival of its
 * whole body until its response ends. Thread-safe.
 */
final class RequestSlots {

    /** A request takes one more slot for each such part of its body. */
    static final int SLOT_BYTES = 256 << 10;

    /** The last quarter of the slots is for users who hold fewer than this. */
    static final int FEW = 8;

    private record Held(Principal user, int slots) {}

    private final int slotsMax;
    private final Map<HttpServerResponse, Held> taken = new ConcurrentHashMap<>();

    /** Guarded by this object's lock, like {@link #used}. */
    private final Map<Principal, Integer> usedBy = new HashMap<>();

    private int used;

    RequestSlots(HttpSettings settings) {
        this.slotsMax = settings.maxRequests();
    }

    /** @throws HttpProblem if too few slots are free */
    void take(RoutingContext context, Principal user) {
        Held held =
                new Held(user, Math.min(slotsMax, 1 + Math.max(0, context.body().length()) / SLOT_BYTES));
        if (!acquire(held)) {
            // A feature that sets its own handlers on the response replaces the one that releases.
            taken.keySet().stream().filter(one -> one.ended() || one.closed()).forEach(this::release);
            if (!acquire(held)) {
                throw new HttpProblem(
                        503,
                        "This node is at its limit of " + slotsMax
                                + " concurrent requests, or at the user's share of it. Try again, or raise "
                                + HttpSettings.MAX_REQUESTS + ".");
            }
        }
        HttpServerResponse response = context.response();
        taken.put(response, held);
        context.addEndHandler(ended -> release(response));
    }

    /** With security off, all clients are the anonymous user, so there is nobody to reserve slots for. */
    private synchronized boolean acquire(Held held) {
        boolean mayUseAll = held.user().equals(Principal.ANONYMOUS) || usedBy.getOrDefault(held.user(), 0) < FEW;
        if (used + held.slots() > (mayUseAll ? slotsMax : slotsMax - slotsMax / 4)) {
            return false;
        }
        count(held.user(), held.slots());
        return true;
    }

    private void release(HttpServerResponse response) {
        Held held = taken.remove(response);
        if (held != null) {
            count(held.user(), -held.slots());
        }
    }

    private synchronized void count(Principal user, int slots) {
        used += slots;
        usedBy.merge(user, slots, (before, change) -> before + change == 0 ? null : before + change);
    }

    /** Breaks off the responses that have begun but not ended, such as server-sent events. */
    void resetStreams() {
        taken.keySet().stream().filter(one -> one.headWritten() && !one.ended()).forEach(HttpServerResponse::reset);
    }
}
