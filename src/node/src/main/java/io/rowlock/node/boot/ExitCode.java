package io.rowlock.node.boot;

/** The exit codes of the process. After a clean shutdown on SIGTERM, the JVM exits with 143. */
public enum ExitCode {
    /** A clean exit without a signal. */
    OK(0),
    /** A bug, or too little memory. The log has the details. */
    UNEXPECTED(1),
    /** A setting is unknown or wrong. */
    CONFIGURATION(2),
    /** The data directory cannot be used: locked by another process, not writable, damaged. */
    DATA_DIRECTORY(3),
    /** PostgreSQL is unreachable, rejects the node, or is unsuitable. */
    DATABASE(4),
    /** Another node has the node id; also when it was taken over while this node ran. */
    NODE_ID(5),
    /** A listener address is in use, or does not belong to this machine. */
    ADDRESS(6);

    private final int code;

    ExitCode(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
