package io.rowlock.broker.backup.upload;

import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.PartitionIndex;
import io.rowlock.broker.cluster.backup.ManifestId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The index that a leader builds for the next manifest. An index is first uploaded, then offered, and then listed by a
 * manifest. Uploads are discarded when they are too old for the next manifest, because the collector may delete their
 * objects. Guarded by the lock of its {@link PartitionUpload}.
 */
final class PendingIndex {

    static final long NO_GENERATION = Long.MAX_VALUE;

    /** What the latest known manifest has of the partition. */
    private record Listed(ManifestId manifest, PartitionIndex index, boolean evictable) {}

    /** @param oldestSince the oldest generation of the objects that were uploaded after the offer */
    private record Offer(PartitionIndex index, List<String> losses, long oldestSince) {
        Offer afterUpload(long generation) {
            return new Offer(index, losses, Math.min(oldestSince, generation));
        }
    }

    private final ChunkErasure erasure;
    private final DamageCheck damage;

    /** The descriptions of lost records that no manifest has stored yet. */
    private final Set<String> losses = new LinkedHashSet<>();

    private Listed listed = new Listed(ManifestId.NONE, PartitionIndex.EMPTY, false);
    private Offer offer = new Offer(PartitionIndex.EMPTY, List.of(), NO_GENERATION);
    private UploadProgress progress = UploadProgress.of(PartitionIndex.EMPTY, true);
    private long oldestUnlisted = NO_GENERATION;

    /** Set before a rewrite reads its first chunk, and so before {@link #progress} has that rewrite. */
    private long oldestOfRewrite = NO_GENERATION;

    PendingIndex(ChunkErasure erasure, DamageCheck damage) {
        this.erasure = erasure;
        this.damage = damage;
    }

    UploadProgress progress() {
        return progress;
    }

    PartitionIndex listed() {
        return listed.index();
    }

    boolean isEvictable() {
        return listed.evictable();
    }

    long manifestNumber() {
        return listed.manifest().number();
    }

    /** The generation of an object that is uploaded now. */
    long generation() {
        return manifestNumber() + 1;
    }

    private long oldestAllowed() {
        return generation() - ObjectId.GENERATIONS_MAX;
    }

    List<String> losses() {
        return List.copyOf(losses);
    }

    void addLosses(List<String> descriptions) {
        losses.addAll(descriptions);
    }

    /** Continues from a newer manifest. The unlisted uploads stay only if that manifest has what this leader built them on. */
    void follow(ManifestId manifest, Manifest.Listing listing) {
        PartitionIndex now = listing.index();
        boolean listsOffer = now.equals(offer.index());
        boolean unchanged = now.equals(listed.index());
        listed = new Listed(manifest, now, listing.evictableEnd() > 0);
        if (listsOffer) {
            offer.losses().forEach(losses::remove);
            erasure.onOfferPublished();
            oldestUnlisted = offer.oldestSince();
        }
        if ((!listsOffer && !unchanged) || oldestUnlisted < oldestAllowed() || ignoresEvictions(progress)) {
            discardUploads();
        } else if (oldestOfRewrite < oldestAllowed()) {
            erasure.onExpired(manifest.number());
            discardRewrite();
        }
    }

    boolean follows(ManifestId manifest) {
        return manifest.equals(listed.manifest());
    }

    /** Whether tiering was turned off for this progress, and the manifest has allowed evictions again since. */
    private boolean ignoresEvictions(UploadProgress candidate) {
        return listed.evictable() && !candidate.index().tiered();
    }

    private void discardUploads() {
        progress = UploadProgress.of(listed.index(), false);
        losses.clear();
        erasure.onRewritten(0);
        damage.onIndexDiscarded();
        offer = new Offer(listed.index(), offer.losses(), NO_GENERATION);
        oldestUnlisted = NO_GENERATION;
        oldestOfRewrite = NO_GENERATION;
    }

    /** Records that the current index and losses are offered for the next manifest. */
    void onOffered() {
        offer = new Offer(progress.index(), losses(), NO_GENERATION);
        erasure.onOffered();
    }

    /**
     * Applies the result of a task, unless a manifest has made it obsolete.
     *
     * @param before the progress from which the task started
     * @param generation that of the task's new objects
     */
    @SuppressWarnings("ReferenceEquality") // A manifest may have replaced the progress with an equal one.
    boolean accept(UploadProgress before, UploadProgress next, long generation) {
        long oldest = next.rewrite() == null ? oldestWithRewrite(generation) : generation;
        boolean current = progress == before && !ignoresEvictions(next) && oldest >= oldestAllowed();
        if (current) {
            progress = next;
        }
        if (current && !next.index().equals(before.index())) {
            oldestUnlisted = Math.min(oldestUnlisted, oldest);
            offer = offer.afterUpload(oldest);
        }
        if (progress.rewrite() == null) {
            oldestOfRewrite = NO_GENERATION;
        }
        return current;
    }

    boolean isRewriting() {
        return oldestOfRewrite != NO_GENERATION;
    }

    /** The older of this generation and that of the running rewrite's first chunk. */
    long oldestWithRewrite(long generation) {
        return Math.min(generation, oldestOfRewrite);
    }

    /** Call it before each chunk of a rewrite is read. */
    void onRewriting(long generation) {
        oldestOfRewrite = oldestWithRewrite(generation);
    }

    void discardRewrite() {
        progress = progress.withRewrite(null);
        oldestOfRewrite = NO_GENERATION;
    }

    /** See {@link UploadProgress#interrupted}. */
    void interrupt() {
        progress = progress.interrupted();
        oldestOfRewrite = NO_GENERATION;
    }
}
