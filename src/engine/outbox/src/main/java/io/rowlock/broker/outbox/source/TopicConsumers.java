package io.rowlock.broker.outbox.source;

import java.util.Map;
import java.util.Set;

/**
 * The SQL consumers of some topics in one database.
 *
 * @param topics those with a position or a sink
 * @param highestPositions by topic name and partition. Only an attached database has positions that outlive their topic
 */
public record TopicConsumers(Set<String> topics, Map<String, Map<Integer, Long>> highestPositions) {}
