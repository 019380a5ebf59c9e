package io.rowlock.broker.group.model;

import org.jspecify.annotations.Nullable;

/** Selects the group that handles a request. It runs on the group's owner and must not change {@code existing}. */
@FunctionalInterface
public interface GroupResolver<G extends Group> {

    /**
     * Returns {@code existing}, or a new group. A new group replaces the existing one and takes over its offsets, unless the
     * request's event throws.
     *
     * @throws GroupException if the group is missing or has an unsuitable type
     */
    G resolve(@Nullable Group existing, GroupContext context);
}
