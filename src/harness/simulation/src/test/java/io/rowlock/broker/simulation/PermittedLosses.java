package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records the elections of incomplete replicas may have dropped. An election excuses a record only if the cluster has
 * reported a loss in its partition, the record was first sent before the election, and the winner lacked it.
 */
public final class PermittedLosses {

    private static final class Election {
        final int partition;
        final long millis;

        /** The winner's values by offset. */
        final NavigableMap<Long, String> kept = new TreeMap<>();

        /** The winner's process, until it has committed its log. A crash before that may drop an unsynced end. */
        @Nullable
        SimBrokerProcess uncommitted;

        boolean reported;

        Election(int partition, long millis) {
            this.partition = partition;
            this.millis = millis;
        }
    }

    private final SimCluster cluster;
    private final List<Election> elections = new ArrayList<>();

    PermittedLosses(SimCluster cluster) {
        this.cluster = cluster;
    }

    void onUncleanElection(PartitionInfo info) {
        if (!isReported(info.index())) {
            throw new ClientHistory.Violation(17, "no loss is listed after the unclean election of " + info);
        }
        Election election = new Election(info.index(), cluster.world.nowMillis());
        election.reported = true;
        PartitionView winner = cluster.view(info.leader(), info.index());
        if (winner != null && winner.status().isOpen()) {
            Records.batches(winner.openLog()).forEach(batch -> Records.forEach(batch, election.kept::put));
            election.uncommitted =
                    election.kept.isEmpty() ? null : cluster.node(info.leader()).run();
            cluster.world.events.count("records that an unclean election must keep", election.kept.size());
        }
        elections.add(election);
    }

    /** The partition has no complete disk, and a restored store will elect the best remaining one. */
    void onIsrForgotten(int partition) {
        elections.add(new Election(partition, cluster.world.nowMillis()));
    }

    /** @param topic the state in a store that is not rolled back */
    void update(TopicInfo topic) {
        for (Election each : List.copyOf(elections)) {
            PartitionInfo info = topic.partitions().get(each.partition);
            PartitionView leader = cluster.view(info.leader(), each.partition);
            if (leader == null || leader.checkLeader(info.leaderEpoch()) != ErrorCode.NONE) {
                continue;
            }
            each.reported = each.reported || isReported(each.partition);
            if (!each.reported) {
                elections.remove(each);
            } else if (each.uncommitted != null
                    && each.uncommitted == cluster.node(info.leader()).run()
                    && leader.highWatermark() > each.kept.lastKey()) {
                each.uncommitted = null;
            }
        }
    }

    private boolean isReported(int partition) {
        return Loss.in(cluster.image()).stream()
                .anyMatch(loss -> loss.origin().equals(Loss.ELECTION) && names(loss, partition));
    }

    private boolean names(Loss loss, int partition) {
        return loss.topic().equals(cluster.topic.name()) && loss.partitions().contains(partition);
    }

    /** Whether the partition may have dropped any record at this time or later. */
    public boolean anySince(int partition, long millis) {
        return since(partition, millis).findAny().isPresent();
    }

    /** @param offset -1 if it is unknown */
    public boolean excuses(int partition, long firstSentMillis, long offset, String value) {
        return since(partition, firstSentMillis)
                .anyMatch(each -> (each.uncommitted != null
                                && each.uncommitted.process().isDead())
                        || !(offset < 0 ? each.kept.containsValue(value) : value.equals(each.kept.get(offset))));
    }

    /** Whether the backup has reported that it dropped records which the winner lacked. A restored store may have lost that report. */
    boolean excusesGapInBucket(int partition) {

        return since(partition, 0)
                .anyMatch(each -> cluster.world.bucket() != null
                        && (cluster.world.restores.mayHaveLost(each.millis, cluster.world.nowMillis())
                                || Loss.in(cluster.image()).stream()
                                        .anyMatch(
                                                loss -> loss.origin().equals("the backup") && names(loss, partition))));
    }

    private Stream<Election> since(int partition, long millis) {
        return elections.stream().filter(each -> each.partition == partition && each.millis >= millis);
    }
}
