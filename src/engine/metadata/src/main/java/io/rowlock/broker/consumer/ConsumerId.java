package io.rowlock.broker.consumer;

import java.util.UUID;

/**
 * One consumer of one topic.
 *
 * @param name of the group, the inbox, the table, or an intake's target topic
 * @param database the outbox source that has the progress. Empty for a group or a queue
 */
public record ConsumerId(UUID topicId, String name, ConsumerKind kind, String database) {}
