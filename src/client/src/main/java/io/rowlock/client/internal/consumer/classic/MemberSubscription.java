package io.rowlock.client.internal.consumer.classic;

import io.rowlock.client.TopicPartition;
import java.util.Comparator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group, as the leader sees it.
 *
 * @param owned the partitions that it has, by its own account
 * @param generation in which it got them; -1 if it does not say
 */
record MemberSubscription(
        String id, @Nullable String instanceId, Set<String> topics, Set<TopicPartition> owned, int generation) {

    /** The order of Kafka's assignors, which keeps static members in their place when they come back under another id. */
    static final Comparator<MemberSubscription> ORDER = Comparator.comparing(
                    MemberSubscription::instanceId, Comparator.nullsLast(Comparator.naturalOrder()))
            .thenComparing(MemberSubscription::id);
}
