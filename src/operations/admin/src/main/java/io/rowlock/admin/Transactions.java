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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lists, describes and aborts transactions. */
public final class Transactions {

    private static final String ONGOING = "Ongoing";
    private static final List<String> OPEN_STATES = List.of(ONGOING, "PrepareCommit", "PrepareAbort");
    private static final byte TRANSACTION_COORDINATOR = 1;
    private static final int IDS_PER_REQUEST = 1_000;
    private static final long ANY_DURATION = -1;
    private static final Comparator<Transaction> ORDER = Comparator.comparingLong(
                    (Transaction each) -> each.isOpen() ? each.startTimeMs() : Long.MAX_VALUE)
            .thenComparing(Transaction::id);

    private Transactions() {}

    public static boolean isOpen(String state) {
        return OPEN_STATES.contains(state);
    }

    /**
     * The state of a transactional id.
     *
     * @param partitions in the order of the coordinator's response
     */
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
            return Transactions.isOpen(state);
        }

        /** Whether the transaction has no decision yet. */
        public boolean isOngoing() {
            return state.equals(ONGOING);
        }

        /** Returns the age of an open transaction. It is never negative, although the coordinator's clock may be ahead. */
        public long ageMs() {
            return Math.max(0, System.currentTimeMillis() - startTimeMs);
        }

        private boolean continues(Transaction earlier) {
            return isOngoing()
                    && producerId == earlier.producerId
                    && producerEpoch == earlier.producerEpoch
                    && startTimeMs == earlier.startTimeMs;
        }
    }

    /**
     * The transactions of the nodes that have responded.
     *
     * @param transactions the open ones first, oldest first
     * @param failures of the other nodes, as {@link AdminSession#gather} returns them
     */
    public record Listing(List<Transaction> transactions, Map<Integer, CommandException> failures) {}

    /** Returns the open transactions, oldest first. With {@code all}, the ids without one follow. Fails unless all nodes respond. */
    public static List<Transaction> list(AdminSession session, boolean all) {
        return session.retrying(() -> {
            Listing listing = gather(session, all, id -> true);
            AdminSession.requireAll(listing.failures());
            return listing.transactions();
        });
    }

    /** Like {@link #list}, but only for the selected ids, and without retries. */
    public static Listing gather(AdminSession session, boolean all, Predicate<String> selected) {
        Map<Integer, Queue<String>> ids = new TreeMap<>();
        Map<Integer, CommandException> failures = new TreeMap<>(session.gather(
                session.cluster().live(),
                node -> new ListTransactionsRequest()
                        .setStateFilters(all ? List.of() : OPEN_STATES)
                        .setDurationFilter(ANY_DURATION),
                ListTransactionsResponse.class,
                (node, response) -> {
                    AdminErrors.check(response.errorCode(), null, "list the transactions on node " + node);
                    response.transactionStates().stream()
                            .map(each -> each.transactionalId())
                            .filter(selected)
                            .forEach(id -> ids.computeIfAbsent(node, any -> new ArrayDeque<>())
                                    .add(id));
                }));
        List<Transaction> found = new ArrayList<>();
        while (!ids.isEmpty()) {
            failures.putAll(session.gather(
                    ids.keySet(),
                    node -> describeNext(Objects.requireNonNull(ids.get(node))),
                    DescribeTransactionsResponse.class,
                    (node, response) -> found.addAll(read(session, response, node))));
            ids.keySet().removeAll(failures.keySet());
            ids.values().removeIf(Queue::isEmpty);
        }
        // A transaction may have ended since it was listed.
        return new Listing(
                found.stream()
                        .filter(each -> all || each.isOpen())
                        .sorted(ORDER)
                        .toList(),
                failures);
    }

    /** Moves as many ids from the queue into a request as one may have. */
    private static DescribeTransactionsRequest describeNext(Queue<String> ids) {
        List<String> next = new ArrayList<>();
        while (next.size() < IDS_PER_REQUEST && !ids.isEmpty()) {
            next.add(ids.remove());
        }
        return new DescribeTransactionsRequest().setTransactionalIds(next);
    }

    /** Fails if the id does not exist. */
    public static Transaction describe(AdminSession session, String id) {
        return session.retrying(() -> {
            int node = coordinator(session, id);
            DescribeTransactionsRequest request = new DescribeTransactionsRequest().setTransactionalIds(List.of(id));
            return read(session, session.send(node, request, DescribeTransactionsResponse.class), node).stream()
                    .findFirst()
                    .orElseThrow(() -> AdminErrors.failure(
                            ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, "The transactional id " + id + " does not exist."));
        });
    }

    /** Omits the ids that do not exist. Partial results also omit those with another error, such as a new coordinator. */
    private static List<Transaction> read(AdminSession session, DescribeTransactionsResponse response, int node) {
        return response.transactionStates().stream()
                .filter(state -> session.allowsPartialResults()
                        ? state.errorCode() == ErrorCode.NONE.code()
                        : state.errorCode() != ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code())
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
