package io.rowlock.client.internal.producer;

import io.rowlock.client.Acks;
import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.SentRecord;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.metadata.TopicLeaders.Leader;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.BrokerGoneException;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives a producer: sends the ready batches to the partition leaders. It runs after every change: a new record, a
 * response, new metadata or a timer.
 *
 * <p>Confined to the client's event loop, except for {@link #send} and {@link #close}.
 */
public final class Sender {

    /** The number of deadline checks per delivery timeout, which sets the timeout's precision. */
    private static final int CHECKS_PER_TIMEOUT = 20;

    private static final Duration CHECK_INTERVAL_MIN = Duration.ofMillis(5);

    private final ProducerConfig config;
    private final ClientConfig client;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final ProducerSession ids;
    private final boolean isTransactional;
    private final SendBuffer buffer;
    private final RecordRouter router;
    private final ProduceResponseHandler responses;
    private final Map<Integer, BrokerSendState> targets = new HashMap<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final List<CompletableFuture<Void>> flushes = new ArrayList<>();
    private final Runnable metadataChanged = this::wake;
    private Scheduler.Timer deadlines = () -> false;
    private boolean deadlineCheckScheduled;
    private boolean runScheduled;
    private boolean closing;

    public Sender(ProducerConfig config, ClientConfig client, ClientMetadata cluster, ClientLoop loop) {
        this(config, client, cluster, loop, null);
    }

    /** @param transactions null unless the producer is transactional */
    public Sender(
            ProducerConfig config,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop,
            @Nullable ProducerSession transactions) {
        this.config = config;
        this.client = client;
        this.cluster = cluster;
        this.loop = loop;
        this.router = new RecordRouter(config, cluster, loop, this::failRecords);
        this.buffer = new SendBuffer(config.bufferBytes(), this::admit);
        this.isTransactional = transactions != null;
        this.ids = transactions != null ? transactions : new ProducerIdManager(client, cluster, loop, this::wake);
        this.responses = new ProduceResponseHandler(
                config, client, cluster, loop, ids, this::done, pause -> loop.schedule(pause, this::wake));
        loop.loop().execute(() -> cluster.addListener(metadataChanged));
    }

    /** Queues a record. Thread-safe. Completes on the event loop when the record is delivered or has failed. */
    public CompletionStage<SentRecord> send(OutgoingRecord record) {
        PendingRecord pending = pending(record);
        loop.loop().execute(() -> accept(pending));
        return pending.result();
    }

    /** Like {@link #send}, for callers on the event loop. A {@link #flush} that follows includes the record. */
    public CompletionStage<SentRecord> sendNow(OutgoingRecord record) {
        PendingRecord pending = pending(record);
        accept(pending);
        return pending.result();
    }

    /** Like {@link #send}, with one task on the event loop for all records. */
    public List<CompletionStage<SentRecord>> sendAll(List<OutgoingRecord> records) {
        long nowMillis = loop.clock().wallMillis();
        long deadlineNanos = loop.now() + config.deliveryTimeout().toNanos();
        List<PendingRecord> all = records.stream()
                .map(record -> new PendingRecord(record, nowMillis, deadlineNanos))
                .toList();
        loop.loop().execute(() -> all.forEach(this::accept));
        return all.stream()
                .<CompletionStage<SentRecord>>map(PendingRecord::result)
                .toList();
    }

    private PendingRecord pending(OutgoingRecord record) {
        return new PendingRecord(
                record,
                loop.clock().wallMillis(),
                loop.now() + config.deliveryTimeout().toNanos());
    }

    /** Completes when no record is queued or in flight, or when the sender has stopped. Never fails. */
    public CompletionStage<Void> flush() {
        CompletableFuture<Void> flushed = new CompletableFuture<>();
        flushes.add(flushed);
        completeFlushes();
        return flushed;
    }

    private void completeFlushes() {
        if (buffer.isEmpty() || drained.isDone()) {
            // In a later task, because the caller may be in the middle of a response.
            flushes.forEach(flushed -> loop.loop().execute(() -> flushed.complete(null)));
            flushes.clear();
        }
    }

    private void accept(PendingRecord record) {
        if (closing) {
            record.result().completeExceptionally(ApiAccess.get().failure("the producer is closed"));
        } else if (record.bytes() > config.recordBytesMax()) {
            record.result()
                    .completeExceptionally(ApiAccess.get()
                            .refused(
                                    ErrorCode.MESSAGE_TOO_LARGE,
                                    "the record has " + record.bytes() + " bytes, which is more than recordBytesMax ("
                                            + config.recordBytesMax() + ")"));
        } else {
            buffer.add(record);
            scheduleDeadlineCheck();
        }
    }

    /** Called when the buffer has space for the record. */
    private void admit(PendingRecord record) {
        loop.assertOwned();
        router.add(record);
        wake();
    }

    /** Schedules {@link #runOnce} behind the tasks queued on the loop, so that records sent together share a batch. */
    public void wake() {
        loop.assertOwned();
        if (!runScheduled) {
            runScheduled = true;
            loop.loop().execute(this::runOnce);
        }
    }

    private void runOnce() {
        loop.assertOwned();
        runScheduled = false;
        if (drained.isDone()) {
            // Nothing is retried after the close: the pending sends have already failed.
            return;
        }
        router.route();
        ClientException rejection = ids.takeError();
        if (rejection == null) {
            rejection = cluster.authenticationFailure();
        }
        if (rejection != null) {
            if (isTransactional) {
                failUnrouted(rejection);
            }
            for (PartitionQueue queue : router.queues()) {
                responses.failAll(queue, rejection);
            }
        } else if (!isIdempotent() || ids.current() != null) {
            sendReadyBatches();
        }
    }

