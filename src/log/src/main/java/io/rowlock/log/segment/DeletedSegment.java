package io.rowlock.log.segment;

import java.io.IOException;

/**
 * A segment that was removed from its log and still has files on disk. The files are first renamed and later deleted.
 * Thread-safe. Each step is idempotent.
 */
final class DeletedSegment {

    private enum State {
        ORIGINAL_NAMES,
        RENAMED,
        FINISHED
    }

    private final Segment segment;
    private State state = State.ORIGINAL_NAMES;

    /** Takes over the log's file reference. The segment must be marked as deleted. */
    DeletedSegment(Segment segment) {
        this.segment = segment;
    }

    /**
     * Renames the files, as Kafka does. This frees the names and marks the files as garbage for the next start. Current
     * readers continue.
     */
    synchronized void rename() throws IOException {
        if (state == State.ORIGINAL_NAMES) {
            segment.renameForDeletion();
            state = State.RENAMED;
        }
    }

    /** Deletes the files unless they still have readers. Returns whether the deletion is finished. */
    synchronized boolean delete() throws IOException {
        if (state == State.FINISHED) {
            return true;
        }
        if (segment.file().isShared()) {
            return false;
        }
        rename();
        abandon();
        segment.deleteFiles();
        return true;
    }

    /** Stops all further renames and deletions, because the directory may soon belong to another log. */
    synchronized void abandon() throws IOException {
        if (state != State.FINISHED) {
            state = State.FINISHED;
            segment.file().retire();
        }
    }

    synchronized boolean isFinished() {
        return state == State.FINISHED;
    }
}
