package io.rowlock.broker.link.copy;

import io.rowlock.broker.link.copy.CopyState.Announcing;
import io.rowlock.broker.link.copy.CopyState.CheckingBatch;
import io.rowlock.broker.link.copy.CopyState.CheckingEpoch;
import io.rowlock.broker.link.copy.CopyState.CheckingStart;
import io.rowlock.broker.link.copy.CopyState.Fetching;
import io.rowlock.broker.link.copy.CopyState.FindingStart;
import io.rowlock.broker.link.copy.CopyState.Preparing;
import io.rowlock.broker.link.copy.CopyState.Request;
import io.rowlock.broker.link.copy.CopyState.Waiting;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceOffsets;
import io.rowlock.broker.link.source.SourceOffsets.Query;
import io.rowlock.broker.link.source.SourceOffsets.Result;
import io.rowlock.broker.link.source.SourcePartition;
import io.rowlock.broker.link.source.SourceRequest;
import io.rowlock.broker.link.source.SourceTopics;
import io.rowlock.net.peer.ReceivedRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.Records;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchRequest.FetchPartition;
import io.rowlock.protocol.message.FetchRequest.FetchTopic;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.FetchResponse.FetchableTopicResponse;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends the requests of the copies whose leader is one broker of the source, one request at a time. Confined to the link's executor.
 *
 * <p>It fetches as a {@code read_uncommitted} consumer, because the last stable offset would hide markers beyond it. It uses no fetch
 * session, so every response has each partition's log start offset.
 */
final class SourceFetcher {

    private static final int IDLE_WAIT_MILLIS = 500;

    /** Applies while a partition is missing from the request, and may want to join the next one. */
    private static final int BUSY_WAIT_MILLIS = 25;

    private static final int PARTITION_BYTES_MAX = 2 << 20;
    private static final int FIRST_VERSION_WITH_IDS = 13;

    /** A copy as it was when a request was sent. */
    private record Sent(PartitionCopy copy, int attempt, long argument) {
        boolean isCurrent() {
            return copy.attempt() == attempt;
        }
    }

    private final CopyContext context;
    private final int broker;
    private final List<PartitionCopy> copies = new ArrayList<>();
    private boolean inFlight;

    SourceFetcher(CopyContext context, int broker) {
        this.context = context;
        this.broker = broker;
    }

    void assign(List<PartitionCopy> led) {
        if (!new HashSet<>(led).equals(new HashSet<>(copies))) {
            copies.clear();
            copies.addAll(led);
        }
    }

    /** Sends the next request, unless one is in flight or no copy needs one. */
    void run() {
        context.assertOwned();
        if (inFlight) {
            return;
        }
        List<Sent> epochs = at(CheckingEpoch.class::isInstance);
        List<Sent> starts = at(state -> state instanceof CheckingStart || state instanceof FindingStart);
        if (!epochs.isEmpty()) {
            await(
                    epochs,
                    SourceOffsets.epochEnds(context.source(), broker, queries(epochs)),
                    results -> dispatch(epochs, results, PartitionCopy::onEpochEnd));
        } else if (!starts.isEmpty()) {
            await(
                    starts,
                    SourceOffsets.list(context.source(), broker, queries(starts)),
                    results -> dispatch(starts, results, PartitionCopy::onLogStart));
        } else if (context.mayFetch()) {
            fetch(at(state -> state instanceof Fetching || state instanceof CheckingBatch));
        }
    }

    private List<Sent> at(Predicate<Request> wanted) {
        List<Sent> found = new ArrayList<>();
        for (PartitionCopy copy : copies) {
            if (copy.source().broker() == broker && copy.state() instanceof Request request && wanted.test(request)) {
                found.add(new Sent(copy, copy.attempt(), request.argument()));
            }
        }
        return found;
    }

    private boolean hasBusyCopy() {
        return copies.stream()
                .filter(copy -> copy.source().broker() == broker)
                .map(PartitionCopy::state)
                .anyMatch(
                        state -> state instanceof Preparing || state instanceof Announcing || state instanceof Waiting);
    }

    private static List<Query> queries(List<Sent> all) {
        return all.stream()
                .map(sent -> new Query(sent.copy().id(), sent.copy().source().epoch(), sent.argument()))
                .toList();
    }

