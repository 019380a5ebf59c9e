package io.rowlock.connector.serde;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when a payload names a type that its declared type does not permit. A part of the payload does not cause it. */
final class UnknownTypeException extends IOException {

    private static final long serialVersionUID = 1L;
    private static final int NAME_CHARS_MAX = 100;

    private final String name;

    UnknownTypeException(String name, Class<?> declared, @Nullable Throwable cause) {
        super("its type \"" + printable(name) + "\" is not a known subtype of " + declared.getName(), cause);
        this.name = printable(name);
    }

    private static String printable(String name) {
        return name.substring(0, Math.min(name.length(), NAME_CHARS_MAX)).replaceAll("\\p{Cntrl}", " ");
    }

    /** The name from the record, shortened for a log. */
    String name() {
        return name;
    }
}
