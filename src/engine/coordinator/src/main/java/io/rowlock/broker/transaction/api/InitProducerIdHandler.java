package io.rowlock.broker.transaction.api;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.transaction.ProducerEpochs;
import io.rowlock.broker.transaction.TransactionCommands;
import io.rowlock.broker.transaction.TransactionResult;
import io.rowlock.broker.transaction.state.TransactionCommand;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import java.util.function.Consumer;

/** Handles InitProducerId, versions 0 to 5, for idempotent and transactional producers. */
public final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequest, InitProducerIdResponse> {

    private static final int FENCED_VERSION = 4;

    private final ProducerIdAllocator producerIds;
    private final TransactionCommands transactions;

    public InitProducerIdHandler(ProducerIdAllocator producerIds, TransactionCommands transactions) {
        this.producerIds = producerIds;
        this.transactions = transactions;
    }

    @Override
    public void handle(RequestContext context, InitProducerIdRequest request, Consumer<InitProducerIdResponse> reply) {
        String transactionalId = request.transactionalId();
        Consumer<TransactionResult> respond = result -> reply.accept(new InitProducerIdResponse()
                .setErrorCode(TransactionErrors.code(result.error(), context.apiVersion(), FENCED_VERSION))
                .setProducerId(result.producerId())
                .setProducerEpoch(result.epoch()));
        if (transactionalId == null) {
            // COORDINATOR_LOAD_IN_PROGRESS is the only retriable error that does not make clients look for a
            // coordinator.
            producerIds
                    .next()
                    .whenComplete((id, failure) -> respond.accept(
                            failure == null
                                    ? new TransactionResult(ErrorCode.NONE, id, (short) 0, -1, -1)
                                    : TransactionResult.failure(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)));
        } else if (transactionalId.isEmpty()
                || (request.producerId() == ProducerEpochs.NO_PRODUCER_ID)
                        != (request.producerEpoch() == ProducerEpochs.NO_EPOCH)) {
            respond.accept(TransactionResult.failure(ErrorCode.INVALID_REQUEST));
        } else {
            transactions.submit(
                    transactionalId,
                    new TransactionCommand.Init(
                            request.transactionTimeoutMs(), request.producerId(), request.producerEpoch()),
                    context,
                    respond);
        }
    }
}
