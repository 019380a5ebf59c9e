package io.rowlock.broker.transaction.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.transaction.TransactionCommands;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.protocol.message.AddOffsetsToTxnRequest;
import io.rowlock.protocol.message.AddOffsetsToTxnResponse;
import java.util.List;
import java.util.function.Consumer;

/** Handles AddOffsetsToTxn, versions 0 to 4. It only begins the transaction, because groups need no markers. */
record AddOffsetsToTxnHandler(TransactionCommands transactions)
        implements ApiHandler<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> {

    private static final int FENCED_VERSION = 2;

    @Override
    public void handle(
            RequestContext context, AddOffsetsToTxnRequest request, Consumer<AddOffsetsToTxnResponse> reply) {
        transactions.submit(
                request.transactionalId(),
                new TransactionCommand.Add(request.producerId(), request.producerEpoch(), List.of()),
                context,
                result -> reply.accept(new AddOffsetsToTxnResponse()
                        .setErrorCode(TransactionErrors.code(result.error(), context.apiVersion(), FENCED_VERSION))));
    }
}
