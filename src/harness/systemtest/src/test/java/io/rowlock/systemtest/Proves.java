package io.rowlock.systemtest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares which client or tool a test runs and which features it verifies, for
 * {@code docs/reference/compatibility.md} and {@code docs/contributing/testing.md#compatibility-with-kafka}. Each client there has a
 * test, and removing its last test removes the client.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(Proves.All.class)
public @interface Proves {
    /** Name of the client or tool. */
    String client();

    /** The version that was run; that of a Debian package is what Debian 12 ships. */
    String version();

    /** The features that were tested. */
    String what();

    /** The container for a test that covers several clients. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface All {
        /** One for each client. */
        Proves[] value();
    }
}
