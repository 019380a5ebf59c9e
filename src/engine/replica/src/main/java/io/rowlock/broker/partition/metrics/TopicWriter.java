package io.rowlock.broker.partition.metrics;

import org.jspecify.annotations.Nullable;

/**
 * Who appends a batch to a topic.
 *
 * @param clientId empty unless the writer is a client
 */
public record TopicWriter(String kind, String clientId) {

    public static final String CLIENT = "client";
    public static final TopicWriter OUTBOX = new TopicWriter("outbox", "");
    public static final TopicWriter LINK = new TopicWriter("link", "");
    public static final TopicWriter DEAD_LETTERS = new TopicWriter("dead-letters", "");
    /** All writers that are not counted separately. */
    public static final TopicWriter OTHERS = new TopicWriter("others", "");

    static final int CLIENT_ID_LENGTH_MAX = 200;

    /** Shortens a long id, and treats a missing one as empty. */
    public static TopicWriter client(@Nullable String clientId) {
        String id = clientId == null ? "" : clientId;
        return new TopicWriter(CLIENT, id.substring(0, Math.min(id.length(), CLIENT_ID_LENGTH_MAX)));
    }

    public boolean isClient() {
        return kind.equals(CLIENT);
    }
}
