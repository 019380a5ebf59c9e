package io.rowlock.http.api.resources;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.PartialPage;
import io.rowlock.http.api.request.Routes;
import io.rowlock.http.json.Int64;
import io.rowlock.http.json.Schema;
import io.rowlock.protocol.message.DescribeTransactionsRequest;
import io.rowlock.protocol.message.DescribeTransactionsResponse;
import io.rowlock.protocol.message.DescribeTransactionsResponse.TransactionState;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** {@code /transactions}. */
public final class TransactionRoutes {

    private static final List<String> OPEN_STATES = List.of("Ongoing", "PrepareCommit", "PrepareAbort");
    private static final long ANY_DURATION = -1;

    @Schema(name = "Transaction")
    record OpenTransaction(
            String transactionalId,

            @Schema(oneOf = {"Ongoing", "PrepareCommit", "PrepareAbort"})
            String state,

            @Int64 long producerId,
            int producerEpoch,
            long startTimeMs,
            long ageMs,
            int timeoutMs,
            List<TopicPartitions> topics,
            int coordinator) {}

    private TransactionRoutes() {}

    public static void register(Routes routes) {
        routes.group("Transactions")
                .get("/transactions", "listTransactions", "List the open transactions")
                .parameters(Parameters.FILTERED)
                .returnsPartialPage(OpenTransaction.class, "oldest first", TransactionRoutes::list);
    }

    private static PartialPage<OpenTransaction> list(Call call) {
        AdminSession session = call.bestEffort();
        Predicate<String> filter = call.parameters().filter();
        Map<Integer, List<String>> ids = new TreeMap<>();
        Set<Integer> unreachable = new TreeSet<>(session.gather(
                        session.cluster().live(),
                        node -> new ListTransactionsRequest()
                                .setStateFilters(OPEN_STATES)
                                .setDurationFilter(ANY_DURATION),
                        ListTransactionsResponse.class,
                        (node, response) -> {
                            AdminErrors.check(response.errorCode(), null, "list the transactions on node " + node);
                            response.transactionStates().stream()
                                    .map(listed -> listed.transactionalId())
                                    .filter(filter)
                                    .forEach(id -> ids.computeIfAbsent(node, any -> new ArrayList<>())
                                            .add(id));
                        })
                .keySet());
        List<OpenTransaction> open = new ArrayList<>();
        // A transaction may have ended, or moved to another coordinator, since it was listed.
        unreachable.addAll(session.gather(
                        ids.keySet(),
                        node -> new DescribeTransactionsRequest()
                                .setTransactionalIds(ids.getOrDefault(node, List.of())),
                        DescribeTransactionsResponse.class,
                        (node, response) -> response.transactionStates().stream()
                                .filter(state ->
                                        state.errorCode() == 0 && OPEN_STATES.contains(state.transactionState()))
                                .forEach(state -> open.add(describe(node, state))))
                .keySet());
        open.sort(
                Comparator.comparingLong(OpenTransaction::startTimeMs).thenComparing(OpenTransaction::transactionalId));
        return call.parameters().page(open).withUnreachable(List.copyOf(unreachable));
    }

    private static OpenTransaction describe(int coordinator, TransactionState state) {
        return new OpenTransaction(
                state.transactionalId(),
                state.transactionState(),
                state.producerId(),
                state.producerEpoch(),
                state.transactionStartTimeMs(),
                Math.max(0, System.currentTimeMillis() - state.transactionStartTimeMs()),
                state.transactionTimeoutMs(),
                state.topics().stream()
                        .map(topic -> TopicPartitions.sorted(topic.topic(), topic.partitions()))
                        .toList(),
                coordinator);
    }
}
