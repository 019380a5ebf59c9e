package io.rowlock.broker.erasure;

import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.protocol.message.EraseDeletedRequest.ErasureGoal;
import io.rowlock.protocol.message.EraseDeletedResponse.ErasedReplica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes the deletions of one scope final that precede its start. Each poll of the nodes advances it by at most one phase, and checks the
 * earlier phases again. A replica that has copied deleted records meanwhile sends it back. Not thread-safe.
 *
 * <p>A round compares offsets and not the timestamps of records, because producers choose those. Tombstones have their
 * own time, which only a verified compaction advances. A topic that was compacted only between two polls would
 * otherwise look final. A linked partition must first catch up with its source, or a paused mirror would look final
 * while it serves the deleted value.
 */
final class ErasureRound {

    private enum Phase {
        /** Every replica removes the records from its log. */
        LOGS,
        /** Each leader replaces its chunks. */
        BUCKET,
        /** Every node deletes the replaced files, and wipes its journal. */
        FILES,
        DONE
    }

    /** A leader's offsets after the round's start. */
    private record Mark(long start, long end, int lastEpoch) {
        String endText() {
            return end + "/" + lastEpoch;
        }
    }

    final String scope;
    final long startedAtMillis;

    private final List<String> earlierEnds;
    private final Set<UUID> topicsAtStart;
    private final List<PartitionId> partitions = new ArrayList<>();
    private final Map<PartitionId, Mark> marks = new HashMap<>();
    private final Set<PartitionId> uploaded = new HashSet<>();
    private Phase phase = Phase.LOGS;
    private long generation;
    private long barrier;
    private @Nullable String obstacle;

    /** @param image read after {@code startedAtMillis} */
    ErasureRound(String scope, long startedAtMillis, MetadataImage image, List<String> earlierEnds) {
        this.scope = scope;
        this.startedAtMillis = startedAtMillis;
        this.earlierEnds = earlierEnds;
        Collection<TopicInfo> topics = isForTombstones()
                ? List.of(Objects.requireNonNull(image.topic(UUID.fromString(scope))))
                : image.topics();
        this.topicsAtStart = topics.stream().map(TopicInfo::id).collect(Collectors.toSet());
        if (!scope.equals(DeletionState.TOPICS)) {
            topics.stream()
                    .sorted(Comparator.comparing(TopicInfo::name))
                    .forEach(topic -> topic.partitions()
                            .forEach(info -> partitions.add(new PartitionId(topic.id(), info.index()))));
        }
    }

