package io.rowlock.testkit;

import java.io.Serial;

/** Thrown when the simulated machine crashes during an operation. Nothing on it works until it is restarted. */
public final class SimulatedCrashException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    SimulatedCrashException() {
        super("the simulated machine is down");
    }
}
