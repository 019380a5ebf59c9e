package io.rowlock.log.check;

import io.rowlock.log.CorruptLogException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A problem or a remark about one file.
 *
 * @param position the first affected byte, or -1 for the whole file
 * @param offset the first affected record, or -1
 * @param problem the description
 * @param advice the repair steps, or null if none are needed
 * @param remedy what {@link RepairPlan} can do about it
 */
public record Finding(
        Severity severity,
        Path file,
        long position,
        long offset,
        String problem,
        @Nullable String advice,
        Remedy remedy) {

    /** The severity of a finding. */
    public enum Severity {
        /** Corruption that a crash does not explain, or synced data that is missing. */
        DAMAGE,
        /** A harmless leftover, or an effect of a crash that the next start repairs. */
        NOTE
    }

    /** A repair of a stopped node's files. */
    public enum Remedy {
        NONE,
        /** The next start rebuilds the file. */
        DELETE_FILE,
        /** The next start rebuilds all indexes of a segment that lacks its offset index. */
        DELETE_OFFSET_INDEX,
        /** The log can end before the finding's position. */
        TRUNCATE,
        /** An empty, damaged segment can take the place of missing ones, so that the node repairs them or drops only those. */
        FILL_GAP,
        /** The log can begin with its first segment, or be emptied. */
        SKIP_FIRST_SEGMENTS
    }

    static Finding damage(Path file, long position, long offset, String problem, String advice) {
        return new Finding(Severity.DAMAGE, file, position, offset, problem, advice, Remedy.NONE);
    }

    static Finding damage(Path file, long position, long offset, String problem, Remedy remedy) {
        String advice = switch (remedy) {
            case NONE -> null;
            case DELETE_FILE, DELETE_OFFSET_INDEX ->
                "repeat this command with --repair, and the next start rebuilds the file";
            case FILL_GAP -> "restore the files, or repeat this command with --repair, which keeps the later records";
            case TRUNCATE, SKIP_FIRST_SEGMENTS ->
                "start the node, which copies the records from another replica or the bucket."
                        + " If the replica stays offline, restore the files or use --repair --truncate. See "
                        + CorruptLogException.GUIDE;
        };
        return new Finding(Severity.DAMAGE, file, position, offset, problem, advice, remedy);
    }

    static Finding note(Path file, long position, long offset, String problem) {
        return new Finding(Severity.NOTE, file, position, offset, problem, null, Remedy.NONE);
    }

    /** Whether it is damage. */
    public boolean isDamage() {
        return severity == Severity.DAMAGE;
    }
}
