package io.rowlock.http.api.resources;

import io.rowlock.admin.json.Schema;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.metrics.BrokerMetrics;
import org.jspecify.annotations.Nullable;

@Schema(name = "Backup")
record BackupStatus(
        @Schema("The bucket's URL. Null before the first attempt to write to it.") @Nullable
        String location,

        @Schema("The newest manifest.") @Nullable String manifest,

        @Schema(
                "A restore has everything that was committed before this time, in milliseconds since 1970. Null until the first backup is complete.")
        @Nullable
        Long recoverableAtMs,

        @Nullable Long ageMs,

        @Schema("The size of the records that the manifest lists.")
        long bytes,

        @Schema("Why the backup is behind.") @Nullable String problem) {

    /** Returns null unless a node reports a bucket, because the stored state outlives the bucket's settings. */
    static @Nullable BackupStatus of(BackupState state, String problem, NodeReadings readings) {
        return readings.byNode().values().stream()
                .filter(reading -> !reading.byLabel(BrokerMetrics.BACKUP_AGE).isEmpty())
                .findFirst()
                .map(reading -> at(state, problem, reading.timeMs()))
                .orElse(null);
    }

    private static BackupStatus at(BackupState state, String problem, long nowMillis) {
        boolean complete = state.recoverableAtMillis() >= 0;
        return new BackupStatus(
                state.location().isEmpty() ? null : state.location(),
                state.exists() ? state.manifest().toString() : null,
                complete ? state.recoverableAtMillis() : null,
                complete ? Math.max(0, nowMillis - state.recoverableAtMillis()) : null,
                state.bytes(),
                problem.isEmpty() ? null : problem);
    }
}
