package io.rowlock.broker.group;

import io.rowlock.broker.group.classic.ClassicGroup;
import io.rowlock.broker.group.classic.ClassicGroupSettings;
import io.rowlock.broker.group.effects.DeferredResponse;
import io.rowlock.broker.group.effects.Effects;
import io.rowlock.broker.group.effects.Guarded;
import io.rowlock.broker.group.queue.OperationQueue;
import io.rowlock.broker.group.store.GroupSlots;
import io.rowlock.broker.group.store.GroupSnapshot;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The groups of a shard, each with a timer for what is due and with its writes in the queue. Confined to the owner. */
final class GroupTable implements GroupWriteOperation.Listener {

    private static final System.Logger LOG = System.getLogger(GroupCoordinator.class.getName());

    /** After a rule was broken when something was due. */
    private static final Duration TIMER_RETRY_DELAY = Duration.ofSeconds(1);

    /** How many groups may be there of which nothing is kept: each costs a client no more than a request. */
    static final int UNPERSISTED_MAX = 10_000;

    /** Between two looks at all of these. */
    private static final Duration PRUNE_INTERVAL = Duration.ofSeconds(1);

    private final OwnerExecutor owner;
    private final GroupShard.Ports ports;
    private final ClassicGroupSettings settings;
    private final OperationQueue queue;
    private final Map<String, GroupEntry> groups = new HashMap<>();
    /** Those that were made for a client, but for some that are kept by now. */
    private final Set<GroupEntry> unpersisted = new HashSet<>();

    private final LongAdder rebalances = new LongAdder();
    private long lastPruneNanos;
    private final DeferredResponseQuota responses = new DeferredResponseQuota();
    private Consumer<String> reload = groupId -> {};

    GroupTable(OwnerExecutor owner, GroupShard.Ports ports, ClassicGroupSettings settings, OperationQueue queue) {
        this.owner = owner;
        this.ports = ports;
        this.settings = settings;
        this.queue = queue;
        this.lastPruneNanos = now() - PRUNE_INTERVAL.toNanos();
    }

    @Nullable
    GroupEntry find(String groupId) {
        return groups.get(groupId);
    }

    private GroupEntry findOrCreate(String groupId) {
        return groups.computeIfAbsent(
                groupId, id -> new GroupEntry(new ClassicGroup(id, settings, ports.random()), null));
    }

    /** For a client, which may never come back; see {@link #hasRoomFor}. */
    GroupEntry findOrCreateForClient(String groupId) {
        GroupEntry entry = findOrCreate(groupId);
        if (!entry.isPersisted()) {
            unpersisted.add(entry);
        }
        return entry;
    }

    /** Whether the group is there, or another one may be made of which nothing is kept yet. */
    boolean hasRoomFor(String groupId) {
        return unpersisted.size() < UNPERSISTED_MAX || groups.containsKey(groupId) || pruneUnpersisted();
    }

    private boolean pruneUnpersisted() {
        long now = now();
        if (now - lastPruneNanos >= PRUNE_INTERVAL.toNanos()) {
            lastPruneNanos = now;
            unpersisted.removeIf(GroupEntry::isPersisted);
        }
        return unpersisted.size() < UNPERSISTED_MAX;
    }

    void restore(GroupSnapshot snapshot) {
        long now = now();
        GroupEntry entry = new GroupEntry(ClassicGroup.restore(snapshot, settings, ports.random(), now), snapshot);
        groups.put(snapshot.groupId(), entry);
        updateTimerOrDrop(entry, now);
    }

    /** The store has the group, or makes it one without members now. */
    void markPersisted(String groupId) {
        findOrCreate(groupId).markPersisted();
    }

    /** Has groups loaded anew that are given up here; to be set before anything is met. */
    void setReloader(Consumer<String> task) {
        reload = task;
    }

    /** How many generations have begun. Any thread. */
    long rebalances() {
        return rebalances.sum();
    }

    /** The groups that may be told of. */
    List<GroupOverview> list() {
        List<GroupOverview> listed = new ArrayList<>(groups.size());
        for (GroupEntry entry : groups.values()) {
            GroupOverview listing = entry.listing();
            if (listing != null) {
                listed.add(listing);
            }
        }
        return listed;
    }

    /** Has a group meet an event; answers when all that the group has decided until then is kept. */
    void handle(GroupEntry entry, GroupEvent event) {
        long now = now();
        Effects effects = event.on(entry.group(), now);
        applyEffects(entry, effects, now);
        updateTimerOrDrop(entry, now);
    }

    /** As {@link #handle}, for an event that brings nothing forward: answers at once unless it changes the group. */
    void handleImmediately(GroupEntry entry, GroupEvent event) {
        long now = now();
        Effects effects = event.on(entry.group(), now);
        if (effects.write()) {
            applyEffects(entry, effects, now);
            updateTimerOrDrop(entry, now);
        } else {
            Guarded.send(effects.responses(), now);
        }
    }

