package io.rowlock.admin;

import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeTransactionsRequest;
import io.rowlock.protocol.message.DescribeTransactionsResponse;
import io.rowlock.protocol.message.DescribeTransactionsResponse.TransactionState;
import io.rowlock.protocol.message.FindCoordinatorRequest;
import io.rowlock.protocol.message.FindCoordinatorResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists, describes and aborts transactions. */
public final class Transactions {

    private static final String ONGOING = "Ongoing";
    private static final List<String> OPEN_STATES = List.of(ONGOING, "PrepareCommit", "PrepareAbort");
    private static final byte TRANSACTION_COORDINATOR = 1;
    private static final int IDS_PER_REQUEST = 1_000;

    private Transactions() {}

    /** The state of a transactional id. */
    public record Transaction(
            String id,
            String state,
            long producerId,
            int producerEpoch,
            long startTimeMs,
            int timeoutMs,
            List<TopicPartition> partitions,
            int coordinator) {

        public boolean isOpen() {
            return OPEN_STATES.contains(state);
        }

        /** Whether the transaction has no decision yet. */
        public boolean isOngoing() {
            return state.equals(ONGOING);
        }

        private boolean continues(Transaction earlier) {
            return isOngoing()
                    && producerId == earlier.producerId
                    && producerEpoch == earlier.producerEpoch
                    && startTimeMs == earlier.startTimeMs;
        }
    }

    /** Returns the open transactions, oldest first. With {@code all}, the ids without one follow. */
    public static List<Transaction> list(AdminSession session, boolean all) {
        return session.retrying(() -> {
            Map<Integer, List<String>> ids = new TreeMap<>();
            AdminSession.requireAll(session.gather(
                    session.cluster().live(),
                    node -> new ListTransactionsRequest().setStateFilters(all ? List.of() : OPEN_STATES),
                    ListTransactionsResponse.class,
                    (node, response) -> {
                        AdminErrors.check(response.errorCode(), null, "list the transactions on node " + node);
                        ids.put(
                                node,
                                response.transactionStates().stream()
                                        .map(each -> each.transactionalId())
                                        .toList());
                    }));
            List<Transaction> found = new ArrayList<>();
            ids.forEach((node, ofNode) -> {
                for (int start = 0; start < ofNode.size(); start += IDS_PER_REQUEST) {
                    found.addAll(describe(
                            session, node, ofNode.subList(start, Math.min(ofNode.size(), start + IDS_PER_REQUEST))));
                }
            });
            return found.stream()
                    .filter(each -> all || each.isOpen())
                    .sorted(Comparator.comparingLong(
                                    (Transaction each) -> each.isOpen() ? each.startTimeMs() : Long.MAX_VALUE)
                            .thenComparing(Transaction::id))
                    .toList();
        });
    }

    /** Fails if the id does not exist. */
    public static Transaction describe(AdminSession session, String id) {
        return session.retrying(() -> describe(session, coordinator(session, id), List.of(id))).stream()
                .findFirst()
                .orElseThrow(() -> AdminErrors.failure(
                        ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, "The transactional id " + id + " does not exist."));
    }

    /** Omits the ids that do not exist. */
    private static List<Transaction> describe(AdminSession session, int node, List<String> ids) {
        return session
                .send(
                        node,
                        new DescribeTransactionsRequest().setTransactionalIds(ids),
                        DescribeTransactionsResponse.class)
                .transactionStates()
                .stream()
                .filter(state -> state.errorCode() != ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code())
                .map(state -> read(state, node))
                .toList();
    }

    private static Transaction read(TransactionState state, int coordinator) {
        AdminErrors.check(state.errorCode(), null, "describe the transactional id " + state.transactionalId());
        return new Transaction(
                state.transactionalId(),
                state.transactionState(),
                state.producerId(),
                state.producerEpoch(),
                state.transactionStartTimeMs(),
                state.transactionTimeoutMs(),
                state.topics().stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(index -> new TopicPartition(topic.topic(), index)))
                        .sorted(Topics.ORDER)
                        .toList(),
                coordinator);
    }

    /**
     * Fences the producer, which makes the coordinator abort its transaction. Kafka's request cannot name a transaction, so each
     * attempt first checks that this one is still ongoing.
     */
    public static void abort(AdminSession session, Transaction transaction) {
        String id = transaction.id();
        session.retrying(() -> {
            Transaction now = describe(session, id);
            if (!now.continues(transaction)) {
                throw CommandException.failed(
                        "That transaction of " + id + " is no longer ongoing. See rowlock transaction describe.");
            }
            short error = session.send(
                            now.coordinator(),
                            new InitProducerIdRequest().setTransactionalId(id).setTransactionTimeoutMs(now.timeoutMs()),
                            InitProducerIdResponse.class)
                    .errorCode();
            // The coordinator may send this error while it writes the abort's markers, but also during a commit.
            if (error != ErrorCode.CONCURRENT_TRANSACTIONS.code()
                    || !describe(session, id).state().endsWith("Abort")) {
                AdminErrors.check(error, null, "abort the transaction of " + id);
            }
            return now;
        });
    }

    private static int coordinator(AdminSession session, String id) {
        FindCoordinatorRequest request =
                new FindCoordinatorRequest().setKeyType(TRANSACTION_COORDINATOR).setCoordinatorKeys(List.of(id));
        FindCoordinatorResponse.Coordinator found = session.sendToAny(request, FindCoordinatorResponse.class)
                .coordinators()
                .get(0);
        AdminErrors.check(
                found.errorCode(), found.errorMessage(), "find the coordinator of the transactional id " + id);
        return found.nodeId();
    }
}
