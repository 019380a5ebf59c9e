package io.rowlock.registry.rest;

import io.vertx.core.buffer.Buffer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request to the registry.
 *
 * @param path below the registry's URL, still percent-encoded
 * @param query still percent-encoded
 * @param rejectsNewFields see {@link #rejectsNewFields(UnaryOperator)}
 */
public record RestRequest(
        String method,
        String path,
        @Nullable String query,
        @Nullable String contentType,
        @Nullable String accept,
        Buffer body,
        boolean rejectsNewFields) {

    /** A request of a client that ignores the fields that it does not know. */
    public RestRequest(
            String method,
            String path,
            @Nullable String query,
            @Nullable String contentType,
            @Nullable String accept,
            Buffer body) {
        this(method, path, query, contentType, accept, body, false);
    }

    /**
     * Whether the sender may be Confluent's Java client up to version 6.0, which fails on a field that it does not know. It has the JDK's
     * user agent, and lacks the header with which the clients that need GUIDs identify themselves.
     *
     * @param header returns a header's value, or null
     */
    public static boolean rejectsNewFields(UnaryOperator<@Nullable String> header) {
        return String.valueOf(header.apply("User-Agent")).startsWith("Java/")
                && header.apply("Confluent-Accept-Unknown-Properties") == null;
    }
}
