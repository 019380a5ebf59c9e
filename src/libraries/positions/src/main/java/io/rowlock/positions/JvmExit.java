package io.rowlock.positions;

/** Tells whether the JVM is exiting. A server may close an application's datasource before it tells the application to stop. */
public final class JvmExit {

    private JvmExit() {}

    public static boolean hasBegun() {
        try {
            // Java has no other way to ask.
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException exiting) {
            return true;
        }
    }
}
