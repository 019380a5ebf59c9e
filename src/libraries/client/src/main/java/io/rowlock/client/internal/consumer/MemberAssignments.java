package io.rowlock.client.internal.consumer;

import io.rowlock.client.GroupMetadata;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ApiAccess;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/** Finds the assignment of the consumer that a {@link GroupMetadata} names, which may belong to another client. Thread-safe. */
public final class MemberAssignments {

    /** By interned member id, so that an entry lasts as long as any metadata with that id. */
    private static final Map<String, ConsumerAssignment> ASSIGNMENTS = Collections.synchronizedMap(new WeakHashMap<>());

    private MemberAssignments() {}

    /** Returns the id for the metadata. A consumer that assigns its partitions manually has an empty one, and is not checked. */
    static String register(String memberId, ConsumerAssignment assignment) {
        String id = memberId.intern();
        if (!id.isEmpty()) {
            ASSIGNMENTS.put(id, assignment);
        }
        return id;
    }

    /**
     * Call it once a transaction's offsets are pending. The coordinator accepts them from a member with a current epoch (KIP-848), even
     * if their partition has moved and its new owner has read the same records. An owner that comes later waits for pending offsets.
     *
     * @throws io.rowlock.client.NotAssignedException if the consumer no longer has one of the partitions
     */
    public static void requireAssigned(GroupMetadata group, Set<TopicPartition> partitions) {
        ConsumerAssignment assignment = ASSIGNMENTS.get(group.memberId());
        if (assignment != null) {
            Set<TopicPartition> moved = new HashSet<>(partitions);
            moved.removeAll(assignment.ids());
            if (!moved.isEmpty()) {
                throw ApiAccess.get().notAssigned(moved);
            }
        }
    }
}
