package io.rowlock.broker.admin;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.cluster.store.UnregisterResult;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.UnregisterBrokerRequest;
import io.rowlock.protocol.message.UnregisterBrokerResponse;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** UnregisterBroker, version 0: forgets a node that is down for good. */
public final class UnregisterBrokerHandler implements ApiHandler<UnregisterBrokerRequest, UnregisterBrokerResponse> {

    private final MetadataStore store;
    private final MetadataUpdates updates;

    public UnregisterBrokerHandler(MetadataStore store, MetadataUpdates updates) {
        this.store = store;
        this.updates = updates;
    }

    @Override
    public void handle(
            RequestContext context, UnregisterBrokerRequest request, Consumer<UnregisterBrokerResponse> reply) {
        int id = request.brokerId();
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        store.unregister(id),
                        result -> response(id, result),
                        UnregisterBrokerHandler::response)
                .thenAccept(reply);
    }

    private static UnregisterBrokerResponse response(int id, UnregisterResult result) {
        return switch (result) {
            case UNREGISTERED -> response(ErrorCode.NONE, null);
            case NOT_REGISTERED ->
                response(ErrorCode.BROKER_ID_NOT_REGISTERED, "Broker ID " + id + " is not currently registered");
            case RUNNING ->
                response(ErrorCode.INVALID_REQUEST, "Node " + id + " is running. Stop it, or wait until it is fenced.");
            case NEEDED_AS_LEADER ->
                response(
                        ErrorCode.INVALID_REQUEST,
                        "Partitions without a leader wait for node " + id
                                + ", which has all their records. Start the node and"
                                + " reassign them. If its data is lost, run an unclean election or delete their topics.");
        };
    }

    private static UnregisterBrokerResponse response(ErrorCode error, @Nullable String message) {
        return new UnregisterBrokerResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
