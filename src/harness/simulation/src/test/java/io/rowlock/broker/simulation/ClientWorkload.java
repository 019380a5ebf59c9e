package io.rowlock.broker.simulation;

import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.PartitionView;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Runs producers and consumers on all partitions, and checks their history during the run and at its end. */
final class ClientWorkload implements Invariant {
    private static final int COMMITTERS = 3;
    private static final int PAUSE_MILLIS_MIN = 100;
    private static final int PAUSE_MILLIS_MAX = 500;

    private final SimCluster cluster;
    private final SimWorld world;
    private final ClientHistory history;
    private final List<SimProducer> producers = new ArrayList<>();
    private final List<SimConsumer> consumers = new ArrayList<>();
    private final List<SimCommitter> committers = new ArrayList<>();

    ClientWorkload(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.history = new ClientHistory(cluster);
    }

    /** @param slowdown multiplies the pauses of the producers */
    void start(int slowdown) {
        for (int partition = 0; partition < cluster.topic.partitions(); partition++) {
            for (boolean acksAll : List.of(true, false)) {
                String name = acksAll ? "all" : "one";
                int pauseMillis = PAUSE_MILLIS_MIN + world.random.nextInt(PAUSE_MILLIS_MAX - PAUSE_MILLIS_MIN);
                SimProducer producer = new SimProducer(
                        cluster,
                        history,
                        client("producer-" + name, partition),
                        name,
                        partition,
                        acksAll,
                        slowdown * pauseMillis);
                producers.add(producer);
                producer.start();
            }
            SimConsumer consumer = new SimConsumer(world, history, client("consumer", partition), partition);
            consumers.add(consumer);
            consumer.start();
        }
        for (int i = 0; world.hasGroupClients && i < COMMITTERS; i++) {
            SimCommitter committer =
                    new SimCommitter(world, client("committer", i), cluster.nodes.size(), "group-" + i);
            committers.add(committer);
            committer.start();
        }
    }

    private SimClient client(String name, int partition) {
        return new SimClient(world, name + "-" + partition, cluster.nodes.size(), cluster.topic);
    }

    /** Stops producing new records. */
    void finish() {
        consumers.forEach(SimConsumer::finish);
        producers.forEach(SimProducer::finish);
        committers.forEach(SimCommitter::finish);
    }

    @Override
    public boolean hasConverged(TopicInfo topic) {
        return producers.stream()
                        .allMatch(one -> one.isDone()
                                || cluster.waitsForOperator(topic.partitions().get(one.partition())))
                && committers.stream().allMatch(SimCommitter::isDone)
                && topic.partitions().stream().allMatch(one -> cluster.waitsForOperator(one) || isRight(one));
    }

    private boolean isRight(PartitionInfo info) {
        PartitionView view = cluster.view(info.leader(), info.index());
        return view != null
                && view.status() == PartitionView.Status.LEADING
                && info.inSyncReplicas().size() == info.replicas().size()
                && !info.isReassigning()
                && history.hasReached(info.index(), view.highWatermark())
                && view.highWatermark() == view.leaderLog().endOffset();
    }

    @Override
    public void reset(int partition) {
        history.reset(partition);
        consumers.forEach(SimConsumer::reset);
    }

    @Override
    public void checkFinalState(TopicInfo topic) {
        for (PartitionInfo info : topic.partitions()) {
            PartitionView leader = cluster.view(info.leader(), info.index());
            if (leader == null) {
                throw new AssertionError("partition " + info.index() + " has no leader");
            }
            TreeMap<Long, String> records = new TreeMap<>();
            cluster.batches(info.index(), leader.leaderLog()).forEach(batch -> Records.forEach(batch, records::put));
            history.verifyAgainst(info.index(), records);
        }
    }
}
