package io.rowlock.bench.cli;

/** Thrown for an invalid command line. */
public final class UsageException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public UsageException(String message) {
        super(message);
    }
}
