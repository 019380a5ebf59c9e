package io.rowlock.broker.group.epoch;

import io.rowlock.broker.coordinator.store.group.AssignedPartition;
import io.rowlock.broker.coordinator.store.group.CurrentAssignment;
import io.rowlock.broker.coordinator.store.group.EpochMemberSnapshot;
import io.rowlock.broker.coordinator.store.group.JoinProtocol;
import io.rowlock.broker.coordinator.store.group.MemberMetadata;
import io.rowlock.broker.coordinator.store.group.MemberSubscription;
import io.rowlock.broker.group.model.GroupException;
import io.rowlock.protocol.ErrorCode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members of an epoch-based group, with their indexes and size limits. Only {@link EpochGroup} changes them. */
public final class EpochMembers {

    /** The limit on one member's metadata. */
    static final long MEMBER_BYTES_MAX = 1L << 20;
    /** The limit on the metadata of all members, which a coordinator loads in one statement. */
    static final long BYTES_MAX = 64L << 20;

    private static final int MEMBER_OVERHEAD_BYTES = 512;
    private static final int ENTRY_OVERHEAD_BYTES = 8;

    private final NavigableMap<Integer, EpochMember> byNumber = new TreeMap<>();
    private final Map<String, EpochMember> byId = new HashMap<>();
    private final Map<String, EpochMember> byInstanceId = new HashMap<>();
    /** The number of members that subscribe to each topic. */
    private final Map<String, Integer> subscribers = new HashMap<>();
    /** The number of members that hold each partition, as assigned or as revoking. */
    private final Map<AssignedPartition, Integer> holders = new HashMap<>();

    /** A classic member knows no topic ids, so it consumes whichever topic has the name. The keys have no id. */
    private final Map<AssignedPartition, Set<EpochMember>> classicHolders = new HashMap<>();

    private Set<String> topics = Set.of();
    private int lastNumber = -1;
    private int classicMembers;
    private long bytes;

    /** Returns the members, ordered by number. */
    public Collection<EpochMember> all() {
        return Collections.unmodifiableCollection(byNumber.values());
    }

    public List<EpochMemberSnapshot> snapshots() {
        return byNumber.values().stream().map(EpochMember::snapshot).toList();
    }

    public int size() {
        return byNumber.size();
    }

    /** Returns the number of members that use the classic protocol. */
    public int classicMembers() {
        return classicMembers;
    }

    public @Nullable EpochMember find(String memberId) {
        return byId.get(memberId);
    }

    public @Nullable EpochMember findStatic(String instanceId) {
        return byInstanceId.get(instanceId);
    }

    /**
     * Returns the member that a request names.
     *
     * @throws GroupException UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID if another member has the instance id
     */
    public EpochMember get(String memberId, @Nullable String instanceId) {
        EpochMember member = instanceId == null ? find(memberId) : findStatic(instanceId);
        if (member == null) {
            String subject = instanceId == null ? "Member " + memberId : "Instance id " + instanceId;
            throw new GroupException(ErrorCode.UNKNOWN_MEMBER_ID, subject + " is not in the group.");
        }
        if (!member.id().equals(memberId)) {
            throw new GroupException(
                    ErrorCode.FENCED_INSTANCE_ID,
                    "Instance id " + instanceId + " now belongs to member " + member.id() + ".");
        }
        return member;
    }

    /** Returns the topics that any member subscribes to. It is the same instance until they change. */
    public Set<String> topics() {
        return topics;
    }

    public boolean isHeldByOther(EpochMember member, AssignedPartition partition) {
        return holders.getOrDefault(partition, 0) > (member.current().heldSince(partition) == null ? 0 : 1)
                || (classicMembers > 0
                        && classicHolders.getOrDefault(withoutTopicId(partition), Set.of()).stream()
                                .anyMatch(other -> other != member));
    }

    long bytes() {
        return bytes;
    }

