package io.rowlock.admin;

import io.rowlock.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/** The failure of a command or an HTTP request, with a message for the user. */
public final class CommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The causes that exit codes and HTTP statuses tell apart. */
    public enum Reason {
        /** The cluster rejected the request, or the user did not confirm it. */
        FAILED,
        /** An argument, a file or the input is invalid. */
        USAGE,
        /** The cluster is unreachable, or cannot serve the request now. A retry may succeed. */
        UNAVAILABLE,
        /** The login failed, or an ACL is missing. */
        DENIED,
        INTERRUPTED,
        /** The reader of the output has ended, as {@code head} does. */
        OUTPUT_CLOSED
    }

    private final Reason reason;
    private final @Nullable ErrorCode error;

    public CommandException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.error = null;
    }

    CommandException(Reason reason, ErrorCode error, String message) {
        super(message);
        this.reason = reason;
        this.error = error;
    }

    public static CommandException failed(String message) {
        return new CommandException(Reason.FAILED, message, null);
    }

    /** For an error that a retry does not fix, although Kafka may declare it retriable. */
    public static CommandException failed(ErrorCode error, String message) {
        return new CommandException(Reason.FAILED, error, message);
    }

    public static CommandException usage(String message) {
        return new CommandException(Reason.USAGE, message, null);
    }

    public static CommandException interrupted(InterruptedException cause) {
        return new CommandException(Reason.INTERRUPTED, "Interrupted.", cause);
    }

    public Reason reason() {
        return reason;
    }

    /** Returns Kafka's error, if one applies. */
    public @Nullable ErrorCode error() {
        return error;
    }
}
