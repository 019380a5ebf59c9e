package io.rowlock.systemtest.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.load.GroupCrowd;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.tier.LongTier;
import io.rowlock.testkit.wait.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests many groups at once. {@code src/harness/bench} measures the cost of 1,000 groups. */
@ExtendWith(SharedBroker.class)
@LongTier
class GroupCrowdTest {
    private static final int GROUPS = 100;
    private static final int MEMBERS = 3;

    @Test
    void aHundredGroupsFormAndStay(ServerProcess server) {
        String topic = Clients.topic(server, "crowd", MEMBERS, Map.of());
        List<String> names =
                IntStream.range(0, GROUPS).mapToObj(i -> topic + "-" + i).toList();
        try (Admin admin = Clients.admin(server)) {
            // Makes Apache Kafka ready to coordinate.
            Clients.done(admin.listConsumerGroupOffsets(topic).all());
            try (GroupCrowd crowd =
                    GroupCrowd.join(server.clientPort(), topic, topic + "-", GROUPS, MEMBERS, Duration.ofMillis(500))) {
                crowd.awaitStable(Clients.PATIENCE);
                Map<String, ConsumerGroupDescription> groups =
                        Clients.get(admin.describeConsumerGroups(names).all());
                assertThat(groups).hasSize(GROUPS).allSatisfy((name, group) -> isShared(topic, group));

                long soFar = crowd.heartbeats();
                Wait.until("the members send 4 more heartbeats each", () -> {
                    crowd.check();
                    crowd.awaitStable(Clients.PATIENCE);
                    return crowd.heartbeats() >= soFar + 4L * GROUPS * MEMBERS;
                });
                assertThat(crowd.stableMembers()).isEqualTo(GROUPS * MEMBERS);
            }
            awaitEmpty(admin, names);
        }
    }

    private static void isShared(String topic, ConsumerGroupDescription group) {
        assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
        assertThat(group.members()).hasSize(MEMBERS);
        Set<TopicPartition> assigned = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .collect(Collectors.toSet());
        assertThat(assigned)
                .isEqualTo(IntStream.range(0, MEMBERS)
                        .mapToObj(p -> new TopicPartition(topic, p))
                        .collect(Collectors.toSet()));
    }

    /** A member whose last request was lost with its connection is removed when its 45 s session expires. */
    private static void awaitEmpty(Admin admin, List<String> names) {
        Wait.await("all groups are empty")
                .atMost(Clients.PATIENCE.multipliedBy(3))
                .pollInterval(Duration.ofMillis(100))
                .until(
                        () -> Clients.get(admin.describeConsumerGroups(names).all()).values().stream()
                                .map(ConsumerGroupDescription::groupState)
                                .collect(Collectors.toSet()),
                        Set.of(GroupState.EMPTY)::equals);
    }
}
