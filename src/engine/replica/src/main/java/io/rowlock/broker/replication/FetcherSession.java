package io.rowlock.broker.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.partition.fetch.ArrivalsField;
import io.rowlock.broker.partition.fetch.FetchPosition;
import io.rowlock.log.epoch.EpochEnd;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchRequest.ForgottenTopic;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The follower's state of an incremental fetch session with one leader. Decides what to fetch and when. Does no I/O and
 * uses no timers, so that a test can drive it. Not thread-safe.
 *
 * <p>A fetch offset acknowledges all earlier records. A partition whose records are still being written or synced is
 * therefore paused: requests omit it, and the leader sends nothing for it.
 *
 * <p>The other partitions continue. One request waits at the leader for data. When there is a new offset to
 * acknowledge, a second request follows and ends the wait of the first. Acknowledgements linger briefly while other
 * partitions are still being written, so that 1,000 syncs do not cause 1,000 requests.
 */
final class FetcherSession {

    /** How long an acknowledgement waits for those of other partitions. */
    static final long LINGER_NANOS = 1_000_000;

    /** One request waits for data, and one acknowledges. */
    static final int IN_FLIGHT_MAX = 2;

    /**
     * About 0.5 MB, which a connection sends without delaying the next request. Further partitions go into that
     * request.
     */
    static final int PARTITIONS_PER_REQUEST_MAX = 10_000;

    private static final int NO_SESSION = 0;
    private static final int EPOCH_OF_NEW_SESSION = 0;
    private static final long NEVER = Long.MAX_VALUE;

    /** The time at which to send the next request. */
    sealed interface SendTime {
        record Now() implements SendTime {}

        /** Not before this monotonic time. */
        record At(long nanos) implements SendTime {}

        /** Not before the next event. */
        record Wait() implements SendTime {}
    }

    /** The outcome of a fetch request. */
    sealed interface Outcome {
        /** The partitions' results, in response order. */
        record Results(List<FetchPartitionResult> results) implements Outcome {}

        /** The leader no longer has the session. The next request starts a new one. */
        record SessionLost() implements Outcome {}

        /** The leader rejects this node, at least for now. The next request starts a new session. */
        record Rejected(ErrorCode error) implements Outcome {}
    }

    private static final class PartitionState {
        final PartitionId id;
        FetchPosition position;
        /** Whether the partition is in the leader's session. */
        boolean inSession;
        /**
         * Whether a result is being processed. The leader sends nothing for the partition until a request lists it
         * again.
         */
        boolean paused;
        /** The numbers of the first and the last request that listed the partition. */
        long firstRequest = NEVER;

        long lastRequest = NEVER;

        PartitionState(PartitionId id, FetchPosition position) {
            this.id = id;
            this.position = position;
        }
    }

    private record Sent(long number, boolean full) {}

    private final FetcherLimits limits;
    private final Map<PartitionId, PartitionState> followed = new LinkedHashMap<>();
    private final Set<PartitionState> toSend = new LinkedHashSet<>();
    private final Set<PartitionId> toForget = new LinkedHashSet<>();
    private final Deque<Sent> inFlight = new ArrayDeque<>();

    private int sessionId = NO_SESSION;
    private int sessionEpoch = EPOCH_OF_NEW_SESSION;
    /** The session that the next full request closes on the leader. */
    private int formerSessionId = NO_SESSION;
    /** The leader's session cache is full, so every request lists all partitions. */
    private boolean sessionRejected;

    private long lastNumber;
    private int pausedCount;
    private int processingCount;
    private long processingBytes;
    private long readySinceNanos = NEVER;

    FetcherSession(FetcherLimits limits) {
        this.limits = limits;
    }

    /** Starts fetching a partition at {@code position}. Replaces its state if it is already followed. */
    void follow(PartitionId id, FetchPosition position, long nowNanos) {
        unfollow(id, nowNanos);
        PartitionState added = new PartitionState(id, position);
        added.inSession = toForget.remove(id);
        followed.put(id, added);
        toSend.add(added);
        markReady(nowNanos);
    }

    /** Resumes a paused partition at {@code position}. Does nothing if the partition is no longer followed. */
    void resumeAt(PartitionId id, FetchPosition position, long nowNanos) {
        PartitionState partition = followed.get(id);
        if (partition == null) {
            return;
        }
        partition.position = position;
        unpause(partition);
        toSend.add(partition);
        markReady(nowNanos);
    }

