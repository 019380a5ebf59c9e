package io.rowlock.node.backup;

import org.jspecify.annotations.Nullable;

/** A restore or a check was rejected. The message says why, and what the operator can do. */
public final class BackupException extends RuntimeException {

    /** What the operator has to correct. */
    public enum Subject {
        BUCKET,
        ARGUMENTS,
        DIRECTORY,
        DATABASE
    }

    private static final long serialVersionUID = 1L;

    private final Subject subject;

    public BackupException(Subject subject, String message) {
        this(subject, message, null);
    }

    public BackupException(Subject subject, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.subject = subject;
    }

    public Subject subject() {
        return subject;
    }
}
