package io.rowlock.bench.cli;

/** The command line cannot be understood; the message says why. */
public final class UsageException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public UsageException(String message) {
        super(message);
    }
}