    /**
     * Sends a new log start offset to the leader. Ignores a partition that is not followed, and a paused one, which
     * sends its offset when it resumes.
     */
    void updateLogStart(PartitionId id, long logStart, long nowNanos) {
        PartitionState partition = followed.get(id);
        if (partition != null && !partition.paused && partition.position.logStartOffset() != logStart) {
            partition.position = partition.position.withLogStartOffset(logStart);
            toSend.add(partition);
            markReady(nowNanos);
        }
    }

    void unfollow(PartitionId id, long nowNanos) {
        PartitionState removed = followed.remove(id);
        if (removed == null) {
            return;
        }
        unpause(removed);
        toSend.remove(removed);
        if (removed.inSession) {
            toForget.add(id);
            markReady(nowNanos);
        }
    }

    /** Called once for each result except {@link FetchPartitionResult.Progress}, when it was processed or abandoned. */
    void onProcessed(int bytes) {
        processingCount--;
        processingBytes -= bytes;
    }

    /** Drops the session and the requests in flight, because the connection closed. */
    void onDisconnect(long nowNanos) {
        inFlight.clear();
        endSession();
        formerSessionId = NO_SESSION;
        markReady(nowNanos);
    }

    boolean isEmpty() {
        return followed.isEmpty();
    }

    /** The time at which to send {@link #nextRequest}. */
    SendTime nextSendTime(long nowNanos) {
        boolean starting = sessionId == NO_SESSION && !inFlight.isEmpty();
        if (starting || inFlight.size() >= IN_FLIGHT_MAX || followed.isEmpty()) {
            return new SendTime.Wait();
        }
        boolean hasChanges = !toSend.isEmpty() || !toForget.isEmpty();
        boolean polls = inFlight.isEmpty() && followed.size() > pausedCount && availableBytes() > 0;
        if (!hasChanges && !polls) {
            return new SendTime.Wait();
        }
        long due = readySinceNanos == NEVER ? nowNanos : readySinceNanos + LINGER_NANOS;
        return processingCount == 0 || due - nowNanos <= 0 ? new SendTime.Now() : new SendTime.At(due);
    }

    private int availableBytes() {
        return (int) Math.max(0, limits.responseMaxBytes() - processingBytes);
    }

    /** Builds the next request. The caller must add the replica's identity and send it. */
    FetchRequest nextRequest() {
        boolean full = sessionId == NO_SESSION;
        long number = ++lastNumber;
        int available = availableBytes();
        FetchRequest request = new FetchRequest()
                .setSessionId(full ? formerSessionId : sessionId)
                .setSessionEpoch(sessionEpoch)
                .setMaxBytes(available)
                .setTopics(topicsToSend(full, number));
        // The request that starts a session does not wait, because no other can follow until its id is known. A request
        // without space for records does not wait either.
        boolean waits = available > 0 && (!full || sessionRejected);
        request.setMaxWaitMs(waits ? (int) limits.maxWait().toMillis() : 0).setMinBytes(waits ? limits.minBytes() : 0);
        if (full) {
            toForget.clear();
        } else {
            request.setForgottenTopicsData(forgotten());
            sessionEpoch = sessionEpoch == Integer.MAX_VALUE ? 1 : sessionEpoch + 1;
        }
        inFlight.add(new Sent(number, full));
        readySinceNanos = NEVER;
        return request;
    }

    private List<FetchTopic> topicsToSend(boolean full, long number) {
        if (full) {
            followed.values().stream().filter(each -> !each.paused).forEach(toSend::add);
        }
        Map<UUID, FetchTopic> topics = new LinkedHashMap<>();
        Iterator<PartitionState> candidates = toSend.iterator();
        for (int count = 0; count < PARTITIONS_PER_REQUEST_MAX && candidates.hasNext(); count++) {
            PartitionState partition = candidates.next();
            candidates.remove();
            partition.inSession = true;
            partition.firstRequest = Math.min(partition.firstRequest, number);
            partition.lastRequest = number;
            topics.computeIfAbsent(
                            partition.id.topicId(),
                            id -> new FetchTopic().setTopicId(id).setPartitions(new ArrayList<>()))
                    .partitions()
                    .add(toFetchPartition(partition));
        }
        return List.copyOf(topics.values());
    }

    private FetchPartition toFetchPartition(PartitionState partition) {
        FetchPosition position = partition.position;
        return new FetchPartition()
                .setPartition(partition.id.index())
                .setCurrentLeaderEpoch(position.leaderEpoch())
                .setFetchOffset(position.offset())
                .setLastFetchedEpoch(position.lastFetchedEpoch())
                .setLogStartOffset(position.logStartOffset())
                .setPartitionMaxBytes(limits.partitionMaxBytes());
    }

