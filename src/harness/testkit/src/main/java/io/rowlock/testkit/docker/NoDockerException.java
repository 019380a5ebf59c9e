package io.rowlock.testkit.docker;

/** No containers can be had on this machine; the message says why. */
public final class NoDockerException extends Exception {
    private static final long serialVersionUID = 1;

    public NoDockerException(String why) {
        super(why);
    }

    public NoDockerException(String why, Throwable cause) {
        super(why, cause);
    }
}
