package io.rowlock.broker.outbox;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.loss.Divergence;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.outbox.source.ConsumerPosition;
import io.rowlock.broker.outbox.source.OutboxSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lowers the positions of a database that belong to a former history, before the relay writes to the new one. Confined to the relay's thread.
 *
 * <p>A backup ends at offset 100, and the database survives with position 150. The restored topic gives offsets 100 to 149 to new records,
 * which {@code rowlock.consume} would take for processed.
 */
final class PositionRewind {

    private final String name;
    private final OutboxSource source;
    private final RelayEnvironment environment;
    private final Executor thread;
    private long checkedVersion = -1;
    private Map<String, List<Divergence>> applied = Map.of();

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
        return applied.equals(before) ? CompletableFuture.completedFuture(null) : rewindAfter(null);
    }

    private CompletionStage<Void> rewindAfter(@Nullable ConsumerPosition last) {
        return source.positionsAfter(last)
                .thenComposeAsync(
                        page -> page.isEmpty()
                                ? CompletableFuture.completedFuture(null)
                                : rewind(page).thenComposeAsync(done -> rewindAfter(page.get(page.size() - 1)), thread),
                        thread);
    }

    private CompletionStage<Void> rewind(List<ConsumerPosition> positions) {
        // Ages do not depend on the database's clock being right. A slow response only makes a position look newer.
        long now = environment.clock().wallMillis();
        Map<ConsumerPosition, Long> lowered = new LinkedHashMap<>();
        for (ConsumerPosition position : positions) {
            for (Divergence divergence : applied.getOrDefault(position.topic(), List.of())) {
                if (now - position.age().toMillis() < divergence.atMillis()
                        && (position.topicId() == null
                                || divergence.formerTopicId().equals(position.topicId()))
                        && divergence.isPassedBy(position.partition(), position.nextOffset(), position.leaderEpoch())) {
                    lowered.merge(position, divergence.end(position.partition()), Math::min);
                }
            }
        }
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
                "A restore or a failover has lost the offsets " + end + " to " + (position.nextOffset() - 1)
                        + " of partition " + position.topic() + "-" + position.partition() + ". Database " + name
                        + " keeps their effects, and the position of group " + position.group() + " is lowered to "
                        + end + ". Restart its consumers if they were running.");
    }
}
