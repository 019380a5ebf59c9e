package io.rowlock.broker;

import static io.rowlock.broker.BrokerClient.batch;
import static io.rowlock.broker.BrokerClient.fetchAt;
import static io.rowlock.broker.BrokerClient.inTopic;
import static io.rowlock.broker.BrokerClient.only;
import static io.rowlock.broker.BrokerClient.toFetch;
import static io.rowlock.broker.BrokerClient.toProduce;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.rowlock.protocol.message.FetchResponse.PartitionData;
import io.rowlock.protocol.message.ListOffsetsRequest;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.rowlock.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.rowlock.protocol.message.ListOffsetsResponse;
import io.rowlock.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.rowlock.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import io.rowlock.testkit.tier.SafetyTier;
import io.rowlock.testkit.wait.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Several brokers with real disks and sockets follow each other. */
@Timeout(300)
@SafetyTier
class ReplicationTest {

    private static final int ALL = -1;
    private static final int LEADER = 1;
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    /** Leaves a follower in sync for as long as a test holds it up. */
    private static final Map<String, String> PATIENT = Map.of("replica.lag.time.max.ms", "600000");

    @TempDir
    Path data;

    private ClusterInProcess cluster(int nodes, Durability durability, Map<String, String> settings)
            throws IOException {
        return new ClusterInProcess(data, nodes, durability, settings);
    }

    private static PartitionProduceResponse produce(
            ClusterInProcess cluster, int node, TopicInfo topic, int partition, int acks, int records)
            throws IOException {
        try (BrokerClient client = new BrokerClient(cluster.node(node))) {
            PartitionProduceResponse last = new PartitionProduceResponse();
            for (int i = 0; i < records; i++) {
                last = client.produce(toProduce(topic.id(), partition, acks, batch(100 + i)));
            }
            return last;
        }
    }

    private static void produceAll(ClusterInProcess cluster, int node, TopicInfo topic, int partition, int records)
            throws IOException {
        PartitionProduceResponse last = produce(cluster, node, topic, partition, ALL, records);
        assertThat(ErrorCode.forCode(last.errorCode())).isEqualTo(ErrorCode.NONE);
    }

    private static byte[] log(ClusterInProcess cluster, int node, TopicInfo topic, int partition) {
        Path directory = cluster.directory(node).resolve(topic.name() + "-" + partition);
        try {
            return Files.readAllBytes(directory.resolve("00000000000000000000.log"));
        } catch (IOException e) {
            return new byte[0];
        }
    }

    private static boolean sameLogs(ClusterInProcess cluster, TopicInfo topic, int partition, int... nodes) {
        byte[] first = log(cluster, nodes[0], topic, partition);
        for (int node : nodes) {
            if (!Arrays.equals(first, log(cluster, node, topic, partition))) {
                return false;
            }
        }
        return first.length > 0;
    }

    private static void moveLeader(ClusterInProcess cluster, TopicInfo topic, int from) {
        cluster.handOver(from);
        assertThat(cluster.partition(topic.id(), 0).leader()).isNotEqualTo(from);
    }

    @Test
    void acksAllRecordsAreOnAllDisks() throws IOException {
        try (ClusterInProcess cluster = cluster(3, Durability.FSYNC, Map.of())) {
            TopicInfo topic = cluster.create(1, List.of(1, 2, 3), Map.of());
            assertThat(topic.partitions().get(0).inSyncReplicas()).containsExactlyInAnyOrder(1, 2, 3);
            produceAll(cluster, LEADER, topic, 0, 50);
            assertThat(sameLogs(cluster, topic, 0, 1, 2, 3)).isTrue();
        }
    }

    @Test
    void aFollowerThatWasDownCatchesUpAndRejoinsTheIsr() throws IOException {
        try (ClusterInProcess cluster = cluster(3, Durability.ASYNC, Map.of())) {
            TopicInfo topic = cluster.create(1, List.of(1, 2, 3), Map.of());
            produceAll(cluster, LEADER, topic, 0, 5);
            cluster.handOver(3);
            cluster.stop(3);
            assertThat(cluster.partition(topic.id(), 0).inSyncReplicas()).containsExactlyInAnyOrder(1, 2);
            produceAll(cluster, LEADER, topic, 0, 5);
            cluster.start(3);
            Wait.until(
                    "the follower is in sync",
                    () -> cluster.partition(topic.id(), 0).inSyncReplicas().contains(3));
            produceAll(cluster, LEADER, topic, 0, 1);
            assertThat(sameLogs(cluster, topic, 0, 1, 2, 3)).isTrue();
        }
    }

