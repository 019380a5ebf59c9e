package io.rowlock.protocol.database;

import org.jspecify.annotations.Nullable;

/** The operations of an AlterDatabase request. The ordinal is the code on the wire. */
public enum DatabaseOperation {
    /** Also changes a database that is attached. */
    ATTACH,
    DETACH,
    PAUSE,
    RESUME;

    @SuppressWarnings("EnumOrdinal") // New operations are added at the end.
    public byte code() {
        return (byte) ordinal();
    }

    /** Null for an unknown code. */
    public static @Nullable DatabaseOperation forCode(byte code) {
        return code >= 0 && code < values().length ? values()[code] : null;
    }
}
