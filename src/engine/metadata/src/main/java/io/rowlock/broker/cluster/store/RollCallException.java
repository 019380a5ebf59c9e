package io.rowlock.broker.cluster.store;

import io.rowlock.broker.cluster.rollcall.RollCallCheck;
import java.util.Objects;

/** The store has rejected a call, because it waits for nodes to check it for lost commits. No metadata has changed. */
public final class RollCallException extends MetadataUnavailableException {

    private static final long serialVersionUID = 1L;

    public RollCallException(RollCallCheck check) {
        super(check.describe(), null);
    }

    @Override
    public String clientMessage() {
        return Objects.requireNonNull(getMessage());
    }
}
