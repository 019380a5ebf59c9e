package io.rowlock.testkit.docker;

/** Thrown when this machine cannot run containers. The message gives the reason. */
public final class NoDockerException extends Exception {
    private static final long serialVersionUID = 1;

    public NoDockerException(String why) {
        super(why);
    }

    public NoDockerException(String why, Throwable cause) {
        super(why, cause);
    }
}
