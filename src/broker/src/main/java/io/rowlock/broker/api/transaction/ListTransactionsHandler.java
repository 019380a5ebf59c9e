package io.rowlock.broker.api.transaction;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ClientPatterns;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.group.store.TransactionState;
import io.rowlock.broker.transaction.TransactionCoordinator;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Handles ListTransactions, versions 0 to 2.
 *
 * @param workers compiles and matches the pattern, which takes too long for an event loop
 */
record ListTransactionsHandler(TransactionCoordinator coordinator, Clock clock, Executor workers)
        implements ApiHandler<ListTransactionsRequest, ListTransactionsResponse> {

    /** Kafka has this state only in memory. It is a valid filter that matches nothing. */
    private static final String EPOCH_FENCE = "PrepareEpochFence";

    @Override
    public void handle(
            RequestContext context, ListTransactionsRequest request, Consumer<ListTransactionsResponse> reply) {
        coordinator
                .list()
                .thenApplyAsync(found -> respond(request, found), workers)
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        reply.accept(response);
                    } else {
                        context.closeConnection("listing transactions failed: " + failure);
                    }
                });
    }

    private ListTransactionsResponse respond(ListTransactionsRequest request, TransactionCoordinator.Found found) {
        String pattern = request.transactionalIdPattern();
        Predicate<String> ids = pattern == null || pattern.isEmpty() ? id -> true : ClientPatterns.compile(pattern);
        if (ids == null) {
            return new ListTransactionsResponse().setErrorCode(ErrorCode.INVALID_REGULAR_EXPRESSION.code());
        }
        Set<String> states = new LinkedHashSet<>(request.stateFilters());
        Set<Long> producers = new HashSet<>(request.producerIdFilters());
        long nowMs = clock.wallMillis();
        return new ListTransactionsResponse()
                .setErrorCode(found.error().code())
                .setUnknownStateFilters(states.stream()
                        .filter(name -> TransactionState.named(name) == null && !name.equals(EPOCH_FENCE))
                        .toList())
                .setTransactionStates(found.states().stream()
                        .filter(each ->
                                states.isEmpty() || states.contains(each.state().displayName()))
                        .filter(each -> producers.isEmpty()
                                || producers.contains(each.producer().producerId()))
                        .filter(each ->
                                request.durationFilter() < 0 || nowMs - each.startedAtMs() > request.durationFilter())
                        .filter(each -> ids.test(each.transactionalId()))
                        .map(each -> new ListTransactionsResponse.TransactionState()
                                .setTransactionalId(each.transactionalId())
                                .setProducerId(each.producer().producerId())
                                .setTransactionState(each.state().displayName()))
                        .toList());
    }
}
