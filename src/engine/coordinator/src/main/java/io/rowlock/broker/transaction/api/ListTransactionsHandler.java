package io.rowlock.broker.transaction.api;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ClientPatterns;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.coordinator.store.transaction.TransactionSnapshot;
import io.rowlock.broker.coordinator.store.transaction.TransactionState;
import io.rowlock.broker.transaction.TransactionCoordinator;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import io.rowlock.regex.RejectedPatternException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles ListTransactions, versions 0 to 2.
 *
 * @param workers builds the response, which takes too long for an event loop
 */
record ListTransactionsHandler(
        TransactionCoordinator coordinator, Clock clock, Executor workers, ClientPatterns patterns)
        implements ApiHandler<ListTransactionsRequest, ListTransactionsResponse> {

    /** Kafka has this state only in memory. It is a valid filter that matches nothing. */
    private static final String EPOCH_FENCE = "PrepareEpochFence";

    @Override
    public void handle(
            RequestContext context, ListTransactionsRequest request, Consumer<ListTransactionsResponse> reply) {
        coordinator
                .list()
                .thenComposeAsync(
                        found -> matching(context, request.transactionalIdPattern(), found)
                                .thenApplyAsync(states -> respond(request, found.error(), states), workers),
                        context)
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        reply.accept(response);
                    } else if (failure.getCause() instanceof RejectedPatternException) {
                        reply.accept(new ListTransactionsResponse()
                                .setErrorCode(ErrorCode.INVALID_REGULAR_EXPRESSION.code()));
                    } else {
                        context.closeConnection("listing transactions failed: " + failure);
                    }
                });
    }

    /** Matches only the ids that the client may describe, so that a client without rights causes no matching. */
    private CompletionStage<List<TransactionSnapshot>> matching(
            RequestContext context, @Nullable String pattern, TransactionCoordinator.Found found) {
        if (pattern == null || pattern.isEmpty()) {
            return CompletableFuture.completedFuture(found.states());
        }
        Access access = context.access();
        List<TransactionSnapshot> visible = found.states().stream()
                .filter(each ->
                        access.permits(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, each.transactionalId()))
                .toList();
        return patterns.filter(pattern, () -> visible, TransactionSnapshot::transactionalId);
    }

    private ListTransactionsResponse respond(
            ListTransactionsRequest request, ErrorCode error, List<TransactionSnapshot> candidates) {
        Set<String> states = new LinkedHashSet<>(request.stateFilters());
        Set<Long> producers = new HashSet<>(request.producerIdFilters());
        long nowMs = clock.wallMillis();
        return new ListTransactionsResponse()
                .setErrorCode(error.code())
                .setUnknownStateFilters(states.stream()
                        .filter(name -> TransactionState.named(name) == null && !name.equals(EPOCH_FENCE))
                        .toList())
                .setTransactionStates(candidates.stream()
                        .filter(each ->
                                states.isEmpty() || states.contains(each.state().displayName()))
                        .filter(each -> producers.isEmpty()
                                || producers.contains(each.producer().producerId()))
                        .filter(each ->
                                request.durationFilter() < 0 || nowMs - each.startedAtMs() > request.durationFilter())
                        .map(each -> new ListTransactionsResponse.TransactionState()
                                .setTransactionalId(each.transactionalId())
                                .setProducerId(each.producer().producerId())
                                .setTransactionState(each.state().displayName()))
                        .toList());
    }
}
