package io.rowlock.client.internal.network;

import io.rowlock.client.internal.RetriableClientException;

/** A node is not in the cluster any more, or the client is closed: nothing was sent to it. */
public final class BrokerGoneException extends RetriableClientException {

    private static final long serialVersionUID = 1L;

    public BrokerGoneException(Object node) {
        super(node + " is not in the cluster any more, or the client is closed", null);
    }
}
