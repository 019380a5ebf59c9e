package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.TimelinePosition;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How a store stands to the version that a node has seen. The same for every store, which looks it up while nobody changes it.
 *
 * @param current what the store shows now
 * @param changeIdAtSeenVersion the change that made the version of that number here; null if the store does not know it (any more)
 * @param timelineKnown whether the seen version's history is the present one, or one of which the store knows that it ended
 */
public record RollbackCheck(
        TimelinePosition current, @Nullable UUID changeIdAtSeenVersion, boolean timelineKnown) {

    /**
     * How far all numbers jump when a new history begins, beyond what is known to have been reached: what the lost one gave out
     * and nobody remembers is not given out again.
     */
    public static final int MARGIN = 1_000_000;

    /** As {@link #MARGIN}, of producer ids, which nodes take a thousand at a time. */
    public static final long PRODUCER_IDS_MARGIN = 1L << 40;

    /** As {@link #MARGIN}, of the epochs of partitions, which have 31 bits. */
    public static final int EPOCHS_MARGIN = 1_000;

    /** Whether the store has all that was seen, or knows already that it has not; if not, it was put back to an older state. */
    public boolean continues(TimelinePosition seen) {
        if (!seen.timeline().equals(current.timeline())) {
            return timelineKnown;
        }
        return seen.version() <= current.version()
                && (changeIdAtSeenVersion == null || changeIdAtSeenVersion.equals(seen.changeId()));
    }

    /** Whether the store {@linkplain #continues goes on} from there, and nobody has found meanwhile that it was put back. */
    public boolean isSameTimeline(TimelinePosition seen) {
        return seen.timeline().equals(current.timeline()) && continues(seen);
    }

    /**
     * Whether a node's image counts for more than what the store has of the same topics. Where both have as many changes it does: of those
     * in the store some are from after it was put back, such as a node's that registered.
     */
    public boolean isBehind(MetadataImage image) {
        return image.version() >= current.version();
    }

    /**
     * Up to which version it is known where replicas are, once the store has what the image has. Whoever has seen a later one, of
     * whatever history, may know of others; 0 if everybody may.
     */
    public long assignmentsKnownUntil(MetadataImage image) {
        // A partition of which nobody is in sync may itself wait until it is known who has most of it.
        return isBehind(image) && !image.hasEmptyIsr() ? image.version() : 0;
    }

    /** The first version of the new history is the one after this. */
    public long newTimelineBaseVersion(TimelinePosition seen) {
        return Math.max(seen.version(), current.version()) + MARGIN;
    }

    /**
     * How far the epochs of partitions jump beyond what the store and the image have.
     *
     * @param image of the node that has seen more; where it knows the latest versions, it knows the epochs, too, and else each change of one
     *     was a version
     */
    public int epochsToSkip(TimelinePosition seen, MetadataImage image) {
        long unknown = seen.version() - Math.max(current.version(), image.version());
        return (int) Math.min(Integer.MAX_VALUE / 4, Math.max(0, unknown)) + EPOCHS_MARGIN;
    }
}
