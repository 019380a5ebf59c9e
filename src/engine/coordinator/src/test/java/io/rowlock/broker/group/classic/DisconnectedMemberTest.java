package io.rowlock.broker.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A member whose connection has closed is removed soon, unless it returns. */
class DisconnectedMemberTest {

    private final ClassicGroupFixture fixture = new ClassicGroupFixture();
    private final TestMember leader = new TestMember(fixture).sessionSeconds(45);
    private final TestMember other = new TestMember(fixture).sessionSeconds(45);

    private void assertRebalancesAfter(int seconds) {
        TestMember.live(fixture, Duration.ofSeconds(seconds - 1), leader);
        assertThat(fixture.group().phase()).isEqualTo(ClassicGroupState.STABLE);
        TestMember.live(fixture, Duration.ofSeconds(1), leader);
        assertThat(fixture.group().phase()).isEqualTo(ClassicGroupState.PREPARING_REBALANCE);
    }

    @Test
    void itIsRemovedShortlyAfterItsHeartbeatWasDue() {
        TestMember.stabilize(fixture, leader, other);
        fixture.disconnect(other);
        fixture.disconnect(other);

        assertRebalancesAfter(6);
    }

    @Test
    void aHeartbeatRestoresItsWholeSession() {
        TestMember.stabilize(fixture, leader, other);
        fixture.disconnect(other);
        fixture.elapseSeconds(5);
        other.heartbeat();

        assertRebalancesAfter(45);
    }

    @Test
    void aMemberWithRareHeartbeatsHasTimeForItsNextOne() {
        TestMember.stabilize(fixture, leader, other);
        fixture.elapseSeconds(15);
        other.heartbeat();
        fixture.disconnect(other);

        assertRebalancesAfter(18);
    }

    @Test
    void aStaticMemberKeepsItsSession() {
        TestMember named = new TestMember(fixture, "named").sessionSeconds(45);
        TestMember.stabilize(fixture, leader, named);
        fixture.disconnect(named);

        assertRebalancesAfter(45);
    }

    @Test
    void theResponseToItsWaitingJoinDoesNotRestoreItsSession() {
        TestMember.stabilize(fixture, leader, other);
        ClassicGroupFixture.Reply<JoinResult> first = leader.join();
        fixture.disconnect(leader);
        fixture.elapseSeconds(10);
        other.take(other.join());
        assertThat(first.get().members()).hasSize(2);

        fixture.elapseSeconds(6);

        assertThat(fixture.group().size()).isEqualTo(1);
    }
}
