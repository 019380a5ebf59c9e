package io.rowlock.broker.partition;

import io.rowlock.broker.partition.storage.JournalCommitter;
import io.rowlock.ports.OwnerExecutor;
import java.util.ArrayList;
import java.util.List;

/**
 * The logs of one owner that wait for the journal. The owner requests one commit for all its queued writes, and one task
 * confirms all its logs after a commit. Confined to the owner.
 */
final class JournalWaiters {

    /** A log with journaled writes. */
    interface Waiter {

        /** Confirms the committed writes, and returns whether others still wait. Does not throw. */
        boolean onCommit();
    }

    private final OwnerExecutor owner;
    private final JournalCommitter committer;
    private final Runnable requestTask = this::requestCommit;
    private final Runnable confirmTask = this::confirmAll;
    private List<Waiter> waiters = new ArrayList<>();
    private List<Waiter> spare = new ArrayList<>();
    private boolean requestQueued;

    /** Read by the journal's thread, so that a commit does not wake an owner that has no part in it. */
    private volatile boolean anyWaiting;

    JournalWaiters(OwnerExecutor owner, JournalCommitter committer) {
        this.owner = owner;
        this.committer = committer;
        committer.subscribe(() -> {
            if (anyWaiting) {
                owner.execute(confirmTask, Runnable::run);
            }
        });
    }

    /** Calls {@code waiter} after each commit, until it returns false. Do not add it again before that. */
    void add(Waiter waiter) {
        owner.assertOwned();
        waiters.add(waiter);
        anyWaiting = true;
    }

    /** Requests a commit after the owner's queued tasks, so that it covers their writes too. */
    void commitSoon() {
        if (!requestQueued) {
            requestQueued = true;
            owner.afterQueued(requestTask);
        }
    }

    private void requestCommit() {
        requestQueued = false;
        committer.request();
    }

    private void confirmAll() {
        owner.assertOwned();
        // A confirmation can cause another write, which adds a waiter.
        List<Waiter> current = waiters;
        waiters = spare;
        for (int i = 0; i < current.size(); i++) {
            if (current.get(i).onCommit()) {
                waiters.add(current.get(i));
            }
        }
        current.clear();
        spare = current;
        anyWaiting = !waiters.isEmpty();
    }
}
