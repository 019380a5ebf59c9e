package io.rowlock.ports;

import java.util.concurrent.Executor;

/**
 * A serial executor that owns a set of mutable objects. Other threads change those objects by submitting tasks.
 *
 * <p>Tasks run one at a time in submission order, and each sees the writes of the previous ones. The thread that is
 * running a task is called the owner thread.
 */
public interface OwnerExecutor extends Executor {

    /**
     * Like {@link #execute(Runnable)}, for a non-blocking task. An idle owner may run it, and other non-blocking tasks,
     * on {@code host} to avoid a thread switch.
     *
     * @param host the caller's event loop, or {@code Runnable::run} for the calling thread
     */
    default void execute(Runnable task, Executor host) {
        execute(task);
    }

    /** Whether the caller runs on this owner. */
    boolean isOwner();

    /** Checks the confinement of the caller's state. It costs nothing unless assertions are enabled, as in tests and simulations. */
    default void assertOwned() {
        assert isOwner()
                : "confined state is accessed outside its owner, by "
                        + Thread.currentThread().getName();
    }

    /**
     * Runs {@code task} once after everything that is queued now, and before the owner parks: the place to write or sync
     * once for a whole batch of queued tasks. Must be called on the owner.
     */
    void afterQueued(Runnable task);
}
