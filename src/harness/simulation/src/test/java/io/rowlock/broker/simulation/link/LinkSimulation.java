package io.rowlock.broker.simulation.link;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.store.ElectionType;
import io.rowlock.broker.coordinator.store.group.OffsetCommit;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.broker.simulation.EventCounts;
import io.rowlock.broker.simulation.Faults;
import io.rowlock.broker.simulation.Records;
import io.rowlock.broker.simulation.SeededSimulation;
import io.rowlock.broker.simulation.SimClient;
import io.rowlock.broker.simulation.SimCluster;
import io.rowlock.broker.simulation.SimNode;
import io.rowlock.broker.simulation.SimWorld;
import io.rowlock.broker.simulation.link.LinkInvariants.Copy;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.testkit.SimRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simulates a cluster that copies a topic under all faults, until an operator promotes it or fails over in the middle of them. */
public final class LinkSimulation extends SeededSimulation {

    @Override
    public EventCounts run(long seed) {
        return new Run(seed).run();
    }

    private static final class Run {

        private static final Duration STEP = Duration.ofMillis(20);
        private static final int FAULT_SECONDS = 20;
        private static final int CALM_SECONDS_MAX = 90;

        private final SimWorld world;
        private final SimCluster cluster;
        private final SimRandom random;
        private final SimSource source;
        private final SourceWorkload workload;
        private final LinkInvariants invariants;
        private final List<SimLinkProducer> producers;
        private final SimClient operator;
        private final boolean deletes;

        private LinkOperation operation;
        private boolean moved;
        private long moveMillis;

        Run(long seed) {
            this.world = new SimWorld(
                    seed,
                    List.of(Durability.values()).get(Math.floorMod(seed, 3)),
                    Map.of("replica.lag.time.max.ms", "4000"));
            this.cluster = new SimCluster(world, 3);
            this.random = world.chanceOf("link");
            this.deletes = random.chance(400);
            this.source = new SimSource(cluster, deletes && random.chance(500) ? SourceWorkload.LARGE_OFFSET : 0);
            source.isOld = random.chance(200);
            this.workload = new SourceWorkload(world, source);
            this.invariants = new LinkInvariants(cluster, source);
            this.producers = IntStream.range(0, cluster.topic.partitions())
                    .mapToObj(index -> new SimLinkProducer(cluster, index))
                    .toList();
            this.operator = new SimClient(world, "operator", cluster.nodes.size(), cluster.topic);
            this.operation = random.chance(600) ? LinkOperation.PROMOTE : LinkOperation.FAILOVER;
        }

        EventCounts run() {
            // After a restore only the last batch is compared, so a source that puts it back needs a cluster without
            // restores.
            boolean retries = random.chance(300);
            Faults faults = new Faults(
                    cluster,
                    Stream.concat(
                                    Faults.KINDS.stream()
                                            .filter(kind ->
                                                    !retries || !kind.name().equals("store put back")),
                                    workload.faults(deletes, retries).stream())
                            .toList());
            // The source's timestamps are from 1970, so retention would delete the copy after its promotion.
            source.settings.put("retention.ms", "-1");
            source.link(1 + random.nextInt(2));
            cluster.nodes.forEach(SimNode::start);
            workload.start();
            producers.forEach(SimLinkProducer::produce);
            world.scheduler.schedule(Duration.ofMillis(6_000 + random.nextInt(16_000)), this::beginMove);
            faults.begin();
            advance(FAULT_SECONDS);
            faults.end();
            for (int seconds = 0; !hasConverged(); seconds++) {
                if (seconds > CALM_SECONDS_MAX) {
                    throw LinkInvariants.violation("the " + operation + " has not ended: "
                            + cluster.topicInfo().configs() + cluster);
                }
                cluster.nodes.forEach(SimNode::start);
                electUncleanly();
                advance(1);
            }
            checkFinalState();
            return world.events;
        }

        private void advance(int seconds) {
            for (int step = 0; step < 50 * seconds; step++) {
                world.scheduler.advance(STEP);
                world.requireNoFailure();
                cluster.recordIsr();
                invariants.check();
            }
        }

        private void electUncleanly() {
            cluster.electUncleanly();
            TopicInfo late = cluster.image().topic("late");
            if (late != null && cluster.waitsForOperator(late.partitions().get(0))) {
                world.events.count("unclean elections in the added topic");
                world.store
                        .elect(ElectionType.UNCLEAN, Set.of(new PartitionId(late.id(), 0)))
                        .toCompletableFuture()
                        .join();
            }
        }

        private void beginMove() {
            moveMillis = world.nowMillis();
            if (operation == LinkOperation.PROMOTE) {
                workload.stop();
            }
            move();
        }