    @Test
    void followersSwitchToTheNextLeader() throws IOException {
        try (ClusterInProcess cluster = cluster(3, Durability.ASYNC, Map.of())) {
            TopicInfo topic = cluster.create(1, List.of(1, 2, 3), Map.of());
            produceAll(cluster, LEADER, topic, 0, 5);
            moveLeader(cluster, topic, LEADER);
            PartitionInfo moved = cluster.partition(topic.id(), 0);
            Wait.until(
                    "the new leader takes records",
                    () -> produce(cluster, moved.leader(), topic, 0, ALL, 1).errorCode() == 0);
            Wait.until("all have them, the former leader too", () -> sameLogs(cluster, topic, 0, 1, 2, 3));
        }
    }

    @Test
    void aFencedLeaderTruncatesUnreplicatedRecords() throws IOException {
        try (ClusterInProcess cluster = cluster(2, Durability.ASYNC, PATIENT)) {
            TopicInfo topic = cluster.create(1, List.of(1, 2), Map.of());
            produceAll(cluster, LEADER, topic, 0, 5);
            cluster.node(2).cut();
            PartitionProduceResponse alone = produce(cluster, LEADER, topic, 0, 1, 3);
            assertThat(alone.errorCode()).isZero();
            moveLeader(cluster, topic, LEADER);
            Wait.until(
                    "the new leader takes records",
                    () -> produce(cluster, 2, topic, 0, 1, 1).errorCode() == 0);
            Wait.until("the logs agree", () -> sameLogs(cluster, topic, 0, 1, 2));
        }
    }

    @Test
    void aFollowerWithASlowDiskDoesNotDelayOthers() throws Exception {
        try (ClusterInProcess cluster = cluster(3, Durability.FSYNC, PATIENT)) {
            TopicInfo everywhere = cluster.create(1, List.of(1, 2, 3), Map.of());
            TopicInfo elsewhere = cluster.create(1, List.of(1, 2), Map.of());
            cluster.node(3).syncs().hold();
            FutureTask<PartitionProduceResponse> acksOne =
                    new FutureTask<>(() -> produce(cluster, LEADER, everywhere, 0, 1, 1));
            new Thread(acksOne).start();
            produceAll(cluster, LEADER, elsewhere, 0, 20);
            Wait.until(
                    "the other follower has the record",
                    () -> Files.size(cluster.directory(2).resolve(everywhere.name() + "-0/00000000000000000000.log"))
                            > 0);
            assertThat(acksOne).as("acks=1 waits for the whole ISR").isNotDone();
            cluster.node(3).syncs().letGo();
            assertThat(acksOne.get().errorCode()).isZero();
            produceAll(cluster, LEADER, everywhere, 0, 1);
            assertThat(sameLogs(cluster, everywhere, 0, 1, 2, 3)).isTrue();
        }
    }

    /** What a node may hold of batches that it wrote anew is bounded, and one that waits for a follower is in the log. */
    @Test
    void batchesThatAwaitReplicationDoNotBlockValidation() throws IOException {
        try (ClusterInProcess cluster = cluster(2, Durability.ASYNC, PATIENT);
                BrokerClient waiting = new BrokerClient(cluster.node(LEADER));
                BrokerClient other = new BrokerClient(cluster.node(LEADER))) {
            int large = 64 << 20;
            TopicInfo both = cluster.create(
                    1, List.of(1, 2), Map.of("compression.type", "uncompressed", "max.message.bytes", "70000000"));
            TopicInfo alone = cluster.create(1, List.of(1), Map.of("cleanup.policy", "compact"));
            cluster.node(2).cut();
            RecordBatchBuilder zeros = new RecordBatchBuilder(CompressionType.ZSTD).add(1, null, new byte[large]);
            waiting.send(ApiKey.PRODUCE, 13, toProduce(both.id(), 0, ALL, zeros).setTimeoutMs(600_000));
            Path log = cluster.directory(LEADER).resolve(both.name() + "-0/00000000000000000000.log");
            Wait.until("it is in the leader's log", () -> log.toFile().length() > large);
            RecordBatchBuilder keyed = new RecordBatchBuilder(CompressionType.NONE).add(1, new byte[1], new byte[1]);
            assertThat(other.produce(toProduce(alone.id(), 0, ALL, keyed)).errorCode())
                    .isZero();
        }
    }

