package io.rowlock.log.segment;

import java.io.IOException;

/**
 * A segment that left its log, on its way off the disk: first its files are renamed, later they are deleted. Thread-safe, and
 * each step may be asked for more than once.
 */
final class DeletedSegment {

    private enum State {
        ORIGINAL_NAMES,
        RENAMED,
        FINISHED
    }

    private final Segment segment;
    private State state = State.ORIGINAL_NAMES;

    /** Takes over the log's reference on the file of a segment that was told that it departed. */
    DeletedSegment(Segment segment) {
        this.segment = segment;
    }

    /** Renames the files, as Kafka does: the names are free, the next start knows that they are rubbish, readers go on. */
    synchronized void rename() throws IOException {
        if (state == State.ORIGINAL_NAMES) {
            segment.renameForDeletion();
            state = State.RENAMED;
        }
    }

    /** Deletes the files unless somebody still reads them; returns whether nothing is left to do. */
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

    /** Nothing is done by name any more: the directory may belong to another log by then. */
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
