package io.rowlock.broker.group.model;

import io.rowlock.broker.group.effects.Effects;

/** An event that is applied to a group. It runs on the group's owner and must not block. */
@FunctionalInterface
public interface GroupEvent<G> {

    /** @throws GroupException to reject the request, before the event has changed the group */
    Effects on(G group, long nowNanos);
}
