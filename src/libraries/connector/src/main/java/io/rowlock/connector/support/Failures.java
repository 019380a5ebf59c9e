package io.rowlock.connector.support;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Inspects the causes of a failure. */
public final class Failures {

    private static final int CAUSES_MAX = 100;

    private Failures() {}

    /** Whether an {@link Error} is the cause, such as a lack of memory or a missing class. No record is at fault for that. */
    public static boolean hasError(Throwable failure) {
        return errorOf(failure).isPresent();
    }

    /** Returns the first {@link Error} among the causes. */
    public static Optional<Throwable> errorOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .filter(Error.class::isInstance)
                .findFirst();
    }
}
