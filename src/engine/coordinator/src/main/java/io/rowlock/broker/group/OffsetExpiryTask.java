package io.rowlock.broker.group;

import io.rowlock.broker.coordinator.queue.OperationQueue;
import io.rowlock.broker.coordinator.slot.ShardSlots;
import io.rowlock.broker.group.offsets.OffsetExpiryOperation;
import io.rowlock.ports.OwnerExecutor;
import io.rowlock.ports.Scheduler;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Periodically deletes a shard's expired offsets, one slot at a time so that other operations wait only briefly.
 * Confined to the owner.
 */
final class OffsetExpiryTask {

    private final OwnerExecutor owner;
    private final Scheduler scheduler;
    private final CoordinatorSettings settings;
    private final ShardSlots slots;
    private final GroupTable groups;
    private final OperationQueue queue;
    private final ArrayDeque<Integer> remainingSlots = new ArrayDeque<>();
    private boolean running;
    private Scheduler.@Nullable Timer timer;
    private boolean stopped;

    OffsetExpiryTask(
            OwnerExecutor owner,
            Scheduler scheduler,
            CoordinatorSettings settings,
            ShardSlots slots,
            GroupTable groups,
            OperationQueue queue) {
        this.owner = owner;
        this.scheduler = scheduler;
        this.settings = settings;
        this.slots = slots;
        this.groups = groups;
        this.queue = queue;
    }

    void start() {
        timer = scheduler.schedule(settings.retentionCheckInterval(), () -> owner.execute(this::run));
    }

    void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
        remainingSlots.clear();
    }

    private void run() {
        if (stopped) {
            return;
        }
        if (!running) {
            remainingSlots.addAll(slots.served());
            expireNextSlot();
        }
        start();
    }

    private void expireNextSlot() {
        Integer slot = remainingSlots.poll();
        running = slot != null;
        if (slot != null) {
            long before = queue.accepted();
            queue.add(new OffsetExpiryOperation(
                    slot, settings.offsetsRetention().get(), gone -> {
                        gone.forEach(groupId -> groups.markDeleted(groupId, before));
                        expireNextSlot();
                    }));
        }
    }
}
