package com.oracle.svm.hosted;

/** Replaces the builder's class of this name, which loads a C library that Maven Central does not have. */
public final class ProgressReporterCHelper {
    private ProgressReporterCHelper() {}

    public static int getTerminalWindowColumnsClamped() {
        return 120;
    }

    /** Returns -1, for unknown. */
    public static long getPeakRSS() {
        return -1;
    }
}
