package io.rowlock.admin.plan;

import io.rowlock.client.TopicPartition;
import java.util.List;

/** The replicas of a partition. The first one is the preferred leader. */
public record Assignment(TopicPartition partition, List<Integer> replicas) {}