    /** KIP-207: its predecessor may have told clients of more than it knows to be confirmed. */
    @Test
    void aNewLeaderReturnsNoLatestOffsetBeforeItKnowsTheHighWatermark() throws IOException {
        try (ClusterInProcess cluster = cluster(3, Durability.ASYNC, PATIENT)) {
            TopicInfo topic = cluster.create(1, List.of(1, 2, 3), Map.of());
            cluster.node(3).cut();
            assertThat(produce(cluster, LEADER, topic, 0, 1, 5).errorCode()).isZero();
            Wait.until("the next leader has them", () -> sameLogs(cluster, topic, 0, 1, 2));
            moveLeader(cluster, topic, LEADER);
            assertThat(cluster.partition(topic.id(), 0).leader()).isEqualTo(2);
            Wait.until(
                    "it leads", () -> latest(cluster, 2, topic).errorCode() != ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
            assertThat(ErrorCode.forCode(latest(cluster, 2, topic).errorCode()))
                    .isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE);
            cluster.node(3).heal();
            Wait.until("it knows the end", () -> latest(cluster, 2, topic).offset() == 5);
        }
    }

    /** KIP-734: the newest record that consumers see, while newer ones wait for a follower. */
    @Test
    void maxTimestampConsidersOnlyCommittedRecords() throws IOException {
        try (ClusterInProcess cluster = cluster(2, Durability.ASYNC, PATIENT);
                BrokerClient client = new BrokerClient(cluster.node(LEADER))) {
            TopicInfo topic = cluster.create(1, List.of(1, 2), Map.of());
            assertThat(client.produce(toProduce(topic.id(), 0, ALL, at(1_000))).errorCode())
                    .isZero();
            cluster.node(2).cut();
            assertThat(client.produce(toProduce(topic.id(), 0, 1, at(2_000))).errorCode())
                    .isZero();
            ListOffsetsPartitionResponse newest = offset(cluster, LEADER, topic, MAX_TIMESTAMP);
            assertThat(newest.timestamp()).isEqualTo(1_000);
            assertThat(newest.offset()).isZero();
        }
    }

    private static RecordBatchBuilder at(long timestamp) {
        return new RecordBatchBuilder(CompressionType.NONE).add(timestamp, null, new byte[1]);
    }

    @Test
    void deletedRecordsStayDeletedAfterALeaderChange() throws IOException {
        try (ClusterInProcess cluster = cluster(2, Durability.ASYNC, Map.of())) {
            TopicInfo topic = cluster.create(1, List.of(1, 2), Map.of());
            produceAll(cluster, LEADER, topic, 0, 5);
            DeleteRecordsRequest request = new DeleteRecordsRequest()
                    .setTimeoutMs(60_000)
                    .setTopics(List.of(new DeleteRecordsTopic()
                            .setName(topic.name())
                            .setPartitions(List.of(new DeleteRecordsPartition().setOffset(3)))));
            try (BrokerClient client = new BrokerClient(cluster.node(LEADER))) {
                DeleteRecordsResponse response = (DeleteRecordsResponse) client.ask(ApiKey.DELETE_RECORDS, 2, request);
                assertThat(response.topics().get(0).partitions().get(0))
                        .isEqualTo(new DeleteRecordsPartitionResult().setLowWatermark(3));
            }
            moveLeader(cluster, topic, LEADER);
            Wait.until(
                    "the other leads", () -> offset(cluster, 2, topic, EARLIEST).errorCode() == 0);
            assertThat(offset(cluster, 2, topic, EARLIEST).offset()).isEqualTo(3);
        }
    }

