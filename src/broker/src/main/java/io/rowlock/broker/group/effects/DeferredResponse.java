package io.rowlock.broker.group.effects;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.protocol.ErrorCode;

/**
 * What one request is answered, once it may be told. Exactly one of the methods is called, once, by the owner of the group;
 * neither blocks.
 */
public interface DeferredResponse {

    /**
     * Tells what was decided. A member's timeouts begin here, because what was held back while the store was away cannot have
     * been obeyed: that can only defer what {@link ClassicGroup#nextDueNanos} said.
     */
    void send(long nowNanos);

    /** Whether it tells nothing that has to be kept first, because the request was turned down. */
    default boolean isRejection() {
        return false;
    }

    /** Whom it tells: of several for the same only the newest waits. By default nobody else is told the same. */
    default Object recipient() {
        return new Object();
    }

    /** Tells {@code error} instead: what was decided will never be kept, or the same member has asked again. */
    void fail(ErrorCode error);
}
