package io.rowlock.broker.simulation;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.partition.storage.LogSnapshot;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.testkit.wait.Wait;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** One topic fills the disks of one, two or all three nodes, and an operator makes room. The intervals of retention have their defaults. */
public final class FullDiskScenarios extends SeededSimulation {

    /** Each number of full disks, with retention and with a trim. */
    public static final int COUNT = 6;

    private static final int MIB = 1 << 20;
    private static final String BULK = "bulk";

    @Override
    public EventCounts run(long seed) {
        ObservedCluster test = new ObservedCluster(seed, 3, 2, MIB);
        List<SimNode> full = test.cluster.nodes.subList(0, 1 + Math.floorMod(seed, 3));
        Bulk bulk = new Bulk(test);
        full.forEach(node -> node.fillDisk(4 * MIB + test.world.random.nextInt(MIB / 8)));
        bulk.writeUntil(
                "the doctor warns first",
                () -> report(full.get(0), AlertKind.DISK_FILLING).contains("Topic bulk takes"));
        bulk.writeUntil(
                "the disks fill up",
                () -> full.stream()
                        .allMatch(node -> report(node, AlertKind.DISK_FULL).contains("Topic bulk takes")));
        for (int second = 0; second < 6; second++) {
            bulk.write();
            bulk.write();
            test.run(1);
        }
        if (full.size() == 1) {
            test.require("the full node has left the ISRs", test.isOutsideIsrs(full.get(0)));
            test.requireFastWrites();
        } else if (full.size() == 2) {
            test.within(
                    4,
                    "the leader stops waiting for full followers",
                    () -> bulk.partition().inSyncReplicas().equals(List.of(3)));
        }
        if (seed % 2 == 0) {
            bulk.expire();
        } else {
            bulk.trim(-1);
        }
        test.within(
                20,
                "all nodes have room",
                () -> full.stream()
                        .allMatch(node -> report(node, AlertKind.DISK_FULL).isEmpty()));
        test.within(
                30,
                "all nodes are back",
                () -> bulk.partition().inSyncReplicas().size() == 3
                        && test.allPartitions(p -> p.inSyncReplicas().size() == 3));
        return test.finish();
    }

    /** Fills all disks, and requires that a trim inside the only segment makes room. Returns how many records each replica has left. */
    public static List<Long> trimAllButTwoRecords() {
        ObservedCluster test = new ObservedCluster(0, 3, 2, MIB);
        List<SimNode> nodes = test.cluster.nodes;
        Bulk bulk = new Bulk(test);
        nodes.forEach(node -> node.fillDisk(4 * MIB));
        bulk.writeUntil(
                "the disks fill up",
                () -> nodes.stream()
                        .noneMatch(node -> report(node, AlertKind.DISK_FULL).isEmpty()));
        test.run(2);
        bulk.trim(bulk.logOn(nodes.get(0)).endOffset() - 2);
        test.within(
                20,
                "all nodes have room",
                () -> nodes.stream()
                        .allMatch(node -> report(node, AlertKind.DISK_FULL).isEmpty()));
        test.require(
                "the segment stays",
                nodes.stream().allMatch(node -> bulk.logOn(node).firstSegmentOffset() == 0));
        return nodes.stream()
                .map(bulk::logOn)
                .map(log -> log.endOffset() - log.startOffset())
                .toList();
    }

    private static String report(SimNode node, AlertKind kind) {
        return Objects.requireNonNull(node.run()).alerts().getOrDefault(kind, "");
    }

    /** The topic that fills the disks, with a single segment. */
    private static final class Bulk {
        private final ObservedCluster test;
        private final UUID id;
        private final SimClient client;

        Bulk(ObservedCluster test) {
            this.test = test;
            id = test.world.random.uuid();
            int first = test.world.random.nextInt(3);
            Wait.result(test.world.store.createTopics(List.of(new NewTopic(
                    id,
                    BULK,
                    false,
                    List.of(List.of(1 + first, 1 + (first + 1) % 3, 1 + (first + 2) % 3)),
                    Map.of("min.insync.replicas", "2")))));
            client = new SimClient(test.world, BULK, 3, new TopicShape(id, BULK, 1));
        }

        PartitionInfo partition() {
            return Objects.requireNonNull(test.cluster.image().topic(BULK))
                    .partitions()
                    .get(0);
        }

        LogSnapshot logOn(SimNode node) {
            return Objects.requireNonNull(Objects.requireNonNull(node.run()).replica(id, 0))
                    .view()
                    .openLog();
        }

        void writeUntil(String what, BooleanSupplier condition) {
            test.within(30, what, () -> {
                write();
                return condition.getAsBoolean();
            });
        }

        void write() {
            ByteBuf batch = new RecordBatchBuilder(CompressionType.NONE)
                    .add(test.world.clock.wallMillis(), null, new byte[MIB / 8])
                    .build();
            var data = new PartitionProduceData().setRecords(new BufferRecords(Unpooled.unreleasableBuffer(batch)));
            client.ask(
                    partition().leader(),
                    ApiKey.PRODUCE,
                    12,
                    new ProduceRequest()
                            .setAcks((short) -1)
                            .setTimeoutMs(200)
                            .setTopicData(
                                    List.of(new TopicProduceData().setName(BULK).setPartitionData(List.of(data)))),
                    response -> {});
        }

        void expire() {
            client.ask(
                    1,
                    ApiKey.INCREMENTAL_ALTER_CONFIGS,
                    1,
                    SimSite.alterRequest(BULK, "retention.ms", "1000"),
                    response -> {});
        }

        void trim(long before) {
            AtomicBoolean done = new AtomicBoolean();
            for (int attempt = 0; attempt < 7 && !done.get(); attempt++) {
                client.ask(
                        partition().leader(),
                        ApiKey.DELETE_RECORDS,
                        2,
                        SimSite.trimRequest(BULK, before),
                        response -> done.set(response instanceof DeleteRecordsResponse trimmed
                                && trimmed.topics().get(0).partitions().get(0).errorCode() == 0));
                test.run(3);
            }
            test.require("the trim completes", done.get());
        }
    }
}