    private void applyEffects(GroupEntry entry, Effects effects, long now) {
        if (entry.pollNewGeneration()) {
            rebalances.increment();
        }
        GroupWriteOperation write = entry.pendingWrite();
        if (effects.write() && (write == null || write.isSent())) {
            write = new GroupWriteOperation(entry, GroupSlots.of(entry.groupId()), this);
            entry.pendingWrite(write);
            await(write, effects.responses());
            queue.add(write);
            entry.touch(queue.accepted());
        } else if (effects.write() && write != null) {
            await(write, effects.responses());
        } else {
            respond(write, effects.responses(), now);
        }
    }

    /** Of an event that leaves the group as it is: whoever was turned down need not wait until it is kept. */
    private void respond(@Nullable GroupWriteOperation write, List<DeferredResponse> answers, long now) {
        List<DeferredResponse> atOnce = new ArrayList<>();
        List<DeferredResponse> later = new ArrayList<>();
        for (DeferredResponse answer : answers) {
            (write == null || answer.isRejection() ? atOnce : later).add(answer);
        }
        if (write != null) {
            await(write, later);
        }
        Guarded.send(atOnce, now);
    }

    private void await(GroupWriteOperation write, List<DeferredResponse> more) {
        responses.change(write.groupId(), write.await(more));
    }

    /** Whether a group may meet what is answered only when it is kept. */
    boolean canDeferResponse(String groupId) {
        GroupEntry entry = groups.get(groupId);
        return responses.hasRoomFor(groupId, entry == null ? 0 : entry.group().size());
    }

    @Override
    public void onResponsesReleased(String groupId, int number) {
        responses.change(groupId, -number);
    }

    /** A group that has decided what is not kept: nobody may hear of it. Whoever waits in it has to ask again. */
    @Override
    public void onWriteFailed(GroupEntry entry) {
        if (groups.get(entry.groupId()) != entry) {
            return;
        }
        drop(entry);
        GroupWriteOperation next = entry.pendingWrite();
        if (next != null) {
            queue.fail(next, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        Guarded.send(entry.group().unload(ErrorCode.COORDINATOR_NOT_AVAILABLE).responses(), now());
        reload.accept(entry.groupId());
    }

    /** After an event: forgets a group that is nothing, and sees to it that one is called when something is due. */
    void updateTimerOrDrop(GroupEntry entry, long now) {
        if (entry.isUnused()) {
            drop(entry);
            return;
        }
        long due = entry.group().nextDueNanos();
        if (due == Long.MAX_VALUE || entry.hasTimerBy(due)) {
            return;
        }
        scheduleTimer(entry, Duration.ofNanos(Math.max(0, due - now)), due);
    }

    /** Timeouts move while the timer waits: then it only waits on. */
    private void onTimer(GroupEntry entry) {
        entry.onTimerFired();
        if (groups.get(entry.groupId()) != entry) {
            return;
        }
        try {
            long now = now();
            if (entry.group().nextDueNanos() <= now) {
                applyEffects(entry, entry.group().onTimer(now), now);
            }
            updateTimerOrDrop(entry, now);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "A rule of group " + entry.groupId() + " was broken", e);
            scheduleTimer(entry, TIMER_RETRY_DELAY, entry.group().nextDueNanos());
        }
    }

    private void scheduleTimer(GroupEntry entry, Duration wait, long due) {
        entry.setTimer(ports.scheduler().schedule(wait, () -> owner.execute(() -> onTimer(entry), Runnable::run)), due);
    }

    void drop(GroupEntry entry) {
        entry.cancelTimer();
        groups.remove(entry.groupId(), entry);
        unpersisted.remove(entry);
    }

    /**
     * Forgets a group that the store has forgotten, unless something was accepted for it since.
     *
     * @param before the count of accepted operations when the store was asked
     */
    void markDeleted(String groupId, long before) {
        GroupEntry entry = groups.get(groupId);
        if (entry != null && entry.pendingWrite() == null && !entry.isTouchedSince(before)) {
            entry.markUnpersisted();
            updateTimerOrDrop(entry, now());
        }
    }

    /** Ends the groups of {@code slots} here; whoever waits in them is told {@code error}. */
    void unload(Set<Integer> slots, ErrorCode error) {
        long now = now();
        for (GroupEntry entry : List.copyOf(groups.values())) {
            if (slots.contains(GroupSlots.of(entry.groupId()))) {
                drop(entry);
                Guarded.send(entry.group().unload(error).responses(), now);
            }
        }
    }

    long now() {
        return ports.clock().monotonicNanos();
    }
}
