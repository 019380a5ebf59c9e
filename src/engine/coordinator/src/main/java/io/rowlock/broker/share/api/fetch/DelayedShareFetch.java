package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.share.ShareFetcher;
import io.rowlock.broker.share.SharePartition;
import io.rowlock.broker.share.SharePartitions;
import io.rowlock.broker.share.ShareRead;
import io.rowlock.broker.share.api.fetch.ShareSession.Member;
import io.rowlock.broker.share.records.AcquireRequest;
import io.rowlock.broker.share.records.AcquiredRange;
import io.rowlock.log.file.FileRecords;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareFetchRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The fetching part of one ShareFetch. It joins the queues of its share-partitions, and reads from each that gives it a turn. It ends
 * when it has records or an error, or when its wait has passed. Confined to the connection's event loop, except where noted.
 */
final class DelayedShareFetch implements ShareFetcher {
    static final byte RECORD_LIMIT = 1;

    /** The outcome for one partition. The response takes over the reference of {@code records}. */
    record Result(ErrorCode error, List<AcquiredRange> acquired, FileRecords records) {
        static final Result NOTHING = of(ErrorCode.NONE);

        static Result of(ErrorCode error) {
            return new Result(error, List.of(), FileRecords.empty());
        }
    }

    private final RequestContext context;
    private final ShareRequests requests;
    private final Member member;
    private final Duration maxWait;
    private final boolean recordLimit;
    private final int batchSize;
    private int minBytes;
    private int bytesLeft;
    private long recordsLeft;

    /** The joined share-partitions, each with the round that confirms its delivery. */
    private final Map<SharePartition, Long> joined = new LinkedHashMap<>();

    /** The bytes that were left unread because of {@link #minBytes}. */
    private final Map<SharePartition, Long> unread = new HashMap<>();

    private final Queue<SharePartition> offered = new ConcurrentLinkedQueue<>();
    private final Queue<SharePartition> turns = new ArrayDeque<>();
    private final Map<PartitionId, Result> results = new LinkedHashMap<>();
    private final List<SharePartition> delivering = new ArrayList<>();
    private final CompletableFuture<Map<PartitionId, Result>> outcome = new CompletableFuture<>();
    private Scheduler.@Nullable Timer timer;
    private boolean reading;
    private boolean expired;
    private volatile boolean ended;
    private volatile boolean aborted;

    DelayedShareFetch(
            RequestContext context, ShareRequests requests, Member member, ShareFetchRequest request, int maxBytes) {
        this.context = context;
        this.requests = requests;
        this.member = member;
        this.maxWait = Duration.ofMillis(request.maxWaitMs());
        this.recordLimit = request.shareAcquireMode() == RECORD_LIMIT;
        this.batchSize = request.batchSize();
        this.bytesLeft = Math.max(0, Math.min(maxBytes, request.maxBytes()));
        this.minBytes = Math.min(request.minBytes(), bytesLeft);
        this.recordsLeft = request.maxRecords();
    }

    /**
     * Completes on the event loop, with the partitions that have records or an error.
     *
     * @param partitions each with whether it is new in the session
     */
    CompletionStage<Map<PartitionId, Result>> start(Map<PartitionId, Boolean> partitions) {
        partitions.forEach(this::join);
        if (joined.isEmpty()) {
            end();
        } else {
            context.markDelayed();
            timer = context.scheduler().schedule(results.isEmpty() ? maxWait : Duration.ZERO, this::expire);
        }
        return outcome;
    }

    private void join(PartitionId id, boolean isNew) {
        ErrorCode error = requests.checkTopic(context, id.topicId());
        if (error == ErrorCode.NONE) {
            SharePartitions.Lookup found = requests.partitions().forFetch(member.keyOf(id));
            SharePartition partition = found.partition();
            if (partition != null) {
                joined.put(partition, partition.join(this, isNew));
                return;
            }
            error = found.error();
        }
        results.put(id, Result.of(error));
    }

    /** Any thread. */
    @Override
    public void onTurn(SharePartition partition) {
        offered.add(partition);
        context.execute(this::poll);
    }

    /** Any thread. */
    @Override
    public void onClosed(SharePartition partition, ErrorCode error) {
        context.execute(() -> {
            if (ended || delivering.contains(partition) || joined.remove(partition) == null) {
                return;
            }
            if (error == ErrorCode.NONE) {
                join(idOf(partition), false);
            } else {
                results.put(idOf(partition), Result.of(error));
            }
            poll();
        });
    }

    /** Ends the fetch without records. Any thread. */
    void abort() {
        aborted = true;
        if (!ended) {
            context.execute(this::poll);
        }
    }

