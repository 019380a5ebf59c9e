package io.rowlock.client.internal.share;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.RetriableClientException;
import io.rowlock.client.internal.group.TopicIdPartition;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.BrokerGoneException;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.network.ConnectionTag;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.net.peer.ReceivedRecords;
import io.rowlock.ports.Backoff;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ShareAcknowledgeRequest;
import io.rowlock.protocol.message.ShareAcknowledgeResponse;
import io.rowlock.protocol.message.ShareFetchRequest;
import io.rowlock.protocol.message.ShareFetchRequest.FetchPartition;
import io.rowlock.protocol.message.ShareFetchRequest.FetchTopic;
import io.rowlock.protocol.message.ShareFetchRequest.ForgottenTopic;
import io.rowlock.protocol.message.ShareFetchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The share session with one leader. Its requests have consecutive epochs, so one is in flight at a time. Acknowledgements have their own
 * requests, because a fetch would delay their confirmation while it waits for records. Confined to the client's event loop.
 */
final class ShareSession {

    /** The parts that all sessions of a consumer share. */
    record Context(
            ShareConsumerConfig config,
            String memberId,
            GroupSettings settings,
            HeldRecords held,
            ConnectionTag tag,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop,
            Runnable wake,
            Consumer<ClientException> onFatalError) {}

    private static final System.Logger LOG = System.getLogger(ShareSession.class.getName());

    private static final int OPEN_EPOCH = 0;
    private static final int CLOSE_EPOCH = -1;

    /** Makes the broker acquire no more than the requested number of records (KIP-1206). */
    private static final byte RECORD_LIMIT_MODE = 1;

    /** Limits a fetch's wait while records are held, because their acknowledgements queue behind it. */
    private static final long HOLDING_WAIT_MILLIS_MAX = 100;

    private static final Set<ErrorCode> FATAL = Set.of(
            ErrorCode.GROUP_AUTHORIZATION_FAILED,
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ErrorCode.UNSUPPORTED_VERSION,
            ErrorCode.INVALID_REQUEST);

