package io.rowlock.client;

/** When a record counts as delivered. There is no producing without an answer: nobody could say what was lost. */
public enum Acks {
    /** All replicas in sync have it. Only then a retry is never written twice. */
    ALL(-1),
    /** The leader has it: it is lost if that fails before others have it. */
    LEADER(1);

    private final short code;

    Acks(int code) {
        this.code = (short) code;
    }

    public short code() {
        return code;
    }
}