    private boolean isIdempotent() {
        return config.acks() == Acks.ALL;
    }

    private void sendReadyBatches() {
        long now = loop.now();
        Map<Integer, ProduceRequestBatches> calls = new LinkedHashMap<>();
        for (PartitionQueue queue : router.queues()) {
            if (!queue.isReady(now) || !ids.admits(queue.topic(), queue.partition())) {
                continue;
            }
            Leader leader = router.leader(queue);
            if (!leader.isKnown() || cluster.node(leader.nodeId()) == null) {
                cluster.refresh();
                continue;
            }
            ProduceRequestBatches call = calls.computeIfAbsent(leader.nodeId(), id -> new ProduceRequestBatches());
            if (target(leader.nodeId()).canSend(now) && !call.isFull()) {
                call.add(queue, queue.startAttempt(isIdempotent() ? ids.current() : null));
            }
        }
        calls.forEach((node, call) -> {
            if (!call.parts().isEmpty()) {
                sendRequest(node, call);
            }
        });
    }

    private BrokerSendState target(int node) {
        return targets.computeIfAbsent(node, id -> new BrokerSendState());
    }

    private void sendRequest(int node, ProduceRequestBatches call) {
        BrokerSendState target = target(node);
        target.onRequestSent();
        CompletionStage<ProduceResponse> responding = encode(call).thenCompose(request -> {
            BrokerConnection broker = cluster.node(node);
            return broker == null
                    ? CompletableFuture.failedFuture(new BrokerGoneException("node " + node))
                    : broker.send(ids.produceApi(), request, ProduceResponse.class, client.requestTimeout());
        });
        ClientLoop.whenDone(responding, (response, failure) -> {
            target.onResponse();
            if (failure != null) {
                responses.handleFailure(call, failure);
            } else {
                throttle(target, response.throttleTimeMs());
                responses.handleResponse(call, response);
            }
            wake();
        });
    }

    /** Compression runs on a worker, because it is too slow for an event loop. */
    private CompletionStage<ProduceRequest> encode(ProduceRequestBatches call) {
        int timeoutMs = (int) client.requestTimeout().toMillis();
        Supplier<ProduceRequest> encoding = () -> {
            try {
                return call.encode(config, timeoutMs);
            } catch (RuntimeException | LinkageError e) {
                throw ApiAccess.get()
                        .failure("cannot encode records with compression " + config.compression() + ": " + e, e);
            }
        };
        return config.compression() == CompressionType.NONE
                ? CompletableFuture.supplyAsync(encoding, Runnable::run)
                : loop.runOnWorker(encoding);
    }

    private void throttle(BrokerSendState target, int pauseMs) {
        if (pauseMs > 0) {
            Duration pause = Duration.ofMillis(pauseMs);
            target.throttle(pause, loop.now());
            loop.schedule(pause, this::wake);
        }
    }

    /** Fails the records that wait for buffer space or for metadata. */
    private void failUnrouted(ClientException why) {
        buffer.takeWaiting().forEach(record -> record.result().completeExceptionally(why));
        failRecords(router.takeUnrouted(), why);
    }

    private void failRecords(List<PendingRecord> records, ClientException why) {
        records.forEach(record -> record.result().completeExceptionally(why));
        done(records);
    }

    private void done(List<PendingRecord> records) {
        loop.assertOwned();
        buffer.release(records);
        completeFlushes();
        if (closing && buffer.isEmpty()) {
            finish();
        }
    }

    private void scheduleDeadlineCheck() {
        if (!deadlineCheckScheduled) {
            deadlineCheckScheduled = true;
            Duration interval = config.deliveryTimeout().dividedBy(CHECKS_PER_TIMEOUT);
            deadlines = loop.schedule(
                    interval.compareTo(CHECK_INTERVAL_MIN) < 0 ? CHECK_INTERVAL_MIN : interval, this::checkDeadlines);
        }
    }

    private void checkDeadlines() {
        deadlineCheckScheduled = false;
        long now = loop.now();
        for (PendingRecord record : buffer.takeExpired(now)) {
            record.result().completeExceptionally(responses.late("the buffer was full"));
        }
        router.takeExpired(now).forEach((topic, records) -> responses.late(records, router.unroutedReason(topic)));
        router.queues().forEach(queue -> responses.checkDeadline(queue, now));
        if (!buffer.isEmpty()) {
            scheduleDeadlineCheck();
            wake();
        }
    }

    /** Rejects new records. Completes when all pending records are delivered or have failed, or after {@code limit}. */
    public CompletionStage<Void> close(Duration limit) {
        loop.loop().execute(() -> {
            closing = true;
            if (buffer.isEmpty()) {
                finish();
            } else {
                loop.schedule(limit, this::finish);
            }
        });
        return drained;
    }

    private void finish() {
        if (drained.complete(null)) {
            deadlines.cancel();
            ids.close();
            cluster.removeListener(metadataChanged);
            ClientException closed = ApiAccess.get().failure("the producer was closed before the record was delivered");
            failUnrouted(closed);
            router.queues().forEach(queue -> responses.abort(queue, closed));
        }
    }
}
