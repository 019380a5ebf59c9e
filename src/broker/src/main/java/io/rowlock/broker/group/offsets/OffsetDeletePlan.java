package io.rowlock.broker.group.offsets;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.store.OffsetKey;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which of the offsets that a client wants to be forgotten may be.
 *
 * @param error why none may, or NONE
 * @param offsets that may
 * @param subscribed names of the topics whose offsets stay
 */
public record OffsetDeletePlan(ErrorCode error, List<OffsetKey> offsets, Set<String> subscribed) {

    /** @param group null if there is none */
    public static OffsetDeletePlan of(@Nullable ClassicGroup group, List<TopicOffsetKeys> topics) {
        ErrorCode error = group == null ? ErrorCode.GROUP_ID_NOT_FOUND : group.checkOffsetDelete();
        List<OffsetKey> offsets = new ArrayList<>();
        Set<String> subscribed = new HashSet<>();
        if (error == ErrorCode.NONE && group != null) {
            for (TopicOffsetKeys topic : topics) {
                if (group.isSubscribedTo(topic.topic())) {
                    subscribed.add(topic.topic());
                } else {
                    offsets.addAll(topic.offsets());
                }
            }
        }
        return new OffsetDeletePlan(error, offsets, subscribed);
    }
}
