package io.rowlock.node.backup;

import io.rowlock.node.backup.BackupException.Subject;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Restore} requires of its backup.
 *
 * @param authenticates whether the node whose settings the command has authenticates its clients
 * @param allowsOpen whether the operator accepts that a secured cluster's records become open to every client
 * @param maxAge of the recoverable time. Null for any age
 */
public record RestoreGuards(
        boolean authenticates, boolean allowsOpen, @Nullable Duration maxAge) {

    void check(boolean wasSecured, Instant recoverable, Instant now) {
        if (wasSecured && !authenticates && !allowsOpen) {
            throw new BackupException(
                    Subject.ARGUMENTS,
                    "The original authenticated its clients, but no listener of this node does, so every client could read"
                            + " all records. Give the command a secured node's settings, or pass --without-security.");
        }
        if (maxAge != null && recoverable.plus(maxAge).isBefore(now)) {
            throw new BackupException(
                    Subject.BUCKET,
                    "The backup's recoverable time is " + recoverable + ", more than " + maxAge.toMinutes()
                            + " minutes ago, so a restore would lose all later records. Run rowlock doctor on the"
                            + " original, or raise --max-age-minutes.");
        }
    }
}
