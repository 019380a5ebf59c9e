package io.rowlock.broker.api;

import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import java.util.function.Consumer;

/** InitProducerId, versions 0 to 5, for idempotent producers. Transactional producers receive UNSUPPORTED_VERSION. */
public final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequest, InitProducerIdResponse> {

    private final ProducerIdAllocator producerIds;

    public InitProducerIdHandler(ProducerIdAllocator producerIds) {
        this.producerIds = producerIds;
    }

    @Override
    public void handle(RequestContext context, InitProducerIdRequest request, Consumer<InitProducerIdResponse> reply) {
        String transactionalId = request.transactionalId();
        if (transactionalId != null) {
            reply.accept(errorResponse(
                    transactionalId.isEmpty() ? ErrorCode.INVALID_REQUEST : ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        producerIds
                .next()
                .whenComplete((id, failure) -> reply.accept(
                        failure == null
                                ? new InitProducerIdResponse().setProducerId(id).setProducerEpoch((short) 0)
                                // The only retriable error that does not make clients look for a transaction
                                // coordinator.
                                : errorResponse(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)));
    }

    private static InitProducerIdResponse errorResponse(ErrorCode error) {
        return new InitProducerIdResponse()
                .setErrorCode(error.code())
                .setProducerId(-1)
                .setProducerEpoch((short) -1);
    }
}
