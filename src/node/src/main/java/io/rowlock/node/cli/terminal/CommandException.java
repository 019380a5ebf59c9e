package io.rowlock.node.cli.terminal;

import org.jspecify.annotations.Nullable;

/** The failure of a command, with a message for the user and an exit code. */
public final class CommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The causes that scripts can tell apart. */
    public enum Reason {
        /** The cluster rejected the request, or the user did not confirm it. */
        FAILED(1),
        /** An argument, a file or the input is invalid. */
        USAGE(2),
        /** The cluster is unreachable, or cannot serve the request now. A retry may succeed. */
        UNAVAILABLE(3),
        /** The login failed, or an ACL is missing. */
        DENIED(4),
        INTERRUPTED(130),
        /** The reader of the output has ended, as {@code head} does. */
        OUTPUT_CLOSED(141);

        private final int exitCode;

        Reason(int exitCode) {
            this.exitCode = exitCode;
        }

        public int exitCode() {
            return exitCode;
        }
    }

    private final Reason reason;

    public CommandException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public static CommandException failed(String message) {
        return new CommandException(Reason.FAILED, message, null);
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
}
