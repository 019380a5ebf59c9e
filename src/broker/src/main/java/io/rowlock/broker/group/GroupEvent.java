package io.rowlock.broker.group;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.effects.Effects;

/** Something that happens to a group. Runs on the group's owner and does not block. */
@FunctionalInterface
public interface GroupEvent {

    Effects on(ClassicGroup group, long nowNanos);
}