    private List<ForgottenTopic> forgotten() {
        Map<UUID, ForgottenTopic> topics = new LinkedHashMap<>();
        for (PartitionId id : toForget) {
            topics.computeIfAbsent(
                            id.topicId(),
                            topic -> new ForgottenTopic().setTopicId(topic).setPartitions(new ArrayList<>()))
                    .partitions()
                    .add(id.index());
        }
        toForget.clear();
        return List.copyOf(topics.values());
    }

    /** Processes the response to the oldest request in flight. */
    Outcome onResponse(FetchResponse response, long nowNanos) {
        Sent sent = inFlight.remove();
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            endSession();
            markReady(nowNanos);
            return isSessionError(error) ? new Outcome.SessionLost() : new Outcome.Rejected(error);
        }
        boolean over = updateSession(sent, response.sessionId());
        List<FetchPartitionResult> results = new ArrayList<>();
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData data : topic.partitions()) {
                FetchPartitionResult result =
                        handlePartition(new PartitionId(topic.topicId(), data.partitionIndex()), data, sent.number());
                if (result != null) {
                    results.add(result);
                }
            }
        }
        if (over) {
            endSession();
        }
        markReady(nowNanos);
        return new Outcome.Results(results);
    }

    private static boolean isSessionError(ErrorCode error) {
        return error == ErrorCode.FETCH_SESSION_ID_NOT_FOUND
                || error == ErrorCode.INVALID_FETCH_SESSION_EPOCH
                || error == ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
    }

    /** Returns true if there is no session any more. */
    private boolean updateSession(Sent sent, int id) {
        if (sent.full()) {
            sessionRejected = id == NO_SESSION;
            formerSessionId = NO_SESSION;
            sessionId = id;
            sessionEpoch = id == NO_SESSION ? EPOCH_OF_NEW_SESSION : 1;
            return sessionRejected;
        }
        return id != sessionId;
    }

    private void endSession() {
        if (sessionId != NO_SESSION) {
            formerSessionId = sessionId;
        }
        sessionId = NO_SESSION;
        sessionEpoch = EPOCH_OF_NEW_SESSION;
        toForget.clear();
        followed.values().forEach(each -> each.inSession = false);
    }

    private @Nullable FetchPartitionResult handlePartition(PartitionId id, PartitionData data, long number) {
        ByteBuf records = data.records() instanceof BufferRecords some ? some.buffer() : null;
        PartitionState partition = followed.get(id);
        FetchPartitionResult result =
                partition == null || partition.paused ? null : toResult(partition, data, records, number);
        if (records != null && !(result instanceof FetchPartitionResult.Fetched)) {
            records.release();
        }
        if (partition != null && result != null && !(result instanceof FetchPartitionResult.Progress)) {
            partition.paused = true;
            pausedCount++;
            processingCount++;
            processingBytes += result instanceof FetchPartitionResult.Fetched fetched
                    ? fetched.records().readableBytes()
                    : 0;
        }
        return result;
    }

    /**
     * A response to a request older than the partition's last listing is stale. Only its high watermark and log start
     * offset are used.
     */
    private static @Nullable FetchPartitionResult toResult(
            PartitionState partition, PartitionData data, @Nullable ByteBuf records, long number) {
        PartitionId id = partition.id;
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        boolean current = number >= partition.lastRequest;
        if (error != ErrorCode.NONE) {
            return !current
                    ? null
                    : error == ErrorCode.OFFSET_OUT_OF_RANGE
                            ? new FetchPartitionResult.OutOfRange(
                                    id,
                                    data.logStartOffset(),
                                    records == null || !records.isReadable() ? null : ByteBufUtil.getBytes(records))
                            : new FetchPartitionResult.Failed(id, error);
        }
        if (data.divergingEpoch().epoch() >= 0) {
            EpochEnd end = new EpochEnd(
                    data.divergingEpoch().epoch(), data.divergingEpoch().endOffset());
            return current ? new FetchPartitionResult.Diverged(id, end) : null;
        }
        if (records != null && records.isReadable()) {
            return current
                    ? new FetchPartitionResult.Fetched(
                            id, records, data.highWatermark(), data.logStartOffset(), ArrivalsField.read(data))
                    : null;
        }
        return number >= partition.firstRequest
                ? new FetchPartitionResult.Progress(id, data.highWatermark(), data.logStartOffset())
                : null;
    }

    private void unpause(PartitionState partition) {
        if (partition.paused) {
            partition.paused = false;
            pausedCount--;
        }
    }

    private void markReady(long nowNanos) {
        if (readySinceNanos == NEVER) {
            readySinceNanos = nowNanos;
        }
    }
}
