package io.rowlock.node.boot;

import org.jspecify.annotations.Nullable;

/** One startup step and its undo action for shutdown. Both block until they are done. */
public interface Step {

    /** The step's name in the log. */
    String name();

    /** Why {@link #start} is waiting, or null. Any thread. */
    default @Nullable String waitReason() {
        return null;
    }

    /**
     * Runs the step. Throws {@link StartupException} for a problem that the operator can fix. A failed step leaves
     * nothing to undo.
     */
    void start() throws Exception;

    /**
     * Called on another thread if the node stops during {@link #start}. A step that is waiting may then return
     * immediately, as if it had completed.
     */
    default void giveUp() {}

    /** Undoes {@link #start}; called once, and only if that succeeded. */
    void stop() throws Exception;
}
