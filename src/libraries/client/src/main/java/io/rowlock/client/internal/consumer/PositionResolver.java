package io.rowlock.client.internal.consumer;

import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.OffsetAndMetadata;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.StartOffset;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.LogPosition;
import io.rowlock.client.internal.metadata.OffsetLookup;
import io.rowlock.ports.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Resolves the start of each assigned partition to an offset. Confined to the client's event loop. */
final class PositionResolver {

    private final ConsumerAssignment assignment;
    private final OffsetLookup lookup;
    private final @Nullable GroupOffsets group;
    private final FetchResponseHandler responses;
    private final ClientLoop loop;
    private final Backoff backoff;
    private final Runnable wake;
    private final Consumer<ClientException> onFatalError;
    private final Map<AssignedPartition, StartOffset> firstStarts = new HashMap<>();

    /**
     * @param group null if the consumer has no group
     * @param wake runs when positions are resolved, or a retry is due
     * @param onFatalError receives errors that a retry cannot fix
     */
    PositionResolver(
            ConsumerAssignment assignment,
            OffsetLookup lookup,
            @Nullable GroupOffsets group,
            FetchResponseHandler responses,
            ClientConfig client,
            ClientLoop loop,
            Runnable wake,
            Consumer<ClientException> onFatalError) {
        this.assignment = assignment;
        this.lookup = lookup;
        this.group = group;
        this.responses = responses;
        this.loop = loop;
        this.backoff = new Backoff(client.retryBackoff(), client.retryBackoffMax());
        this.wake = wake;
        this.onFatalError = onFatalError;
    }

    /** Starts a lookup for each partition that has neither a position nor a lookup in flight. */
    void resolve() {
        long now = loop.now();
        Map<AssignedPartition, StartOffset> byTime = new HashMap<>();
        Map<AssignedPartition, StartOffset> committed = new HashMap<>();
        for (AssignedPartition partition : assignment.all()) {
            StartOffset start = partition.startToLookUp(now);
            if (start != null) {
                StartSpec spec = ApiAccess.get().spec(start);
                switch (spec.kind()) {
                    case OFFSET -> partition.resolveStart(start, new LogPosition(spec.value(), LogPosition.NO_EPOCH));
                    case TIMESTAMP -> byTime.put(partition, start);
                    case COMMITTED -> committed.put(partition, start);
                }
            }
        }
        if (!byTime.isEmpty()) {
            resolveByTimestamp(byTime);
        }
        if (!committed.isEmpty()) {
            resolveCommitted(committed);
        }
        if (group != null && !firstStarts.isEmpty()) {
            resolveFirstStarts(group);
        }
    }

    /** Returns the offsets that {@code reset} selects, without moving any position. */
    CompletionStage<Map<TopicPartition, Long>> resetOffsets(Set<TopicPartition> partitions, OffsetReset reset) {
        if (group != null && group.resets().keepsBacklog()) {
            return group.resets().firstOffsets(partitions, true);
        }
        Map<TopicPartition, Long> timestamps = new HashMap<>();
        if (reset != OffsetReset.NONE) {
            partitions.forEach(id ->
                    timestamps.put(id, reset == OffsetReset.LATEST ? OffsetLookup.LATEST : OffsetLookup.EARLIEST));
        }
        return lookup.findAll(timestamps);
    }

    private void resolveByTimestamp(Map<AssignedPartition, StartOffset> starts) {
        Map<TopicPartition, Long> timestamps = new HashMap<>();
        starts.forEach((partition, start) ->
                timestamps.put(partition.id(), ApiAccess.get().spec(start).value()));
        awaitLookup(starts, lookup.find(timestamps), (partition, start, offsets) -> {
            LogPosition position = offsets.get(partition.id());
            if (position == null) {
                retry(partition);
            } else if (partition.isReset() && group != null) {
                long rejected = partition.rejectedOffset();
                if (rejected < 0 || group.resets().continuesAtLogStart(partition.id(), rejected, position.offset())) {
                    commitAndStart(group, partition, start, position);
                } else {
                    partition.reset(StartOffset.latest());
                }
            } else {
                partition.resolveStart(start, position);
            }
        });
    }

