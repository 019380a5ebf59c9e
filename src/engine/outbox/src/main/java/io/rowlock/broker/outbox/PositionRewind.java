package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.RestoredTopic;
import io.rowlock.broker.outbox.source.ConsumerPosition;
import io.rowlock.broker.outbox.source.OutboxSource;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lowers the positions of a database that belong to a former history, before the relay writes to the new one. Confined to the relay's thread.
 *
 * <p>A backup ends at offset 100, and the database survives with position 150. An operator must learn that the database has the effects
 * of lost records. If no gap covers their offsets, {@code rowlock.consume} would also take new records for processed.
 *
 * <p>The former cluster may still run after the divergence, so a newer position can belong to it too. Such a position
 * is lowered if its epoch is from before a restore. During the first day, it is also lowered if it has no epoch and
 * lies beyond the log end. The relay then cannot start without the leaders of those partitions.
 */
final class PositionRewind {

    /** For this long after a divergence, an application may still have consumed from the former cluster. */
    private static final long OVERLAP_MILLIS = Duration.ofDays(1).toMillis();

    private final String name;
    private final OutboxSource source;
    private final RelayEnvironment environment;
    private final Executor thread;
    private long checkedVersion = -1;
    private Map<String, List<Divergence>> applied = Map.of();
    private Map<String, Divergence> lastRestore = Map.of();

    PositionRewind(String name, OutboxSource source, RelayEnvironment environment, Executor thread) {
        this.name = name;
        this.source = source;
        this.environment = environment;
        this.thread = thread;
    }

    /** Uses the database only if the image has new divergences. After a failure, drop this object. */
    CompletionStage<Void> applyNew(MetadataImage image) {
        if (image.version() == checkedVersion) {
            return CompletableFuture.completedFuture(null);
        }
        Map<String, List<Divergence>> before = applied;
        checkedVersion = image.version();
        applied = Divergence.in(image);
        lastRestore = Divergence.ofLastRestore(image);
        return applied.equals(before) ? CompletableFuture.completedFuture(null) : rewindAfter(null);
    }

    private CompletionStage<Void> rewindAfter(@Nullable ConsumerPosition last) {
        return source.positionsAfter(last)
                .thenComposeAsync(
                        page -> page.isEmpty()
                                ? CompletableFuture.completedFuture(null)
                                : rewind(page)
                                        .thenComposeAsync(done -> moveToRestoredTopics(page), thread)
                                        .thenComposeAsync(done -> rewindAfter(page.get(page.size() - 1)), thread),
                        thread);
    }

    private CompletionStage<Void> rewind(List<ConsumerPosition> positions) {
        // Ages do not depend on the database's clock being right. A slow response only makes a position look newer.
        long now = environment.clock().wallMillis();
        Map<ConsumerPosition, Long> lowered = new LinkedHashMap<>();
        Set<ConsumerPosition> doubtful = new LinkedHashSet<>();
        for (ConsumerPosition position : positions) {
            long writtenMillis = now - position.age().toMillis();
            for (Divergence divergence : applied.getOrDefault(position.topic(), List.of())) {
                if (!mayHavePassed(position, divergence)
                        || isValidInDeletedTopic(position, writtenMillis, divergence)) {
                    continue;
                }
                if (writtenMillis < divergence.atMillis()
                        || divergence.follows(position.partition(), position.leaderEpoch())) {
                    lowered.merge(position, divergence.end(position.partition()), Math::min);
                } else if (position.leaderEpoch() < 0 && now - divergence.atMillis() < OVERLAP_MILLIS) {
                    doubtful.add(position);
                }
            }
        }
        if (doubtful.isEmpty()) {
            return lower(lowered);
        }
        // A former leader, which an outdated image would name, may end before a valid position.
        return environment
                .refresh()
                .get()
                .thenCompose(current -> Stages.forEach(
                        doubtful,
                        position -> logEnd(position)
                                .thenAcceptAsync(
                                        end -> {
                                            if (end < position.nextOffset()) {
                                                lowered.merge(position, end, Math::min);
                                            }
                                        },
                                        thread)))
                .thenCompose(checked -> lower(lowered));
    }

    /** A restored topic has the same offsets under a new id. A reset to the same offset removes the old id, which consumers would fail on. */
    private CompletionStage<Void> moveToRestoredTopics(List<ConsumerPosition> positions) {
        Map<ConsumerPosition, Long> moved = new LinkedHashMap<>();
        for (ConsumerPosition position : positions) {
            TopicInfo topic = environment.image().get().topic(position.topic());
            RestoredTopic restored = topic == null ? null : RestoredTopic.of(topic.configs());
            if (restored != null
                    && restored.formerId().equals(position.topicId())
                    && position.nextOffset() <= restored.end(position.partition())) {
                moved.put(position, position.nextOffset());
            }
        }
        return moved.isEmpty() ? CompletableFuture.completedFuture(null) : source.resetPositions(moved);
    }

    private static boolean mayHavePassed(ConsumerPosition position, Divergence divergence) {
        return (position.topicId() == null || divergence.formerTopicId().equals(position.topicId()))
                && position.nextOffset() > divergence.end(position.partition())
                && divergence.mayFollow(position.partition(), position.leaderEpoch());
    }

    /**
     * Whether the topic was re-created after the last restore, which lost nothing below the position. A restore of the deleted topic
     * needs that position.
     */
    private boolean isValidInDeletedTopic(ConsumerPosition position, long writtenMillis, Divergence divergence) {
        Divergence deleted = lastRestore.get(position.topic());
        return deleted != null
                && divergence.atMillis() == deleted.atMillis()
                && !divergence.formerTopicId().equals(deleted.formerTopicId())
                && (writtenMillis >= deleted.atMillis() || position.nextOffset() <= deleted.end(position.partition()));
    }

    /** The position itself if this node does not know the partition. */
    private CompletionStage<Long> logEnd(ConsumerPosition position) {
        TopicInfo topic = environment.image().get().topic(position.topic());
        PartitionInfo partition = topic == null ? null : topic.partition(position.partition());
        if (partition == null) {
            return CompletableFuture.completedFuture(position.nextOffset());
        }
        return LogEnds.of(
                environment,
                position.topic(),
                partition,
                "after a restore or a failover, the positions are compared with their partitions");
    }

    private CompletionStage<Void> lower(Map<ConsumerPosition, Long> lowered) {
        if (lowered.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<Loss> losses = lowered.entrySet().stream()
                .map(each -> describe(each.getKey(), each.getValue()))
                .toList();
        return environment
                .reportLosses()
                .apply(losses)
                .thenComposeAsync(reported -> source.resetPositions(lowered), thread);
    }

    private Loss describe(ConsumerPosition position, long end) {
        return new Loss(
                "outbox " + name,
                position.topic(),
                List.of(position.partition()),
                "A restore or a failover has lost the offsets " + end + " to " + (position.nextOffset() - 1)
                        + " of partition " + position.topic() + "-" + position.partition() + ". Database " + name
                        + " keeps their effects, and the position of group " + position.group() + " is lowered to "
                        + end + ". Restart its consumers if they were running.");
    }
}
