package io.rowlock.broker.cluster.undo;

import java.util.List;

/**
 * The group offsets of a deleted topic.
 *
 * @param undecidedGroups those that had offsets in an open Kafka transaction at the deletion
 * @param openSessions the process ids of the database sessions whose transactions may still move a position
 */
public record KeptOffsets(List<SavedOffset> offsets, List<String> undecidedGroups, List<Integer> openSessions) {}
