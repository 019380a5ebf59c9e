package io.rowlock.broker.partition;

import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Those who deleted records under one leadership, and wait until no replica that may lead next could bring them back. Confined to
 * the partition's owner.
 */
final class PendingDeleteRecords {

    private record Request(long offset, CompletableFuture<DeleteRecordsOutcome> outcome) {}

    private final List<Request> waiting = new ArrayList<>();

    /** @param outcome whoever completes it himself, because his time is up, waits no more */
    void add(long offset, CompletableFuture<DeleteRecordsOutcome> outcome) {
        waiting.removeIf(each -> each.outcome().isDone());
        waiting.add(new Request(offset, outcome));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** All those replicas begin at {@code lowest} or later. */
    void completeUpTo(long lowest) {
        List<Request> met =
                waiting.stream().filter(each -> each.offset() <= lowest).toList();
        waiting.removeAll(met);
        met.forEach(each -> each.outcome().complete(new DeleteRecordsOutcome(ErrorCode.NONE, lowest)));
    }

    /** The leadership is over, and the next leader has to be asked. */
    void failAll(ErrorCode error) {
        List<Request> left = List.copyOf(waiting);
        waiting.clear();
        left.forEach(each -> each.outcome().complete(DeleteRecordsOutcome.failed(error)));
    }
}
