package io.rowlock.broker.coordinator.slot;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.store.slot.CoordinatorSlots;
import io.rowlock.broker.coordinator.store.slot.SlotGrant;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A fixed subset of the slots, with its queue of store operations. It loads and unloads their state as the node gains
 * and loses them. Confined to its owner, except for the methods of {@link SlotManager.Shard} and those marked
 * thread-safe.
 *
 * @param <S> the persisted state of one key, such as a group
 */
public abstract class CoordinatorShard<S> implements OperationQueue.Shard, SlotManager.Shard {

    protected final OwnerExecutor owner;
    protected final ShardSlots slots;
    private final SlotManager manager;
    private int loads;
    private @Nullable Runnable onLoaded;

    /** Creates shard {@code index} of {@code count}. */
    protected CoordinatorShard(OwnerExecutor owner, SlotManager manager, int index, int count) {
        this.owner = owner;
        this.manager = manager;
        this.slots = new ShardSlots(index, count);
    }

    protected abstract OperationQueue queue();

    /** Reads the state of these slots from the store. */
    protected abstract CompletionStage<List<S>> read(Set<Integer> toLoad);

    protected abstract String keyOf(S state);

    protected abstract void restore(S state);

    /** Drops the state of these slots, and fails their waiting requests with NOT_COORDINATOR. */
    protected abstract void unload(Set<Integer> lost);

    /** Thread-safe. */
    public final OwnerExecutor owner() {
        return owner;
    }

    /** Thread-safe. */
    public final SlotState state(int slot) {
        return slots.state(slot);
    }

    @Override
    public final void pause(Runnable then) {
        owner.execute(() -> queue().pause(then));
    }

    @Override
    public final void onSlotsGranted(Map<Integer, SlotGrant> held) {
        owner.execute(() -> {
            int count = CoordinatorSlots.countOf(held.keySet());
            if (!held.isEmpty() && count != slots.count()) {
                slots.markLost(slots.all());
                unloadSlots(slots.all());
                slots.resize(count);
            }
            unloadSlots(slots.applyGrants(held));
            queue().resume();
            loads++;
            Set<Integer> toLoad = slots.toLoad();
            if (!toLoad.isEmpty()) {
                load(toLoad, loads);
            }
        });
    }

    @Override
    public final void revokeSlots(Set<Integer> lost) {
        owner.execute(() -> {
            Set<Integer> mine = new HashSet<>(lost);
            mine.retainAll(slots.all());
            slots.markLost(mine);
            unloadSlots(mine);
        });
    }

    /** Runs {@code then} once all slots that the node holds are loaded. Thread-safe. */
    public final void whenLoaded(Runnable then) {
        owner.execute(() -> {
            onLoaded = then;
            maybeNotifyLoaded();
        });
    }

    private void maybeNotifyLoaded() {
        Runnable then = onLoaded;
        if (then != null && slots.toLoad().isEmpty()) {
            onLoaded = null;
            then.run();
        }
    }

    private void load(Set<Integer> toLoad, int load) {
        Stages.call(() -> read(toLoad))
                .whenComplete((loaded, failure) -> owner.execute(() -> {
                    if (load != loads) {
                        return;
                    }
                    if (failure != null) {
                        manager.onStoreFailure(failure);
                    } else {
                        onRead(toLoad, loaded);
                    }
                }));
    }

    private void onRead(Set<Integer> requested, List<S> loaded) {
        Set<Integer> stillHeld = slots.toLoad();
        stillHeld.retainAll(requested);
        for (S state : loaded) {
            if (stillHeld.contains(slotOf(keyOf(state)))) {
                restore(state);
            }
        }
        slots.markLoaded(stillHeld);
        maybeNotifyLoaded();
    }

    /** Thread-safe. */
    @Override
    public final int slotOf(String key) {
        return slots.of(key);
    }

    @Override
    public final @Nullable Long epoch(int slot) {
        return slots.epoch(slot);
    }

    @Override
    public final void onSlotsLost(Set<Integer> lost) {
        owner.assertOwned();
        slots.markLost(lost);
        unloadSlots(lost);
        manager.onSlotsLost(lost);
    }

    private void unloadSlots(Set<Integer> lost) {
        if (!lost.isEmpty()) {
            unload(lost);
            queue().failSlots(lost, ErrorCode.NOT_COORDINATOR);
        }
    }

    @Override
    public final void onStoreFailure(Throwable failure) {
        manager.onStoreFailure(failure);
    }

    /** Any thread. */
    public final void report(AlertSink alerts) {
        queue().report(alerts);
        manager.report(alerts);
    }
}
