package io.rowlock.client.internal.consumer.classic;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;

/** Checks the assignors against Kafka's own classes. */
class AssignmentsTest {

    private static final List<String> TOPICS = List.of("a", "b", "c");

    private final Map<String, Integer> partitions = new TreeMap<>();

    private static List<MemberSubscription> members(Random random, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new MemberSubscription(
                        "member-" + random.nextInt(1_000_000) + "-" + i,
                        random.nextInt(1_000) < 300 ? "instance-" + i : null,
                        topics(random),
                        Set.of(),
                        -1))
                .toList();
    }

    private static Set<String> topics(Random random) {
        Set<String> topics = new HashSet<>(Set.of(TOPICS.get(random.nextInt(TOPICS.size()))));
        TOPICS.stream().filter(topic -> random.nextInt(1_000) < 700).forEach(topics::add);
        return topics;
    }

    private void drawPartitions(Random random) {
        partitions.clear();
        TOPICS.forEach(topic -> partitions.put(topic, random.nextInt(12)));
    }

    @Property(seed = "1")
    void theRangeIsKafkas(@ForAll Random random, @ForAll @IntRange(min = 1, max = 9) int count) {
        drawPartitions(random);
        List<MemberSubscription> members = members(random, count);
        Map<String, Subscription> subscriptions = new HashMap<>();
        for (MemberSubscription member : members) {
            Subscription subscription = new Subscription(List.copyOf(member.topics()));
            subscription.setGroupInstanceId(Optional.ofNullable(member.instanceId()));
            subscriptions.put(member.id(), subscription);
        }
        Map<String, Set<TopicPartition>> kafkas = new RangeAssignor()
                .assign(partitions, subscriptions).entrySet().stream()
                        .collect(toMap(Map.Entry::getKey, share -> ours(share.getValue())));
        assertThat(RangeAssignment.assign(members, partitions)).isEqualTo(kafkas);
    }

    private static Set<TopicPartition> ours(List<org.apache.kafka.common.TopicPartition> partitions) {
        Set<TopicPartition> ours = new HashSet<>();
        partitions.forEach(partition -> ours.add(new TopicPartition(partition.topic(), partition.partition())));
        return ours;
    }

    /** Members join and leave. After each change, the group rebalances until no partition is left to revoke. */
    @Property(seed = "1", tries = 300)
    void noPartitionHasTwoOwnersAndAllAreEventuallyAssigned(@ForAll Random random) {
        drawPartitions(random);
        List<MemberSubscription> members = new ArrayList<>(members(random, 1 + random.nextInt(5)));
        for (int change = 0; change < 5; change++) {
            int generation = 0;
            boolean moving = true;
            while (moving) {
                Map<String, Set<TopicPartition>> shares = StickyAssignment.assign(members, partitions);
                assertNobodyGetsWhatAnotherHas(members, shares);
                moving = members.stream()
                        .anyMatch(member ->
                                !shares.getOrDefault(member.id(), Set.of()).containsAll(member.owned()));
                generation++;
                assertThat(generation).as("rebalances after one change").isLessThan(5);
                int now = generation;
                members.replaceAll(member -> new MemberSubscription(
                        member.id(),
                        member.instanceId(),
                        member.topics(),
                        Set.copyOf(shares.getOrDefault(member.id(), Set.of())),
                        now));
            }
            assertFair(members);
            if (members.size() > 1 && random.nextInt(1_000) < 500) {
                members.remove(random.nextInt(members.size()));
            } else {
                members.addAll(members(random, 1));
            }
        }
    }

    private static void assertNobodyGetsWhatAnotherHas(
            List<MemberSubscription> members, Map<String, Set<TopicPartition>> shares) {
        for (MemberSubscription member : members) {
            for (MemberSubscription other : members) {
                if (!member.equals(other)) {
                    assertThat(shares.getOrDefault(member.id(), Set.of())).noneMatch(other.owned()::contains);
                }
            }
        }
    }

    private void assertFair(List<MemberSubscription> members) {
        Set<TopicPartition> all = new HashSet<>();
        partitions.forEach((topic, count) -> {
            if (members.stream().anyMatch(member -> member.topics().contains(topic))) {
                IntStream.range(0, count).forEach(index -> all.add(new TopicPartition(topic, index)));
            }
        });
        List<TopicPartition> owned =
                members.stream().flatMap(member -> member.owned().stream()).toList();
        assertThat(owned).containsExactlyInAnyOrderElementsOf(all);
        for (MemberSubscription rich : members) {
            for (MemberSubscription poor : members) {
                boolean couldGive = rich.owned().stream()
                        .anyMatch(partition -> poor.topics().contains(partition.topic()));
                if (couldGive) {
                    assertThat(rich.owned().size() - poor.owned().size()).isLessThan(2);
                }
            }
        }
    }

    @Property(seed = "1")
    void membersAndKafkasClientsUnderstandEachOther(@ForAll Random random) {
        Set<String> topics = topics(random);
        Set<TopicPartition> owned = Set.of(
                new TopicPartition("a", random.nextInt(9)), new TopicPartition("b", 1), new TopicPartition("b", 2));
        Subscription read = ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(
                io.rowlock.client.internal.consumer.classic.ConsumerProtocol.subscription(topics, owned, 7)));
        assertThat(read.topics()).containsExactlyInAnyOrderElementsOf(topics);
        assertThat(ours(read.ownedPartitions())).isEqualTo(owned);
        assertThat(read.generationId()).contains(7);

        MemberSubscription member =
                io.rowlock.client.internal.consumer.classic.ConsumerProtocol.member(new JoinGroupResponseMember()
                        .setMemberId("m")
                        .setMetadata(array(ConsumerProtocol.serializeSubscription(read))));
        assertThat(member).isEqualTo(new MemberSubscription("m", null, topics, owned, 7));

        var assignment = ConsumerProtocol.deserializeAssignment(
                ByteBuffer.wrap(io.rowlock.client.internal.consumer.classic.ConsumerProtocol.assignment(owned)));
        assertThat(ours(assignment.partitions())).isEqualTo(owned);
        assertThat(io.rowlock.client.internal.consumer.classic.ConsumerProtocol.partitions(
                        array(ConsumerProtocol.serializeAssignment(assignment))))
                .isEqualTo(owned);
    }

    private static byte[] array(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
