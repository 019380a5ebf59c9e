package io.rowlock.node.rebuild;

import org.jspecify.annotations.Nullable;

/** The rebuild was rejected. The message says why, and what the operator can do. */
public final class RebuildException extends RuntimeException {

    /** What the operator has to correct. */
    public enum Subject {
        ARGUMENTS,
        DIRECTORY,
        DATABASE
    }

    private static final long serialVersionUID = 1L;

    private final Subject subject;

    RebuildException(Subject subject, String message) {
        this(subject, message, null);
    }

    RebuildException(Subject subject, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.subject = subject;
    }

    public Subject subject() {
        return subject;
    }
}
