package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.TimelinePosition;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Compares the store with the position that a node has seen, to detect a restore. A store reads the values in one
 * snapshot.
 *
 * @param current the store's position
 * @param changeIdAtSeenVersion the store's change id for the seen version number; null if it has none
 * @param timelineKnown whether the seen timeline is the current one, or one that the store has recorded as ended
 * @param lacksMark whether the store lacks a {@link io.rowlock.broker.cluster.store.WriteSequence} of its current timeline
 */
public record RollbackCheck(
        TimelinePosition current, @Nullable UUID changeIdAtSeenVersion, boolean timelineKnown, boolean lacksMark) {

    /**
     * How far versions and broker epochs jump at a new timeline, so that values of the lost timeline are not reused.
     */
    public static final int MARGIN = 1_000_000;

    /** Like {@link #MARGIN}, for producer ids, which nodes allocate in blocks of 1,000. */
    public static final long PRODUCER_IDS_MARGIN = 1L << 40;

    /** Like {@link #MARGIN}, for leader epochs, which have only 31 bits. */
    public static final int EPOCHS_MARGIN = 1_000;

    /**
     * Whether the store contains {@code seen} or has already ended its timeline. False means a restore that is not yet
     * handled.
     */
    public boolean continues(TimelinePosition seen) {
        if (!seen.timeline().equals(current.timeline())) {
            return timelineKnown;
        }
        return !lacksMark
                && seen.version() <= current.version()
                && (changeIdAtSeenVersion == null || changeIdAtSeenVersion.equals(seen.changeId()));
    }

    /** Whether the store contains {@code seen} in its current timeline. */
    public boolean isSameTimeline(TimelinePosition seen) {
        return seen.timeline().equals(current.timeline()) && continues(seen);
    }

    /**
     * Whether a node's image overrides the store's rows for the same topics. The image wins a tie, because some of the
     * store's versions date from after the restore, such as a registration.
     */
    public boolean isBehind(MetadataImage image) {
        return image.version() >= current.version();
    }

    /**
     * The version up to which replica assignments are known once the image is written back, or 0. A node that has seen
     * a later version, of any timeline, may know of other replicas.
     */
    public long assignmentsKnownUntil(MetadataImage image) {
        // An earlier restore empties the ISRs, and may lose a reassignment that recovery has not found yet. If a second
        // restore
        // follows, an image with an empty ISR therefore does not prove where the replicas are.
        return isBehind(image) && !image.hasEmptyIsr() ? image.version() : 0;
    }

    /** How many timelines began in the lost changes, judging by the jumps of the version. */
    public long lostTimelines(TimelinePosition seen) {
        return Math.max(0, seen.version() - current.version() + MARGIN / 2) / MARGIN;
    }

    /** The new timeline starts with the version after this one. */
    public long newTimelineBaseVersion(TimelinePosition seen) {
        return Math.max(seen.version(), current.version()) + MARGIN;
    }

    /**
     * How far leader epochs jump past those in the store and the image. Each version that neither contains may have
     * raised an epoch by 1.
     *
     * @param image the image of the node that detected the restore
     */
    public int epochsToSkip(TimelinePosition seen, MetadataImage image) {
        long unknown = seen.version() - Math.max(current.version(), image.version());
        return epochsFor(unknown);
    }

    /**
     * The lowest leader epoch of the new timeline. A lost timeline that the image lacks may have started from an older store than this
     * one, and so have skipped an epoch for every version. Clients that saw its epochs would ignore lower ones.
     */
    public int lowestEpoch(TimelinePosition seen, MetadataImage image) {
        boolean unknownTimeline =
                !seen.timeline().equals(current.timeline()) && seen.version() - image.version() > MARGIN / 2;
        return unknownTimeline ? epochsFor(seen.version()) : 0;
    }

    private static int epochsFor(long versions) {
        return (int) Math.min(Integer.MAX_VALUE / 4, Math.max(0, versions)) + EPOCHS_MARGIN;
    }
}
