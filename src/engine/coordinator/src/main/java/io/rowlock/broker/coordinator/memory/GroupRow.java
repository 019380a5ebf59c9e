package io.rowlock.broker.coordinator.memory;

import io.rowlock.broker.coordinator.store.group.StoredGroup;

/** A group of the {@link InMemoryCoordinatorStore}, with the facts about its use that decide when its offsets expire. */
record GroupRow(StoredGroup snapshot, long phaseSinceNanos, long createdAtNanos, boolean isReused) {}
