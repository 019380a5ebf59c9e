package io.rowlock.admin.redrive;

import io.rowlock.admin.AdminSession;
import io.rowlock.admin.records.RecordScanner;

/** The HTTP request or the command for which a redrive runs. */
public interface RedriveCaller {

    AdminSession session();

    /** Fails if the topic does not exist. */
    default RecordScanner scanner(String topic, boolean committed) {
        return new RecordScanner(session(), session(), topic, committed);
    }

    /** May fail early if the user cannot write to the topic. The brokers check that in any case. */
    default void requireWrite(String topic) {}

    /** Returns when a topic was created, or {@link Long#MAX_VALUE} if that is unknown. */
    default long createdAtMillis(String topic) {
        return Long.MAX_VALUE;
    }

    /**
     * Whether a redrive of all letters should return before its end.
     *
     * @param letters how many it has sent or skipped
     */
    default boolean mustPause(long letters) {
        return false;
    }
}
