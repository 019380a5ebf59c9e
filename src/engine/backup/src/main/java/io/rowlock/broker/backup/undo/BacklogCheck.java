package io.rowlock.broker.backup.undo;

import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a restore after which SQL consumers would skip records. Thread-safe and non-blocking.
 *
 * <p>A consumer has read 10 of 50 records when its topic is deleted. It then reads offset 50 in the re-created topic, which overwrites its
 * position. In the restored topic, it would take the offsets 10 to 49 for processed.
 *
 * @param progress reads the positions and sinks of these topics from all databases
 */
public record BacklogCheck(Function<List<TopicInfo>, CompletionStage<List<ConsumerProgress>>> progress) {
    private static final int NAMES_MAX = 10;

    /**
     * Fails with a {@link RestoreException} if there is such a consumer, and otherwise if a database does not respond.
     *
     * @param successor the last topic with the job's name, or null
     * @param ends of the restored partitions
     */
    CompletionStage<Void> run(TopicRestore job, @Nullable UUID successor, List<Long> ends) {
        if (job.skipsBacklog() || successor == null || successor.equals(job.formerId())) {
            return CompletableFuture.completedFuture(null);
        }
        // Under the job's new id, only positions without a topic id count. The other consumers stop by themselves.
        return progress.apply(List.of(named(job, successor), named(job, job.topicId())))
                .thenAccept(found -> reject(found.stream()
                        .filter(each -> wouldSkip(each, job, ends))
                        .map(each -> "the " + each.id().kind().label() + " "
                                + each.id().name() + " in database " + each.id().database())
                        .sorted()
                        .toList()));
    }

    private static TopicInfo named(TopicRestore job, UUID id) {
        return new TopicInfo(id, job.name(), false, List.of(), Map.of());
    }

    private static boolean wouldSkip(ConsumerProgress consumer, TopicRestore job, List<Long> ends) {
        return switch (consumer.id().kind()) {
            case INBOX, INTAKE -> !consumer.offsets().isEmpty();
            case POSITION ->
                consumer.id().topicId().equals(job.topicId())
                        && consumer.offsets().entrySet().stream()
                                .anyMatch(each ->
                                        each.getKey() < ends.size() && each.getValue() > ends.get(each.getKey()));
            case GROUP, QUEUE, TABLE -> false;
        };
    }

    private static void reject(List<String> consumers) {
        if (!consumers.isEmpty()) {
            throw new RestoreException(
                    ErrorCode.POLICY_VIOLATION,
                    "these consumers have read the re-created topic, and would skip their backlog in the restored one: "
                            + String.join(", ", consumers.subList(0, Math.min(NAMES_MAX, consumers.size())))
                            + (consumers.size() > NAMES_MAX ? ", and " + (consumers.size() - NAMES_MAX) + " more" : "")
                            + ". Pass --as with another name, or --skip-backlog and then follow"
                            + " docs/manage/backup-and-restore.md#offsets-in-an-applications-database");
        }
    }
}
