package io.rowlock.broker.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.store.PollHints;
import io.rowlock.broker.group.classic.ClassicGroupFixture.Reply;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests coordinators in a cluster with more nodes than slots, and their polls while nothing changes. */
class CoordinatorLargeClusterTest {

    private final List<CoordinatorFixture> nodes = CoordinatorFixture.cluster(70, new SimRandom(5));
    private final CoordinatorFixture first = nodes.get(0);

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            nodes.stream().filter(CoordinatorFixture::hasBegun).forEach(node -> {
                node.renewLease();
                node.hear();
            });
            first.elapse(Duration.ofSeconds(1));
        }
    }

    @Test
    void everyNodeCoordinatesAfterTheSplitAndNoGroupRebalances() {
        nodes.forEach(node -> node.shards(3));
        first.start();
        Map<String, MemberClaim> members = new LinkedHashMap<>();
        for (int i = 0; i < 40; i++) {
            String group = "group-" + i * 37;
            MemberClaim member = first.member(group);
            members.put(group, member);
            first.commit(group, member, 7);
        }
        assertThat(first.holders()).hasSize(64);

        nodes.subList(1, nodes.size()).forEach(CoordinatorFixture::begin);
        pass(4);

        assertThat(first.holders()).hasSize(256);
        assertThat(Set.copyOf(first.holders())).hasSize(nodes.size());
        members.forEach((group, member) -> {
            CoordinatorFixture holder = nodes.get(first.coordinator().coordinatorNodeId(group) - 1);
            assertThat(holder.offset(group)).isEqualTo(7);
            Reply<ErrorCode> heartbeat = holder.heartbeat(group, member);
            Reply<ErrorCode> commit = holder.commit(group, member, 8);
            Reply<ErrorCode> elsewhere = nodes.get(holder.nodeId % nodes.size()).commit(group, member, 9);
            first.run();
            assertThat(List.of(heartbeat.get(), commit.get())).containsOnly(ErrorCode.NONE);
            assertThat(elsewhere.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
            assertThat(holder.offset(group)).isEqualTo(8);
        });
    }

    @Test
    void aNodeReadsTheSlotsOnlyAfterANotification() {
        first.hints.setNotificationsActive(true);
        first.hints.onRenewal(new PollHints.Renewal(1, false, PollHints.NONE));
        first.start();
        nodes.get(1).begin();
        pass(2);
        first.hints.onSlotNotification();
        pass(1);
        first.store.control = FaultyGroupStore.Line.HELD;
        first.store.asked.clear();

        pass(10);
        assertThat(first.store.asked).isEmpty();

        first.hints.onSlotNotification();
        pass(1);
        assertThat(first.store.asked).containsExactly("look");
    }
}
