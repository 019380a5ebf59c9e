package io.rowlock.broker.group;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.effects.Effects;

/** An event that is applied to a group. It runs on the group's owner and must not block. */
@FunctionalInterface
public interface GroupEvent {

    Effects on(ClassicGroup group, long nowNanos);
}