    /** The application may have committed an offset during the lookup, and the start must not overwrite that. */
    private void commitAndStart(
            GroupOffsets offsets, AssignedPartition partition, StartOffset start, LogPosition position) {
        if (partition.hasCommit()) {
            partition.resolveStart(start, position);
            return;
        }
        ClientLoop.whenDone(offsets.commitResetOffset(partition.id(), position), (kept, never) -> {
            partition.resolveStart(start, position);
            wake.run();
        });
    }

    /** Looks up the group's first start in the partitions that have turned out to have no committed offset. */
    private void resolveFirstStarts(GroupOffsets offsets) {
        Map<AssignedPartition, StartOffset> starts = new HashMap<>(firstStarts);
        firstStarts.clear();
        starts.entrySet().removeIf(each -> !each.getKey().hasPendingStart(each.getValue()));
        // A partition without a leader must not delay the others.
        starts.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> lookup.leaderOf(each.getKey().id()),
                        Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)))
                .values()
                .forEach(some -> awaitLookup(
                        some,
                        offsets.resets()
                                .firstOffsets(
                                        some.keySet().stream()
                                                .map(AssignedPartition::id)
                                                .collect(Collectors.toSet()),
                                        offsets.commitsResets()),
                        (partition, start, first) -> commitAndStart(
                                offsets,
                                partition,
                                start,
                                new LogPosition(
                                        Objects.requireNonNull(first.get(partition.id())), LogPosition.NO_EPOCH))));
    }

    private void resolveCommitted(Map<AssignedPartition, StartOffset> starts) {
        if (group == null) {
            starts.forEach((partition, start) -> startWithoutCommit(partition, start, "the consumer has no group"));
            return;
        }
        ResetPolicy resets = group.resets();
        awaitLookup(
                starts,
                group.committed()
                        .fetch(starts.keySet().stream()
                                .map(AssignedPartition::id)
                                .toList()),
                (partition, start, offsets) -> {
                    OffsetAndMetadata committed = offsets.get(partition.id());
                    if (committed == null) {
                        startWithoutCommit(partition, start, "the group has no committed offset");
                    } else {
                        resets.noteCommitted(partition.id(), committed);
                        partition.resolveStart(start, new LogPosition(committed.offset(), committed.leaderEpoch()));
                    }
                });
    }

    private void startWithoutCommit(AssignedPartition partition, StartOffset start, String why) {
        long fallback = ApiAccess.get().spec(start).value();
        if (fallback >= 0) {
            partition.resolveStart(start, new LogPosition(fallback, LogPosition.NO_EPOCH));
        } else if (group != null && group.resets().keepsBacklog()) {
            // The owner of a paused partition may select the start itself.
            if (partition.isPaused() && !group.commitsResets()) {
                retry(partition);
            } else {
                firstStarts.put(partition, start);
            }
        } else {
            responses.resetOffset(partition, why);
        }
    }

    /** Handles a lookup's result for one partition. */
    private interface LookupHandler<T> {
        void accept(AssignedPartition partition, StartOffset start, Map<TopicPartition, T> response);
    }

    private <T> void awaitLookup(
            Map<AssignedPartition, StartOffset> starts,
            CompletionStage<Map<TopicPartition, T>> lookup,
            LookupHandler<T> found) {
        starts.keySet().forEach(AssignedPartition::markLookupInFlight);
        ClientLoop.whenDone(lookup, (response, failure) -> {
            if (failure instanceof ClientException rejection) {
                onFatalError.accept(rejection);
                return;
            }
            // The application may have called seek in the meantime.
            starts.forEach((partition, start) -> {
                if (partition.hasPendingStart(start) && response != null) {
                    found.accept(partition, start, response);
                } else if (partition.hasPendingStart(start)) {
                    retry(partition);
                }
            });
            wake.run();
        });
    }

    private void retry(AssignedPartition partition) {
        Duration pause = backoff.pause(partition.failures() + 1, loop.random());
        partition.backOff(pause, loop.now());
        loop.schedule(pause, wake);
    }
}