    /** After these, this broker no longer has the partition's locks. */
    private static final Set<ErrorCode> MOVED = Set.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID);

    private final int node;
    private final Context context;
    private final ClientLoop loop;
    private final Backoff backoff;
    private PendingAcknowledgements pending = new PendingAcknowledgements();
    /** The partitions that the broker has in the session. */
    private Map<TopicIdPartition, TopicPartition> partitions = Map.of();

    private int epoch = OPEN_EPOCH;
    private long lockNanos;
    private int requested;
    private long requestedBytes;
    private int failures;
    /** Whether a request is in flight, or the pause after it has not ended. */
    private boolean isBusy;

    private boolean isFetchNext;

    ShareSession(int node, Context context) {
        this.node = node;
        this.context = context;
        this.loop = context.loop();
        this.backoff =
                new Backoff(context.client().retryBackoff(), context.client().retryBackoffMax());
    }

    /** Returns the lock duration in the last response. */
    long lockNanos() {
        return lockNanos;
    }

    /** Returns the number of records that the fetch in flight may acquire. */
    int requested() {
        return requested;
    }

    /** Whether the broker has the partition in this session. */
    boolean has(TopicIdPartition partition) {
        return partitions.containsKey(partition);
    }

    /** Queues an acknowledgement for the next call of {@link #poll}. */
    CompletableFuture<Void> add(Acknowledgement acknowledgement) {
        pending.add(acknowledgement);
        return acknowledgement.result();
    }

    /** Sends the next request, if one is due. Fetches and acknowledgements alternate, so that neither starves. */
    void poll(Map<TopicIdPartition, TopicPartition> assigned, int recordsMax, long bytesMax) {
        boolean canFetch = recordsMax > 0 && !assigned.isEmpty();
        if (isBusy) {
            return;
        }
        if (canFetch && (pending.isEmpty() || isFetchNext)) {
            isFetchNext = false;
            requested = recordsMax;
            requestedBytes = Math.max(1, bytesMax);
            run(broker -> (epoch == OPEN_EPOCH
                            ? context.settings().ensureOn(broker)
                            : CompletableFuture.<Void>completedFuture(null))
                    .thenCompose(ready -> fetch(broker, assigned, recordsMax)));
        } else if (!pending.isEmpty()) {
            isFetchNext = true;
            run(broker -> acknowledge(broker, epoch));
        }
    }

    /** Sends the remaining acknowledgements, and ends the session. Returns true when that is done. */
    boolean close() {
        if (!isBusy && epoch != OPEN_EPOCH) {
            if (pending.isEmpty()) {
                run(broker -> acknowledge(broker, CLOSE_EPOCH).whenComplete((done, failure) -> epoch = OPEN_EPOCH));
            } else {
                poll(Map.of(), 0, 0);
            }
        }
        return epoch == OPEN_EPOCH && requested == 0;
    }

    /** @param exchange completes with the pause before the next request */
    private void run(Function<BrokerConnection, CompletionStage<Duration>> exchange) {
        isBusy = true;
        BrokerConnection broker = context.cluster().node(node, context.tag());
        CompletionStage<Duration> running = broker == null
                ? CompletableFuture.failedFuture(new BrokerGoneException("broker " + node))
                : exchange.apply(broker);
        ClientLoop.whenDone(running, (pause, failure) -> {
            requested = 0;
            if (failure != null) {
                reset(failure);
            }
            Duration wait = failure == null ? pause : nextBackoff();
            isBusy = !wait.isZero();
            if (isBusy) {
                loop.schedule(wait, () -> {
                    isBusy = false;
                    context.wake().run();
                });
            }
            context.wake().run();
        });
    }

    private Duration nextBackoff() {
        return backoff.pause(++failures, loop.random());
    }

    private Duration pauseAfter(boolean hasFailed, int throttleMillis) {
        failures = hasFailed ? failures : 0;
        return Duration.ofMillis(throttleMillis).plus(hasFailed ? nextBackoff() : Duration.ZERO);
    }

    /** Forgets the session and its locks. The next fetch opens a new one. */
    void reset(Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "The share session with broker {0} has ended: {1}", node, failure);
        epoch = OPEN_EPOCH;
        partitions = Map.of();
        ClientException lost = sessionLost(failure);
        context.held().drop(this, lost);
        takePending().all().forEach(each -> each.result().completeExceptionally(lost));
        if (failure instanceof ClientException rejection) {
            context.onFatalError().accept(rejection);
        } else if (failure instanceof Error) {
            context.onFatalError()
                    .accept(ApiAccess.get().failure("the share consumer has failed with " + failure, failure));
        } else {
            context.cluster().refresh();
        }
    }

    private ClientException sessionLost(Throwable cause) {
        return ApiAccess.get()
                .failure(
                        "the record may be delivered again, because the share session with broker " + node
                                + " has ended: " + cause.getMessage(),
                        cause);
    }

    private PendingAcknowledgements takePending() {
        PendingAcknowledgements taken = pending;
        pending = new PendingAcknowledgements();
        return taken;
    }

    private CompletionStage<Duration> fetch(
            BrokerConnection broker, Map<TopicIdPartition, TopicPartition> assigned, int recordsMax) {
        long waitMax =
                pending.isEmpty() ? context.held().hasAny(this) ? HOLDING_WAIT_MILLIS_MAX : Integer.MAX_VALUE : 0;
        long waitMillis = Math.min(waitMax, context.config().fetch().maxWait().toMillis());
        ShareFetchRequest request = new ShareFetchRequest()
                .setGroupId(context.config().groupId())
                .setMemberId(context.memberId())
                .setShareSessionEpoch(epoch)
                .setMaxWaitMs((int) waitMillis)
                .setMinBytes(context.config().fetch().minBytes())
                .setMaxBytes((int) Math.min(context.config().fetch().maxBytes(), requestedBytes))
                .setMaxRecords(recordsMax)
                .setBatchSize(recordsMax)
                .setShareAcquireMode(RECORD_LIMIT_MODE)
                .setTopics(TopicIdPartition.toTopics(
                        difference(assigned, partitions),
                        (id, indexes) -> new FetchTopic()
                                .setTopicId(id)
                                .setPartitions(indexes.stream()
                                        .map(index -> new FetchPartition().setPartitionIndex(index))
                                        .toList())))
                .setForgottenTopicsData(TopicIdPartition.toTopics(
                        difference(partitions, assigned),
                        (id, indexes) -> new ForgottenTopic().setTopicId(id).setPartitions(indexes)));
        partitions = assigned;
        return broker.send(
                        ClientApi.SHARE_FETCH,
                        request,
                        ShareFetchResponse.class,
                        context.client().requestTimeout().plusMillis(waitMillis))
                .thenCompose(response -> CompletableFuture.completedFuture(response)
                        .thenCompose(this::handleFetch)
                        .whenComplete((pause, failure) -> ReceivedRecords.release(response)));
    }

    private static List<TopicIdPartition> difference(
            Map<TopicIdPartition, TopicPartition> all, Map<TopicIdPartition, TopicPartition> without) {
        return all.keySet().stream().filter(id -> !without.containsKey(id)).toList();
    }

    private CompletionStage<Duration> handleFetch(ShareFetchResponse response) {
        advance(response.errorCode(), response.errorMessage(), response.acquisitionLockTimeoutMs());
        List<Acquisition> acquired = new ArrayList<>();
        boolean hasError = false;
        for (var topic : response.responses()) {
            for (var data : topic.partitions()) {
                TopicIdPartition id = new TopicIdPartition(topic.topicId(), data.partitionIndex());
                TopicPartition partition = partitions.get(id);
                ErrorCode error = ErrorCode.forCode(data.errorCode());
                if (FATAL.contains(error)) {
                    throw ApiAccess.get().refused(error, describe(partition, error, data.errorMessage()));
                } else if (error != ErrorCode.NONE) {
                    LOG.log(
                            System.Logger.Level.DEBUG,
                            "Failed to fetch, retrying: {0}",
                            describe(partition, error, data.errorMessage()));
                    hasError = true;
                    context.cluster().refresh();
                } else if (partition != null && !data.acquiredRecords().isEmpty()) {
                    acquired.add(new Acquisition(id, partition, data));
                }
            }
        }
        Duration pause = pauseAfter(hasError && acquired.isEmpty(), response.throttleTimeMs());
        long roomBytes = Math.max(requestedBytes, context.held().roomBytes());
        Runnable decode = () -> {
            long room = roomBytes;
            for (Acquisition each : acquired) {
                room = each.decode(room);
            }
        };
        boolean isSlow = acquired.stream().anyMatch(Acquisition::isCompressed);
        return loop.onLoop(CompletableFuture.runAsync(decode, isSlow ? loop.workers() : Runnable::run))
                .thenApply(done -> {
                    for (Acquisition each : acquired) {
                        context.held().add(each, this);
                        each.gaps(loop.now() + lockNanos).forEach(pending::add);
                    }
                    return pause;
                });
    }

    /** Moves to the next epoch, or throws the response's error. */
    private void advance(short code, @Nullable String message, int lockMillis) {
        ErrorCode error = ErrorCode.forCode(code);
        if (error != ErrorCode.NONE) {
            String problem = describe("share group " + context.config().groupId(), error, message);
            throw FATAL.contains(error)
                    ? ApiAccess.get().refused(error, problem)
                    : new RetriableClientException(problem, null);
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        lockNanos = lockMillis > 0 ? TimeUnit.MILLISECONDS.toNanos(lockMillis) : lockNanos;
    }

    private static String describe(@Nullable Object subject, ErrorCode error, @Nullable String message) {
        return subject + ": " + error + ", "
                + (message == null || message.isEmpty() ? error.defaultMessage() : message);
    }

    private CompletionStage<Duration> acknowledge(BrokerConnection broker, int withEpoch) {
        PendingAcknowledgements taken = takePending();
        List<Acknowledgement> sent = taken.all();
        ShareAcknowledgeRequest request = new ShareAcknowledgeRequest()
                .setGroupId(context.config().groupId())
                .setMemberId(context.memberId())
                .setShareSessionEpoch(withEpoch)
                .setIsRenewAck(sent.stream().anyMatch(each -> each.type() == Acknowledgement.RENEW))
                .setTopics(taken.toTopics());
        return broker.send(
                        ClientApi.SHARE_ACKNOWLEDGE,
                        request,
                        ShareAcknowledgeResponse.class,
                        context.client().requestTimeout())
                .thenApply(response -> handleAcknowledge(response, sent))
                .whenComplete((pause, failure) -> {
                    if (failure != null) {
                        // The reset fails them.
                        sent.forEach(pending::add);
                    }
                });
    }

    private Duration handleAcknowledge(ShareAcknowledgeResponse response, List<Acknowledgement> sent) {
        advance(response.errorCode(), response.errorMessage(), response.acquisitionLockTimeoutMs());
        Map<TopicIdPartition, ErrorCode> errors = new HashMap<>();
        response.responses()
                .forEach(topic -> topic.partitions()
                        .forEach(data -> errors.put(
                                new TopicIdPartition(topic.topicId(), data.partitionIndex()),
                                ErrorCode.forCode(data.errorCode()))));
        boolean retries = false;
        for (Acknowledgement each : sent) {
            ErrorCode error = errors.getOrDefault(each.partition(), ErrorCode.UNKNOWN_SERVER_ERROR);
            if (error == ErrorCode.NONE) {
                each.result().complete(null);
            } else if (error.isRetriable() && !MOVED.contains(error) && loop.now() - each.deadlineNanos() < 0) {
                pending.add(each);
                retries = true;
            } else {
                each.result()
                        .completeExceptionally(ApiAccess.get()
                                .refused(error, describe("the record may be delivered again", error, null)));
            }
        }
        return pauseAfter(retries, response.throttleTimeMs());
    }
}
