package io.rowlock.broker.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.coordinator.store.group.ClassicGroupState;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.coordinator.store.group.MemberSnapshot;
import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.GroupEvent;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Coordinates one group, which it persists to a slow store before it responds. Its process may crash at any time. */
final class SimulatedCoordinator {

    private static final ClassicGroupSettings SETTINGS = new ClassicGroupSettings(
            Duration.ofSeconds(3), Duration.ofSeconds(6), Duration.ofMinutes(30), Integer.MAX_VALUE);

    /** A write with its waiting responses. It takes its snapshot when the store starts on it. */
    private static final class Write {
        private final List<DeferredResponse> answers = new ArrayList<>();
        private @Nullable GroupSnapshot sent;
        private long doneNanos;
    }

    private final SimRandom random;
    private final Deque<Write> writes = new ArrayDeque<>();
    private GroupSnapshot kept = GroupSnapshot.empty("group");
    private ClassicGroup group;
    private long storeDownUntilNanos = Long.MIN_VALUE;
    private int restarts;

    SimulatedCoordinator(SimRandom random) {
        this.random = random;
        this.group = new ClassicGroup("group", SETTINGS, random);
    }

    ClassicGroup group() {
        return group;
    }

    GroupSnapshot kept() {
        return kept;
    }

    /** Grows with each restart. Requests from before a restart get no response. */
    int restarts() {
        return restarts;
    }

    void storeGoes(long untilNanos) {
        storeDownUntilNanos = untilNanos;
    }

    void meet(GroupEvent<ClassicGroup> event, long now) {
        Effects effects = event.on(group, now);
        Write newest = writes.peekLast();
        if (effects.write() && (newest == null || newest.sent != null)) {
            newest = new Write();
            writes.add(newest);
        }
        for (DeferredResponse answer : effects.responses()) {
            if (newest != null && (effects.write() || answer.awaitsPendingWrite())) {
                newest.answers.add(answer);
            } else {
                answer.send(now);
            }
        }
        check();
    }

    /** Applies an event whose responses reveal no unpersisted state. */
    void meetNow(GroupEvent<ClassicGroup> event, long now) {
        Effects effects = event.on(group, now);
        assertThat(effects.write()).isFalse();
        effects.responses().forEach(answer -> answer.send(now));
        check();
    }

    void work(long now) {
        store(now);
        if (group.nextDueNanos() <= now) {
            meet(ClassicGroup::onTimer, now);
            assertThat(group.nextDueNanos()).as("what is due is done").isGreaterThan(now);
        }
    }

    private void store(long now) {
        Write first = writes.peekFirst();
        if (first == null || now < storeDownUntilNanos) {
            return;
        }
        if (first.sent == null) {
            first.sent = group.snapshot();
            first.doneNanos = now + Duration.ofMillis(random.nextInt(700)).toNanos();
        } else if (first.doneNanos <= now) {
            writes.remove();
            kept = first.sent;
            first.answers.forEach(answer -> answer.send(now));
            check();
        }
    }

    /** A write in flight may or may not have been persisted. */
    void restart(long now) {
        Write first = writes.peekFirst();
        if (first != null && first.sent != null && random.chance(500)) {
            kept = first.sent;
        }
        writes.clear();
        restarts++;
        group = ClassicGroup.restore(kept, SETTINGS, random, now);
        check();
    }

    boolean isAtRest() {
        return writes.isEmpty();
    }

    private void check() {
        assertThat(group.nextDueNanos()).as("nothing due sleeps").isLessThanOrEqualTo(group.firstDueNanos());
        GroupSnapshot now = group.snapshot();
        if (now.members().isEmpty()) {
            assertThat(now.leader()).isNull();
        } else {
            assertThat(now.members()).extracting(MemberSnapshot::memberId).contains(now.leader());
            assertThat(now.phase()).isNotEqualTo(ClassicGroupState.EMPTY);
        }
    }
}