    /** The others must keep the tombstone for it, however long it was away. */
    @Test
    void aReplicaThatWasDownDoesNotResurrectDeletedKeys() throws IOException {
        try (ClusterInProcess cluster = cluster(2, Durability.FSYNC, Map.of("log.cleaner.backoff.ms", "10"))) {
            TopicInfo topic = cluster.create(
                    1,
                    List.of(1, 2),
                    Map.of(
                            "cleanup.policy", "compact",
                            "segment.bytes", "1048576",
                            "min.cleanable.dirty.ratio", "0",
                            "delete.retention.ms", "0"));
            produceKeyed(cluster, LEADER, topic, "deleted", new byte[1]);
            cluster.handOver(2);
            cluster.stop(2);
            produceKeyed(cluster, LEADER, topic, "deleted", null);
            // The first compaction takes the value, the next one would take the tombstone.
            for (int compactions = 0; compactions < 3; compactions++) {
                long before = produceKeyed(cluster, LEADER, topic, "other", new byte[600_000]);
                produceKeyed(cluster, LEADER, topic, "other", new byte[600_000]);
                produceKeyed(cluster, LEADER, topic, "other", new byte[600_000]);
                Wait.until("it is compacted", () -> cleanedUntil(cluster, LEADER) > before);
            }
            cluster.start(2);
            Wait.until(
                    "the follower is in sync",
                    () -> cluster.partition(topic.id(), 0).inSyncReplicas().contains(2));
            long last = produceKeyed(cluster, LEADER, topic, "last", new byte[1]);
            moveLeader(cluster, topic, LEADER);
            Wait.until(
                    "the other knows the end", () -> latest(cluster, 2, topic).offset() == last + 1);
            assertThat(readCompacted(cluster, 2, topic, last)).containsOnlyKeys("other", "last");
        }
    }

    private static long produceKeyed(
            ClusterInProcess cluster, int node, TopicInfo topic, String key, byte @Nullable [] value)
            throws IOException {
        RecordBatchBuilder record = new RecordBatchBuilder(CompressionType.NONE)
                .add(1_700_000_000_000L, key.getBytes(StandardCharsets.UTF_8), value);
        try (BrokerClient client = new BrokerClient(cluster.node(node))) {
            PartitionProduceResponse response = client.produce(toProduce(topic.id(), 0, ALL, record));
            assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.NONE);
            return response.baseOffset();
        }
    }

    /** Where the last compaction of the only compacted partition ended. */
    private static long cleanedUntil(ClusterInProcess cluster, int node) {
        try {
            String text = Files.readString(cluster.directory(node).resolve("cleaner-offset-checkpoint"));
            return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1).trim());
        } catch (NoSuchFileException none) {
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The keys that have a value, as who reads all up to {@code last} finds them, and where it stands. */
    private static Map<String, Long> readCompacted(ClusterInProcess cluster, int node, TopicInfo topic, long last)
            throws IOException {
        Map<String, Long> found = new HashMap<>();
        long offset = 0;
        try (BrokerClient client = new BrokerClient(cluster.node(node))) {
            while (offset <= last) {
                PartitionData data = only(client.fetch(toFetch(inTopic(topic.id(), fetchAt(0, offset)))));
                ByteBuf records = ((BufferRecords) Objects.requireNonNull(data.records())).buffer();
                RecordBatch batch = new RecordBatch(records);
                try (RecordReader reader = RecordReader.open(batch, 1 << 20)) {
                    while (reader.next()) {
                        String key = Objects.requireNonNull(reader.key()).toString(StandardCharsets.UTF_8);
                        if (reader.value() == null) {
                            found.remove(key);
                        } else {
                            found.put(key, reader.offset());
                        }
                    }
                } catch (InvalidRecordsException e) {
                    throw new AssertionError(e);
                }
                offset = batch.nextOffset();
            }
        }
        return found;
    }

    private static ListOffsetsPartitionResponse latest(ClusterInProcess cluster, int node, TopicInfo topic) {
        return offset(cluster, node, topic, LATEST);
    }

    private static ListOffsetsPartitionResponse offset(
            ClusterInProcess cluster, int node, TopicInfo topic, long timestamp) {
        ListOffsetsRequest request = new ListOffsetsRequest()
                .setReplicaId(-1)
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(topic.name())
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setTimestamp(timestamp)
                                .setCurrentLeaderEpoch(-1)))));
        try (BrokerClient client = new BrokerClient(cluster.node(node))) {
            ListOffsetsResponse response = (ListOffsetsResponse) client.ask(ApiKey.LIST_OFFSETS, 10, request);
            return response.topics().get(0).partitions().get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aThousandPartitionsNeedOneConnection() throws IOException {
        try (ClusterInProcess cluster = cluster(2, Durability.ASYNC, Map.of())) {
            TopicInfo topic = cluster.create(1_000, List.of(1, 2), Map.of());
            for (int partition = 0; partition < 1_000; partition += 111) {
                produceAll(cluster, LEADER, topic, partition, 1);
                assertThat(sameLogs(cluster, topic, partition, 1, 2)).isTrue();
            }
            assertThat(cluster.node(LEADER).peerConnections()).isEqualTo(1);
        }
    }
}