    private void expire() {
        expired = true;
        acceptAnySize();
        poll();
    }

    private void acceptAnySize() {
        minBytes = 0;
        if (!ended) {
            joined.keySet().stream().filter(unread::containsKey).forEach(partition -> partition.join(this, false));
        }
        unread.clear();
    }

    /** Takes only the turns that are offered by now, so that skipping many aborted records cannot occupy the event loop. */
    private void poll() {
        if (!ended && !reading) {
            for (SharePartition next = offered.poll(); next != null; next = offered.poll()) {
                turns.add(next);
            }
            takeTurns();
        }
    }

    private void takeTurns() {
        while (!reading && !aborted && !turns.isEmpty() && recordsLeft > 0) {
            SharePartition partition = turns.remove();
            if (!requests.mayStillRead(context, member, idOf(partition).topicId())) {
                // The client's next request receives the error.
                aborted = true;
                break;
            }
            ShareRead read = partition.plan((int) recordsLeft);
            if (read == null) {
                partition.pass(this);
            } else if (read.needsDisk()) {
                readFromDisk(partition, read);
            } else {
                onRead(partition, read, read.run(bytesLeft, delivering.isEmpty()));
            }
        }
        if (reading) {
            return;
        }
        if (aborted || expired || !results.isEmpty()) {
            end();
        } else if (!offered.isEmpty()) {
            context.execute(this::poll);
        }
    }

    private void readFromDisk(SharePartition partition, ShareRead read) {
        reading = true;
        int maxBytes = bytesLeft;
        boolean first = delivering.isEmpty();
        requests.partitions().readers().execute(() -> {
            ErrorCode error = read.run(maxBytes, first);
            context.execute(() -> {
                reading = false;
                onRead(partition, read, error);
                read.afterDownload(() -> context.execute(() -> requestTurn(partition)));
                takeTurns();
            });
        });
    }

    private void requestTurn(SharePartition partition) {
        if (!ended && joined.containsKey(partition) && !delivering.contains(partition)) {
            partition.join(this, false);
        }
    }

    private void onRead(SharePartition partition, ShareRead read, ErrorCode error) {
        List<AcquiredRange> acquired = List.of();
        if (error != ErrorCode.NONE) {
            results.putIfAbsent(idOf(partition), Result.of(error));
        } else if (aborted || !hasMinBytes(partition, read)) {
            partition.pass(this);
        } else {
            acquired = partition.acquire(
                    this, new AcquireRequest(member.memberId(), (int) recordsLeft, recordLimit, batchSize), read);
        }
        FileRecords records = read.take(acquired);
        if (!acquired.isEmpty()) {
            results.put(idOf(partition), new Result(ErrorCode.NONE, acquired, records));
            delivering.add(partition);
            bytesLeft = Math.max(0, bytesLeft - records.sizeInBytes());
            recordsLeft -= acquired.stream().mapToLong(AcquiredRange::size).sum();
        }
    }

    private boolean hasMinBytes(SharePartition partition, ShareRead read) {
        if (minBytes <= 1) {
            return true;
        }
        unread.put(partition, read.availableBytes());
        if (unread.values().stream().mapToLong(Long::longValue).sum() < minBytes) {
            return false;
        }
        unread.remove(partition);
        acceptAnySize();
        return true;
    }

    private void end() {
        ended = true;
        context.markResumed();
        if (timer != null) {
            timer.cancel();
        }
        joined.keySet().forEach(partition -> partition.leave(this));
        List<CompletableFuture<ErrorCode>> confirmations = delivering.stream()
                .map(partition -> partition
                        .confirmDelivery(Objects.requireNonNull(joined.get(partition)))
                        .toCompletableFuture())
                .toList();
        CompletionStage<Void> all = CompletableFuture.allOf(confirmations.toArray(CompletableFuture<?>[]::new));
        if (confirmations.stream().allMatch(CompletableFuture::isDone)) {
            complete(confirmations);
        } else {
            all.thenRunAsync(() -> complete(confirmations), context);
        }
    }

    private void complete(List<CompletableFuture<ErrorCode>> confirmations) {
        for (int i = 0; i < delivering.size(); i++) {
            SharePartition partition = delivering.get(i);
            Result result = Objects.requireNonNull(results.get(idOf(partition)));
            if (confirmations.get(i).join() == ErrorCode.NONE && !aborted) {
                partition.log().traffic().recordOut(result.records().sizeInBytes());
            } else {
                results.remove(idOf(partition));
                result.records().release();
                partition.cancel(member.memberId(), result.acquired());
            }
        }
        outcome.complete(results);
    }

    private static PartitionId idOf(SharePartition partition) {
        return partition.log().key().id();
    }
}
