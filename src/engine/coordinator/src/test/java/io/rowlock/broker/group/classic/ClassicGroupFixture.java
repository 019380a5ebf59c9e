package io.rowlock.broker.group.classic;

import io.rowlock.broker.coordinator.store.group.Bytes;
import io.rowlock.broker.coordinator.store.group.GroupSnapshot;
import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.model.MemberClaim;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs one group with a manual clock, and a store that persists at once unless it is down. */
public final class ClassicGroupFixture {

    static final Duration INITIAL_DELAY = Duration.ofSeconds(3);
    static final ClassicGroupSettings SETTINGS =
            new ClassicGroupSettings(INITIAL_DELAY, Duration.ofSeconds(6), Duration.ofMinutes(30), Integer.MAX_VALUE);

    private final ClassicGroupSettings settings;
    private final SimRandom random = new SimRandom(7);
    private final Deque<DeferredResponse> held = new ArrayDeque<>();
    private boolean storeDown;
    private long nowNanos = Duration.ofHours(1).toNanos();
    private GroupSnapshot kept = GroupSnapshot.empty("group");
    private int writes;
    private ClassicGroup group;

    public ClassicGroupFixture() {
        this(SETTINGS);
    }

    ClassicGroupFixture(ClassicGroupSettings settings) {
        this.settings = settings;
        group = new ClassicGroup("group", settings, random);
    }

    /** Captures the result of one request. */
    public static final class Reply<A> implements Consumer<A> {
        private final List<A> got = new ArrayList<>();

        @Override
        public void accept(A answer) {
            if (!got.isEmpty()) {
                throw new AssertionError("Answered twice: " + got + " and " + answer);
            }
            got.add(answer);
        }

        public boolean waits() {
            return got.isEmpty();
        }

        public A get() {
            if (got.isEmpty()) {
                throw new AssertionError("Not answered");
            }
            return got.get(0);
        }
    }

    ClassicGroup group() {
        return group;
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Returns how often the group was persisted. */
    int writes() {
        return writes;
    }

    GroupSnapshot kept() {
        return kept;
    }

    /** Defers all responses from now on. */
    void storeGoes() {
        storeDown = true;
    }

    /** Persists the group and sends the deferred responses. */
    void storeReturns() {
        storeDown = false;
        kept = group.snapshot();
        while (!held.isEmpty()) {
            held.remove().send(nowNanos);
        }
    }

    /** Restarts the coordinator from the persisted state. */
    void restart() {
        held.clear();
        storeDown = false;
        group = ClassicGroup.restore(kept, settings, random, nowNanos);
    }

    /** Advances the clock, and handles each timeout at its deadline. */
    void elapse(Duration duration) {
        long end = nowNanos + duration.toNanos();
        while (group.nextDueNanos() <= end) {
            nowNanos = Math.max(nowNanos, group.nextDueNanos());
            apply(group.onTimer(nowNanos));
        }
        nowNanos = end;
    }

    void elapseSeconds(long seconds) {
        elapse(Duration.ofSeconds(seconds));
    }

    Reply<JoinResult> join(JoinCommand command) {
        Reply<JoinResult> reply = new Reply<>();
        apply(group.join(command, nowNanos, reply));
        return reply;
    }

    Reply<SyncResult> sync(MemberClaim claim, Map<String, Bytes> assignments) {
        return sync(new SyncCommand(claim, null, null, assignments));
    }

    Reply<SyncResult> sync(SyncCommand command) {
        Reply<SyncResult> reply = new Reply<>();
        apply(group.sync(command, nowNanos, reply));
        return reply;
    }

    ErrorCode heartbeat(MemberClaim claim) {
        Reply<ErrorCode> reply = new Reply<>();
        group.heartbeat(claim, nowNanos, reply).responses().forEach(answer -> answer.send(nowNanos));
        return reply.get();
    }

    LeaveResult leave(String memberId, @Nullable String instanceId) {
        return leave(new LeavingMember(memberId, instanceId, "test")).get();
    }

    Reply<LeaveResult> leave(LeavingMember... members) {
        Reply<LeaveResult> reply = new Reply<>();
        apply(group.leave(List.of(members), nowNanos, reply));
        return reply;
    }

    void disconnect(TestMember member) {
        apply(group.onDisconnected(member.id(), nowNanos));
    }

    void abandon(ErrorCode error) {
        apply(group.unload(error));
    }

    private void apply(Effects effects) {
        if (effects.write()) {
            writes++;
        }
        if (storeDown) {
            held.addAll(effects.responses());
            return;
        }
        if (effects.write()) {
            kept = group.snapshot();
        }
        effects.responses().forEach(answer -> answer.send(nowNanos));
    }
}