    boolean isForTombstones() {
        return !scope.equals(DeletionState.TOPICS) && !scope.equals(DeletionState.TRIMS);
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    String waitsFor() {
        return Objects.requireNonNullElse(obstacle, "");
    }

    List<String> ends() {
        return isForTombstones()
                ? partitions.stream()
                        .map(id -> Objects.requireNonNull(marks.get(id)).endText())
                        .toList()
                : List.of();
    }

    /** The barrier that it waits for, or 0. */
    long barrier() {
        return phase == Phase.FILES ? barrier : 0;
    }

    /** Joins a barrier that no node has begun yet, if it needs one. */
    void join(long next) {
        barrier = phase == Phase.FILES ? next : 0;
    }

    void addGoals(ErasurePoll poll) {
        if (phase == Phase.BUCKET && generation == 0) {
            // An upload of the next generation may have read its records before the logs were clean.
            generation = BackupState.in(poll.image).manifest().number() + 2;
        }
        partitions.removeIf(id -> poll.image.partition(id) == null);
        for (PartitionId id : partitions) {
            Mark mark = marks.getOrDefault(id, new Mark(0, 0, -1));
            boolean unchanged = mark.end() == 0
                    || (id.index() < earlierEnds.size()
                            && earlierEnds.get(id.index()).equals(mark.endText()));
            poll.add(
                    scope,
                    id,
                    new ErasureGoal()
                            .setTopicId(id.topicId())
                            .setIndex(id.index())
                            .setStart(mark.start())
                            .setEnd(mark.end())
                            .setGeneration(
                                    phase != Phase.BUCKET || uploaded.contains(id) ? -1 : unchanged ? 0 : generation));
        }
    }

    void advance(ErasurePoll poll) {
        obstacle = poll.absence();
        if (poll.hasBucket() && BackupState.in(poll.image).timeline() != ProducerIdFloor.timeline(poll.image)) {
            // A restored PostgreSQL may name an earlier manifest than the leaders have used.
            waitFor("the next backup");
        }
        poll.forEachLeftover((topic, directory) -> {
            if (covers(topic, poll.image)) {
                repeatLogs(directory);
            }
        });
        partitions.forEach(id -> check(id, poll));
        if (phase == Phase.BUCKET
                && scope.equals(DeletionState.TOPICS)
                && poll.listsTopic(topic -> covers(topic, poll.image))) {
            waitFor("a backup without the deleted topics");
        }
        if (phase == Phase.FILES) {
            waitFor(barrier == 0 ? "the files of an earlier erasure" : poll.barrierWaitsFor());
            if (obstacle != null && poll.absence() == null && poll.barrierWaitsFor() == null) {
                // Other rounds must not wait for a barrier that only this one still holds.
                barrier = 0;
            }
        }
        if (obstacle == null) {
            phase = switch (phase) {
                case LOGS -> poll.hasBucket() ? Phase.BUCKET : Phase.FILES;
                case BUCKET -> Phase.FILES;
                case FILES, DONE -> Phase.DONE;
            };
        }
    }

    private boolean covers(UUID topic, MetadataImage image) {
        return topic.equals(Leftovers.UNKNOWN_TOPIC)
                || (scope.equals(DeletionState.TOPICS)
                        ? !topicsAtStart.contains(topic) && image.topic(topic) == null
                        : topicsAtStart.contains(topic) && image.topic(topic) != null);
    }

    private void check(PartitionId id, ErasurePoll poll) {
        PartitionInfo info = Objects.requireNonNull(poll.image.partition(id));
        TopicInfo topic = Objects.requireNonNull(poll.image.topic(id.topicId()));
        String name = "partition " + topic.name() + "-" + id.index();
        for (int node : info.replicas()) {
            ErasedReplica replica = poll.replica(scope, id, node);
            if (replica == null) {
                waitFor("node " + node);
            } else if (replica.logWaitsFor() != null) {
                repeatLogs(name + " on node " + node + ": " + replica.logWaitsFor());
            }
        }
        ErasedReplica leader = poll.replica(scope, id, info.leader());
        Mark mark = marks.get(id);
        if (leader == null || leader.leaderEpoch() < info.leaderEpoch()) {
            waitFor("a leader of " + name);
        } else if (mark == null && LinkedTopic.isLinked(topic.configs()) && leader.copiedUntilMs() < startedAtMillis) {
            waitFor("the link that copies " + name);
        } else if (mark == null || leader.start() < mark.start() || leader.end() < mark.end()) {
            // After a loss of records, the log may never reach the earlier mark.
            marks.put(id, new Mark(leader.start(), isForTombstones() ? leader.end() : 0, leader.lastEpoch()));
            repeatLogs("the replicas of " + name);
        } else if (phase == Phase.LOGS && Math.min(leader.start(), mark.end()) > mark.start()) {
            // A trim has passed tombstones before their compaction, which now skips them and their values.
            marks.put(id, new Mark(Math.min(leader.start(), mark.end()), mark.end(), mark.lastEpoch()));
            repeatLogs("the replicas of " + name);
        } else if (phase == Phase.BUCKET && leader.bucketErased()) {
            uploaded.add(id);
        } else if (phase == Phase.BUCKET && !uploaded.contains(id)) {
            waitFor("the backup of " + name);
        }
    }

    private void repeatLogs(String cause) {
        phase = Phase.LOGS;
        generation = 0;
        uploaded.clear();
        barrier = 0;
        waitFor(cause);
    }

    private void waitFor(@Nullable String cause) {
        obstacle = obstacle == null ? cause : obstacle;
    }
}
