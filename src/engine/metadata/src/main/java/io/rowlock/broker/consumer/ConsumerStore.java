package io.rowlock.broker.consumer;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The consumers in the cluster's database. Writes are not fenced, because the next survey corrects them. Thread-safe and non-blocking. */
public interface ConsumerStore {

    /** The groups, queues and SQL positions of these topics, including groups that only have members. Omits pending offsets. */
    CompletionStage<List<ConsumerProgress>> progress(Set<UUID> topicIds);

    CompletionStage<List<ConsumerStatus>> statuses(Set<UUID> topicIds);

    CompletionStage<Void> save(List<ConsumerStatus> changed, List<ConsumerId> removed);

    /** Removes the statuses of deleted topics. */
    CompletionStage<Void> purge();
}
