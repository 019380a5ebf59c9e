package io.rowlock.broker.group.store;

import java.util.UUID;

/** Identifies a share-partition: one share group's view of one partition. */
public record SharePartitionKey(String groupId, UUID topicId, int partition) {}
