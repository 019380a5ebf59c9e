package io.rowlock.broker.backup.upload;

/**
 * Schedules the checks of a partition whose objects the audit reports as missing, and suspends eviction during their
 * repair. Guarded by the lock of its {@link PartitionUpload}.
 */
final class DamageCheck {

    /** Between two checks of a partition that stays damaged, it pauses this many times as long as the last one took. */
    private static final int CHECK_PAUSE_FACTOR = 20;

    /** Eviction needs two manifests that list the repaired objects, and the next one may not have them yet. */
    private static final int MANIFESTS_AFTER_REPAIR = 3;

    private boolean damaged;
    private boolean due;
    private long nextCheckNanos;
    private long evictsFromManifest;

    boolean isDue() {
        return due;
    }

    /** Whether the audit reports damage, and no check of it is outstanding. */
    boolean isChecked() {
        return damaged && !due;
    }

    boolean suspendsEviction(long manifest) {
        return manifest < evictsFromManifest;
    }

    void suspendEviction(long manifest) {
        evictsFromManifest = manifest + MANIFESTS_AFTER_REPAIR;
    }

    void onAudit(boolean lacksObject, boolean newFlush, long manifest, long nowNanos) {
        if (lacksObject && !damaged) {
            due = true;
            suspendEviction(manifest);
        } else if (lacksObject && newFlush) {
            due |= nowNanos - nextCheckNanos >= 0;
        }
        damaged = lacksObject;
    }

    /** @param accepted false if the checked index was replaced meanwhile */
    void onChecked(boolean accepted, long beganNanos, long endedNanos) {
        due = !accepted;
        nextCheckNanos = endedNanos + CHECK_PAUSE_FACTOR * (endedNanos - beganNanos);
    }

    /** The result of the last check was discarded with the index. */
    void onIndexDiscarded() {
        due = damaged;
    }
}
