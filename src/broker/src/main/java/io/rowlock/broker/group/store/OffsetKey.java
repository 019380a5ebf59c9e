package io.rowlock.broker.group.store;

import java.util.UUID;

/** The key of a committed offset: a group and a partition. */
public record OffsetKey(String groupId, UUID topicId, int partition) {}
