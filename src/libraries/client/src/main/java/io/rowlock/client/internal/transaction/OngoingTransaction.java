package io.rowlock.client.internal.transaction;

import io.rowlock.client.ClientException;
import io.rowlock.client.GroupMetadata;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.ProducerFencedException;
import io.rowlock.client.RefusedException;
import io.rowlock.client.SentRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.TransactionAbortedException;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.consumer.MemberAssignments;
import io.rowlock.client.internal.producer.Sender;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One transaction, from its beginning until the coordinator has confirmed its end. Confined to the client's event loop.
 *
 * <p>Its first failure fails all unsent records. A commit or an abort waits until no batch is in flight, so that no
 * record reaches the next transaction. Each abort leads to a new epoch. A commit without a response is repeated before
 * the next transaction, and becomes an abort only if the coordinator rejects it.
 */
public final class OngoingTransaction {

    private final TransactionRequests requests;
    private final Sender sender;
    private final ClientLoop loop;

    /** V1: the partitions that the coordinator has added. */
    private final Set<TopicPartition> added = new HashSet<>();

    /** V1: the partitions that have records and are not added yet. */
    private final Set<TopicPartition> wanted = new HashSet<>();

    /** The last request to a coordinator. Requests run in order, so a retry never overwrites later offsets. Never fails. */
    private CompletionStage<Void> lastRequest = CompletableFuture.completedFuture(null);

    /** Whether the coordinator may know of the transaction. */
    private boolean isStarted;

    /** The reason for the abort. Null while the transaction can commit. */
    private @Nullable ClientException failure;

    /** The latest attempt to end the transaction. Null while it is open. */
    private @Nullable CompletableFuture<Void> ending;

    /** Whether a commit request was sent, and no abort is confirmed. */
    private boolean mayBeCommitted;

    OngoingTransaction(TransactionRequests requests, Sender sender, ClientLoop loop) {
        this.loop = loop;
        this.requests = requests;
        this.sender = sender;
    }

    public CompletionStage<SentRecord> send(OutgoingRecord record) {
        RuntimeException rejection = rejection();
        return rejection != null
                ? CompletableFuture.failedFuture(rejection)
                : sender.sendNow(record).whenComplete((sent, why) -> failIf(why));
    }

    public CompletionStage<Void> sendOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, GroupMetadata group) {
        RuntimeException rejection = rejection();
        if (rejection != null) {
            return CompletableFuture.failedFuture(rejection);
        }
        return offsets.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : enqueue(() -> requests.commitOffsets(offsets, group, this::failure)
                        .thenRun(() -> MemberAssignments.requireAssigned(group, offsets.keySet())));
    }

    private @Nullable RuntimeException rejection() {
        return isOpen() ? failure : new IllegalStateException("the transaction has ended: begin another one");
    }

    /** Returns whether the partition is part of the transaction. Otherwise adds it, and wakes the sender afterwards. */
    boolean admits(TopicPartition partition) {
        isStarted = true;
        if (requests.isV2() || added.contains(partition)) {
            return true;
        }
        if (wanted.add(partition) && wanted.size() == 1) {
            addWanted();
        }
        return false;
    }

    private void addWanted() {
        // In a later task, so that one request has all partitions that the sender finds in its current run.
        enqueue(() -> loop.call(() -> {
            Set<TopicPartition> partitions = Set.copyOf(wanted);
            return requests.addPartitions(partitions, this::failure).thenRun(() -> {
                added.addAll(partitions);
                wanted.removeAll(partitions);
                if (!wanted.isEmpty()) {
                    addWanted();
                }
                sender.wake();
            });
        }));
    }

    private CompletionStage<Void> enqueue(Supplier<CompletionStage<Void>> request) {
        isStarted = true;
        CompletionStage<Void> result = lastRequest.thenCompose(before -> request.get());
        lastRequest = result.handle((done, why) -> {
            failIf(why);
            return null;
        });
        return result;
    }

    /** Makes the transaction abort, and fails its unsent records. Only the first failure is retained. */
    void failIf(@Nullable Throwable why) {
        if (why != null && failure == null) {
            Throwable cause = ClientLoop.unwrap(why);
            failure = cause instanceof ClientException known
                    ? known
                    : ApiAccess.get().failure(cause.toString(), cause);
            sender.wake();
        }
    }

    @Nullable
    ClientException failure() {
        return failure;
    }

    boolean isOpen() {
        return ending == null;
    }

    public CompletionStage<Void> commit() {
        return end().handle((done, thrown) -> {
            Throwable endFailure = thrown == null ? null : ClientLoop.unwrap(thrown);
            Throwable why = failure != null ? failure : endFailure;
            if (endFailure instanceof ProducerFencedException fenced) {
                throw fenced;
            } else if (why == null) {
                return null;
            } else if (mayBeCommitted) {
                throw ApiAccess.get().commitUnknown("the outcome of the commit is unknown: " + why.getMessage(), why);
            }
            throw new TransactionAbortedException("the transaction is aborted: " + why.getMessage(), why);
        });
    }

    public CompletionStage<Void> abort() {
        if (isOpen()) {
            failIf(new TransactionAbortedException("the application aborted the transaction", null));
        } else if (failure == null || mayBeCommitted) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    "cannot abort a transaction that may be committed: call commit for its outcome"));
        }
        return end();
    }

    /** Commits unless the transaction has failed, and aborts otherwise. Tries again if the previous attempt failed. */
    CompletionStage<Void> end() {
        if (ending == null || ending.isCompletedExceptionally()) {
            ending = sender.flush()
                    .thenCompose(flushed -> lastRequest)
                    .thenCompose(idle -> sendEnd())
                    .toCompletableFuture();
        }
        return ending;
    }

    private CompletionStage<Void> sendEnd() {
        if (!isStarted) {
            return CompletableFuture.completedFuture(null);
        }
        boolean commit = failure == null;
        mayBeCommitted |= commit;
        return requests.end(commit).thenRun(() -> mayBeCommitted = commit).exceptionallyCompose(why -> {
            if (!(ClientLoop.unwrap(why) instanceof RefusedException rejection)) {
                return CompletableFuture.failedFuture(why);
            }
            if (commit) {
                failure = rejection;
                return sendEnd();
            }
            // The coordinator does not know the transaction, or the producer id has expired.
            requests.requireNewEpoch();
            return CompletableFuture.completedFuture(null);
        });
    }
}
