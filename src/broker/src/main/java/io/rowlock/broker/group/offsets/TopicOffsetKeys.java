package io.rowlock.broker.group.offsets;

import io.rowlock.broker.group.store.OffsetKey;
import java.util.List;

/** Committed offsets of a group that are to be deleted, all of one topic. */
public record TopicOffsetKeys(String topic, List<OffsetKey> offsets) {}
