package io.rowlock.node.rebuild;

import java.util.Set;

/**
 * The operator's choices for one run.
 *
 * @param nodes node ids to wait for, besides those that the directories name
 * @param withoutNodes node ids whose directories are lost
 * @param skippedTopics names or ids of topics to leave out
 */
public record RebuildOptions(
        boolean dryRun, Set<Integer> nodes, Set<Integer> withoutNodes, Set<String> skippedTopics) {}
