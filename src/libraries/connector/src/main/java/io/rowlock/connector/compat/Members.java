package io.rowlock.connector.compat;

import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists the members of an application's classes, which may refer to optional libraries. */
public final class Members {

    private Members() {}

    /** Returns nothing for a class whose members need a library that is missing. */
    public static <T> Stream<T> of(Supplier<T[]> declared) {
        try {
            return Arrays.stream(declared.get());
        } catch (LinkageError optionalDependencyMissing) {
            return Stream.empty();
        }
    }
}