        /** Repeats the request also after it has succeeded, because a restore may undo what it has stored. */
        private void move() {
            AlterLinkRequest request =
                    new AlterLinkRequest().setOperation(operation.code()).setName(SimSource.LINK);
            operator.ask(1 + random.nextInt(cluster.nodes.size()), ApiKey.ALTER_LINK, 0, request, message -> {
                world.trace(() -> operation + ": " + message);
                if (message instanceof AlterLinkResponse response) {
                    onResponse(response);
                }
                operator.later(moved ? 2_000 : 300, this::move);
            });
        }

        private void onResponse(AlterLinkResponse response) {
            ErrorCode error = ErrorCode.forCode(response.errorCode());
            if (error == ErrorCode.NONE && response.waitingFor().isEmpty()) {
                if (!moved && operation == LinkOperation.PROMOTE && !mayHaveLostMove()) {
                    checkGroupHasMoved();
                }
                moved = true;
            } else if (error == ErrorCode.INVALID_REQUEST) {
                requireReasonToStop(String.valueOf(response.errorMessage()));
                world.events.count("partitions stopped");
                operation = LinkOperation.FAILOVER;
            } else if (error != ErrorCode.NONE && error != ErrorCode.NOT_CONTROLLER) {
                throw LinkInvariants.violation("the " + operation + " fails with " + response);
            }
        }

        /** Without its history, a copy cannot be verified against a source that has compacted its last batch. */
        private void requireReasonToStop(String message) {
            if (!source.hasTruncated()
                    && !(invariants.hasLostEpochs() && world.events.of("batches compacted in the source") > 0)) {
                throw LinkInvariants.violation("the link has stopped without a reason: " + message);
            }
        }

        private boolean mayHaveLostMove() {
            return world.restores.mayHaveLost(moveMillis, world.nowMillis());
        }

        private void checkGroupHasMoved() {
            OffsetCommit offset = invariants.groupOffset();
            if (offset == null || offset.offset() != source.lastCommit().offset()) {
                throw LinkInvariants.violation(
                        "the group has " + offset + " after the promotion, but " + source.lastCommit());
            }
        }

        private @Nullable PartitionView leader(int index) {
            PartitionView view =
                    cluster.view(cluster.topicInfo().partitions().get(index).leader(), index);
            return view != null && view.status() == PartitionView.Status.LEADING ? view : null;
        }

        private boolean hasConverged() {
            return moved
                    && !world.store.rollCall().blocksChanges()
                    && cluster.image().topics().stream().noneMatch(topic -> LinkedTopic.isLinked(topic.configs()))
                    && IntStream.range(0, producers.size()).allMatch(index -> {
                        PartitionView view = leader(index);
                        return view != null
                                && view.lastStableOffset() == view.endOffset()
                                && LinkInvariants.read(view.leaderLog()).promoted()
                                && !producers.get(index).acknowledged.isEmpty();
                    });
        }

        private void checkFinalState() {
            world.events.count(operation == LinkOperation.PROMOTE ? "promotions" : "failovers");
            for (int index = 0; index < producers.size(); index++) {
                LogSnapshot log = Objects.requireNonNull(leader(index)).leaderLog();
                checkPartition(index, LinkInvariants.read(log));
            }
            TopicInfo late = cluster.image().topic("late");
            if (operation == LinkOperation.PROMOTE
                    && world.events.of("topics added to the source") > 0
                    && !mayHaveLostMove()
                    && world.events.of("unclean elections in the added topic") == 0
                    && (late == null
                            || !Objects.requireNonNull(LinkedTopic.of(late.configs()))
                                    .copiedEnds()
                                    .equals(List.of(SourceWorkload.LARGE_OFFSET)))) {
                throw LinkInvariants.violation("the topic that the source has added is " + late);
            }
        }

        private void checkPartition(int index, Copy copy) {
            SimSourceLog original = source.logs().get(index);
            List<SimSourceLog.Batch> current =
                    original.histories().get(original.histories().size() - 1);
            Copy retained = new Copy(
                    Math.max(copy.start(), original.start()),
                    copy.copied().stream()
                            .filter(batch -> batch.nextOffset() > original.start())
                            .toList(),
                    copy.copiedEnd(),
                    true,
                    List.of());
            if (operation == LinkOperation.PROMOTE
                    && !cluster.losses.anySince(index, moveMillis)
                    && (copy.copiedEnd() != original.end() || !LinkInvariants.isCopyOf(retained, current))) {
                throw LinkInvariants.violation("partition " + index + " was promoted as " + copy
                        + ", but the source ends at " + original.end());
            }
            Map<Long, String> local = new HashMap<>();
            copy.local().forEach(batch -> Records.forEach(batch, local::put));
            SimLinkProducer producer = producers.get(index);
            producer.acknowledged.forEach((value, offset) -> {
                long sentMillis = Objects.requireNonNull(producer.firstSentMillis.get(value));
                if (!value.equals(local.get(offset)) && !cluster.losses.excuses(index, sentMillis, offset, value)) {
                    throw LinkInvariants.violation("partition " + index + " has acknowledged " + value + " at " + offset
                            + ", but has " + local);
                }
            });
            world.events.count("batches copied", copy.copied().size());
        }
    }
}
