package io.rowlock.schema.source;

import java.util.List;
import java.util.Optional;

/** Blocking GET requests to another registry. A result is empty for the status 404, and other failures throw. */
public interface SourceApi {

    /** A version of a subject. */
    record Version(String subject, int number) {}

    /** Reads a list of subjects. */
    Optional<List<String>> subjects(String path);

    /** Reads a list of objects with the fields {@code subject} and {@code version}. */
    Optional<List<Version>> versions(String path);

    /** Reads a schema, and returns its field {@code maxId}, or 0 if it has none. */
    Optional<Integer> maxId(String path);
}
