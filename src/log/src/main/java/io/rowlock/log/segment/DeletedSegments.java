package io.rowlock.log.segment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The segments that left a log and are still on disk. Belongs to the partition's owner. */
public final class DeletedSegments {

    private final List<DeletedSegment> all = new ArrayList<>();
    private final List<DeletedSegment> unscheduled = new ArrayList<>();

    private long count;

    public void add(Segment segment) {
        segment.markDeleted(count++);
        all.removeIf(DeletedSegment::isFinished);
        DeletedSegment departed = new DeletedSegment(segment);
        all.add(departed);
        unscheduled.add(departed);
    }

    public @Nullable SegmentDeletion takeDeletion() {
        if (unscheduled.isEmpty()) {
            return null;
        }
        SegmentDeletion deletion = new SegmentDeletion(List.copyOf(unscheduled));
        unscheduled.clear();
        return deletion;
    }

    /** Frees their names, which new segments may need; returns whether there are any. */
    public boolean renameAll() throws IOException {
        for (DeletedSegment departed : all) {
            departed.rename();
        }
        return !all.isEmpty();
    }

    /** Leaves what is left of them to the next start, whoever was told to delete it. */
    public void abandonAll() throws IOException {
        for (DeletedSegment departed : all) {
            departed.abandon();
        }
    }
}
