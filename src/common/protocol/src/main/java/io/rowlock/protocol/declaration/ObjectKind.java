package io.rowlock.protocol.declaration;

import java.util.Locale;

/** The kinds of objects that {@code rowlock apply} manages. The labels are stored. */
public enum ObjectKind {
    USER,
    ACL,
    QUOTA,
    TOPIC,
    SUBJECT,
    /** Its own entry has its owner. */
    DATABASE;

    /** The word in responses and plans. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
