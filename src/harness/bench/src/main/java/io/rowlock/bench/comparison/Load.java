package io.rowlock.bench.comparison;

import java.util.concurrent.ExecutionException;

/** Clients of one broker that stay connected between runs. */
public interface Load extends AutoCloseable {

    /** Does the part of a run that is not measured. */
    default void prepare() {}

    /** Runs for a few seconds, and returns the number of commits or records. */
    long run() throws ExecutionException, InterruptedException;

    @Override
    void close();
}
