package io.rowlock.broker.group.slot;

import io.rowlock.protocol.ErrorCode;

/** How a coordinator stands to a hash slot. */
public enum SlotState {
    /** It is not known yet whose it is, or its groups are being loaded. */
    LOADING(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS),
    HELD(ErrorCode.NONE),
    /** Another node's. */
    NOT_HELD(ErrorCode.NOT_COORDINATOR);

    private final ErrorCode error;

    SlotState(ErrorCode refusal) {
        this.error = refusal;
    }

    /** What a request is told that concerns a group of the slot; NONE if it is served. */
    public ErrorCode error() {
        return error;
    }
}
