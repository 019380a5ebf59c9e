package io.rowlock.broker.transaction.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.transaction.TransactionCommands;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import java.util.function.Consumer;

/** Handles EndTxn, versions 0 to 5. */
record EndTxnHandler(TransactionCommands transactions) implements ApiHandler<EndTxnRequest, EndTxnResponse> {

    private static final int FENCED_VERSION = 2;
    private static final int EPOCH_BUMP_VERSION = 5;

    @Override
    public void handle(RequestContext context, EndTxnRequest request, Consumer<EndTxnResponse> reply) {
        short version = context.apiVersion();
        transactions.submit(
                request.transactionalId(),
                new TransactionCommand.End(
                        request.producerId(),
                        request.producerEpoch(),
                        request.committed(),
                        version >= EPOCH_BUMP_VERSION),
                context,
                result -> reply.accept(new EndTxnResponse()
                        .setErrorCode(TransactionErrors.code(result.error(), version, FENCED_VERSION))
                        .setProducerId(result.producerId())
                        .setProducerEpoch(result.epoch())));
    }
}