    private static void dispatch(
            List<Sent> all, Map<SourcePartition, Result> results, BiConsumer<PartitionCopy, Result> handler) {
        all.stream()
                .filter(Sent::isCurrent)
                .forEach(sent -> handler.accept(
                        sent.copy(), results.getOrDefault(sent.copy().id(), Result.MISSING)));
    }

    private void fetch(List<Sent> all) {
        if (all.isEmpty()) {
            return;
        }
        List<FetchTopic> topics = new ArrayList<>();
        for (Sent sent : all) {
            PartitionCopy copy = sent.copy();
            if (topics.isEmpty()
                    || !topics.get(topics.size() - 1).topic().equals(copy.id().topic())) {
                topics.add(new FetchTopic()
                        .setTopic(copy.id().topic())
                        .setTopicId(copy.sourceTopicId())
                        .setPartitions(new ArrayList<>()));
            }
            topics.get(topics.size() - 1)
                    .partitions()
                    .add(new FetchPartition()
                            .setPartition(copy.id().index())
                            .setCurrentLeaderEpoch(copy.source().epoch())
                            .setFetchOffset(sent.argument())
                            .setPartitionMaxBytes(PARTITION_BYTES_MAX));
        }
        FetchRequest request = new FetchRequest()
                .setMaxWaitMs(hasBusyCopy() ? BUSY_WAIT_MILLIS : IDLE_WAIT_MILLIS)
                .setMinBytes(1)
                .setMaxBytes(context.responseBytesMax())
                .setTopics(topics);
        boolean hasIds = topics.stream().noneMatch(topic -> topic.topicId().equals(SourceTopics.NO_ID));
        long requestedAt = context.nowMillis();
        SourceRequest<FetchResponse> versions =
                SourceRequest.of(request, 9, hasIds ? 16 : FIRST_VERSION_WITH_IDS - 1, FetchResponse.class);
        await(all, context.source().send(broker, versions), response -> {
            try {
                onFetched(all, topics, response, requestedAt);
            } finally {
                ReceivedRecords.release(response);
            }
        });
    }

    private void onFetched(List<Sent> all, List<FetchTopic> topics, FetchResponse response, long requestedAt) {
        Map<UUID, String> names = new HashMap<>();
        topics.forEach(topic -> names.put(topic.topicId(), topic.topic()));
        Map<SourcePartition, PartitionData> received = new HashMap<>();
        for (FetchableTopicResponse topic : response.responses()) {
            String name = topic.topic().isEmpty() ? names.getOrDefault(topic.topicId(), "") : topic.topic();
            topic.partitions().forEach(data -> received.put(new SourcePartition(name, data.partitionIndex()), data));
        }
        long bytes = 0;
        Set<PartitionCopy> served = new HashSet<>();
        for (Sent sent : all) {
            PartitionData data = received.get(sent.copy().id());
            Records records = data == null ? null : data.records();
            if (records != null && records.sizeInBytes() > 0) {
                bytes += records.sizeInBytes();
                served.add(sent.copy());
            }
            if (sent.isCurrent() && data != null) {
                sent.copy().onFetched(data, requestedAt);
            } else if (sent.isCurrent() && response.errorCode() != 0) {
                sent.copy().onError(ErrorCode.forCode(response.errorCode()));
            }
        }
        // The broker fills a response in the order of the request, so those that it has served go last.
        copies.sort(Comparator.comparing(served::contains));
        context.onReceived(bytes);
        if (response.throttleTimeMs() > 0) {
            inFlight = true;
            context.after(Duration.ofMillis(response.throttleTimeMs()), () -> inFlight = false);
        }
    }

    private <R> void await(List<Sent> all, CompletionStage<R> response, Consumer<R> handler) {
        inFlight = true;
        context.whenDone(response, (result, failure) -> {
            inFlight = false;
            if (failure == null) {
                handler.accept(result);
            } else {
                context.markMetadataStale();
                all.stream()
                        .filter(Sent::isCurrent)
                        .forEach(sent -> sent.copy().retry(LinkException.describe(failure)));
            }
        });
    }
}
