package io.rowlock.connector.serde;

import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON. Thread-safe. */
interface JsonLibrary {

    byte[] write(@Nullable Object value) throws IOException;

    Object read(byte[] bytes, Type type) throws IOException;

    /** Whether Vert.x's own methods have this library's settings. They also know Vert.x's types, but no generic ones. */
    boolean matchesVertx();

    /** Returns a new writer and reader of sealed types, with this library's settings. */
    SealedJson sealedJson();
}