    /** Throws if the metadata of a new or changed member exceeds a limit. */
    void checkRoom(@Nullable EpochMember member, MemberMetadata next) {
        long size = bytes(next);
        if (size > MEMBER_BYTES_MAX) {
            throw new GroupException(
                    next.isClassic() ? ErrorCode.INCONSISTENT_GROUP_PROTOCOL : ErrorCode.INVALID_REQUEST,
                    "The member's metadata has " + size + " bytes, and the limit is " + MEMBER_BYTES_MAX
                            + ". Subscribe to fewer topics.");
        }
        if (bytes + size - (member == null ? 0 : bytes(member.metadata())) > BYTES_MAX) {
            throw new GroupException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "The metadata of the group's members has reached the limit of " + BYTES_MAX + " bytes.");
        }
    }

    private static long bytes(MemberMetadata metadata) {
        MemberSubscription subscription = metadata.subscription();
        long texts = Stream.of(
                        Stream.of(
                                metadata.memberId(),
                                metadata.instanceId(),
                                metadata.rackId(),
                                metadata.clientId(),
                                subscription.regex()),
                        subscription.topics().stream(),
                        subscription.matchedTopics().stream(),
                        metadata.classicProtocols().stream().map(JoinProtocol::name))
                .flatMap(Function.identity())
                .mapToLong(text -> text == null ? 0 : ENTRY_OVERHEAD_BYTES + text.length())
                .sum();
        long protocols = metadata.classicProtocols().stream()
                .mapToLong(each -> each.metadata().length())
                .sum();
        return MEMBER_OVERHEAD_BYTES + texts + protocols + metadata.details().length();
    }

    /** Numbers are not reused, so an assignment that is being computed cannot reach the wrong member. */
    int nextNumber() {
        return Math.incrementExact(lastNumber);
    }

    EpochMember add(EpochMemberSnapshot snapshot) {
        EpochMember member = new EpochMember(snapshot);
        byNumber.put(snapshot.number(), member);
        lastNumber = Math.max(lastNumber, snapshot.number());
        index(member, 1);
        count(snapshot.current(), 1);
        refreshTopics();
        return member;
    }

    void remove(EpochMember member) {
        byNumber.remove(member.snapshot().number());
        index(member, -1);
        count(member.current(), -1);
        refreshTopics();
    }

    void update(EpochMember member, MemberMetadata next) {
        EpochMemberSnapshot old = member.snapshot();
        index(member, -1);
        member.set(new EpochMemberSnapshot(old.number(), next, old.current(), old.target()));
        index(member, 1);
        refreshTopics();
    }

    void update(EpochMember member, CurrentAssignment next) {
        EpochMemberSnapshot old = member.snapshot();
        count(old.current(), -1);
        indexClassicHolder(member, -1);
        member.set(new EpochMemberSnapshot(old.number(), old.metadata(), next, old.target()));
        count(next, 1);
        indexClassicHolder(member, 1);
    }

    /** @param sign 1 to add the member to the indexes, or -1 to remove it */
    private void index(EpochMember member, int sign) {
        MemberMetadata metadata = member.metadata();
        EpochMember value = sign > 0 ? member : null;
        byId.compute(metadata.memberId(), (id, old) -> value);
        if (metadata.instanceId() != null) {
            byInstanceId.compute(metadata.instanceId(), (id, old) -> value);
        }
        metadata.subscription().allTopics().forEach(topic -> count(subscribers, topic, sign));
        classicMembers += metadata.isClassic() ? sign : 0;
        bytes += sign * bytes(metadata);
        indexClassicHolder(member, sign);
    }

    private void indexClassicHolder(EpochMember member, int sign) {
        if (!member.metadata().isClassic()) {
            return;
        }
        Stream.concat(member.current().assigned().keySet().stream(), member.current().revoking().keySet().stream())
                .map(EpochMembers::withoutTopicId)
                .forEach(partition -> {
                    Set<EpochMember> members = classicHolders.computeIfAbsent(partition, any -> new HashSet<>(2));
                    if (sign > 0) {
                        members.add(member);
                    } else {
                        members.remove(member);
                    }
                    classicHolders.remove(partition, Set.of());
                });
    }

    private static AssignedPartition withoutTopicId(AssignedPartition partition) {
        return AssignedPartition.withoutTopicId(partition.name(), partition.index());
    }

    private void refreshTopics() {
        if (!topics.equals(subscribers.keySet())) {
            topics = Collections.unmodifiableSet(new TreeSet<>(subscribers.keySet()));
        }
    }

    private void count(CurrentAssignment current, int sign) {
        current.assigned().keySet().forEach(partition -> count(holders, partition, sign));
        current.revoking().keySet().forEach(partition -> count(holders, partition, sign));
    }

    private static <K> void count(Map<K, Integer> counts, K key, int change) {
        counts.merge(key, change, (old, more) -> old + more == 0 ? null : old + more);
    }
}
