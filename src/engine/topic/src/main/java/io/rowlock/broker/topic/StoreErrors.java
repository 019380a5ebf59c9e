package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;

/** Maps a failed metadata store call to the error for the client. */
final class StoreErrors {

    private static final System.Logger LOG = System.getLogger(StoreErrors.class.getName());

    private StoreErrors() {}

    /**
     * Returns NOT_CONTROLLER if the store is unavailable: it is the only topic error on which admin clients retry the
     * whole request. Any other failure is a bug, and is logged.
     */
    static Reject toRejection(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof MetadataUnavailableException unavailable) {
            return new Reject(ErrorCode.NOT_CONTROLLER, unavailable.clientMessage());
        }
        LOG.log(System.Logger.Level.ERROR, "A topic change failed", cause);
        return new Reject(ErrorCode.UNKNOWN_SERVER_ERROR, "The change failed. See the broker's log for the cause.");
    }
}
