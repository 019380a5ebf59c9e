package io.rowlock.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.rowlock.broker.backup.format.Bucket;
import io.rowlock.broker.cluster.backup.BackupState;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.store.ConfigChange;
import io.rowlock.broker.cluster.store.ConfigResource;
import io.rowlock.broker.partition.PartitionView;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.BufferRecords;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ProduceRequest.PartitionProduceData;
import io.rowlock.protocol.message.ProduceRequest.TopicProduceData;
import io.rowlock.protocol.message.ProduceResponse;
import io.rowlock.protocol.record.CompressionType;
import io.rowlock.protocol.record.InvalidRecordsException;
import io.rowlock.protocol.record.RecordBatch;
import io.rowlock.protocol.record.RecordBatchBuilder;
import io.rowlock.protocol.record.RecordReader;
import io.rowlock.testkit.QuietLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The fixture of the backup's scenarios: three simulated nodes with a bucket, and no random faults. */
public abstract class BackupScenarios {

    public static final Map<String, String> COMPACTED = Map.of(
            "cleanup.policy",
            "compact",
            "segment.ms",
            "500",
            "delete.retention.ms",
            "500",
            "min.cleanable.dirty.ratio",
            "0.01");

    public final SimWorld world;
    public final SimBucket bucket;
    public final SimCluster cluster;
    public final PartitionId first;
    private @Nullable QuietLog quiet;

    public BackupScenarios() {
        this(1);
    }

    public BackupScenarios(long seed) {
        world = new SimWorld(seed, Durability.FSYNC, settings());
        bucket = world.addBucket();
        cluster = new SimCluster(world, 3);
        first = new PartitionId(cluster.topic.id(), 0);
    }

    static Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(BackupSimulation.SETTINGS);
        settings.putAll(Map.of("log.cleaner.backoff.ms", "200", "log.cleaner.dedupe.buffer.size", "2000000"));
        settings.put("min.insync.replicas", "1");
        return settings;
    }

    @BeforeEach
    void silenceTheLog() {
        quiet = new QuietLog("io.rowlock");
    }

    @AfterEach
    void logAgain() {
        Objects.requireNonNull(quiet).close();
    }

    public void start(Map<String, String> configs) {
        cluster.createTopic(1, configs);
        cluster.nodes.forEach(SimNode::start);
        advance(5);
    }

    public void configure(Map<String, String> configs) {
        world.store
                .alterConfigs(List.of(new ConfigChange(
                        new ConfigResource.Topic(cluster.topic.name()),
                        (current, overrides) -> new ConfigChange.Decision.Replace(configs))))
                .toCompletableFuture()
                .join();
    }

    public void store(BackupState state) {
        world.store
                .updateEntries(entries -> {
                    state.storeIn(entries);
                    return true;
                })
                .toCompletableFuture()
                .join();
    }

    public void loseAllDisks() {
        loseAllDisks(() -> {});
    }

    public void loseAllDisks(Runnable beforeElection) {
        cluster.nodes.forEach(SimNode::replaceDisk);
        cluster.nodes.forEach(SimNode::start);
        advance(8);
        beforeElection.run();
        cluster.electUncleanly();
        advance(5);
    }

    public void setBucketDown(boolean down) {
        cluster.nodes.forEach(node -> bucket.setFailures(node, down ? 1_000 : 0));
    }

    public void advance(int seconds) {
        world.scheduler.advance(Duration.ofSeconds(seconds));
        world.requireNoFailure();
    }

    public void overwrite(int seconds) {
        for (int i = 0; i < seconds; i++) {
            produce("other", Integer.toString(i));
            advance(1);
        }
    }

    public PartitionView leader() {
        return Objects.requireNonNull(
                cluster.view(cluster.topicInfo().partitions().get(0).leader(), 0));
    }

    public List<RecordBatch> local() {
        return cluster.batches(0, leader().leaderLog());
    }

    public List<RecordBatch> backup() throws IOException {
        MetadataImage image = cluster.image();
        Bucket objects = bucket.of(image.clusterId());
        return SimBucket.read(
                objects,
                first,
                objects.readManifest(BackupState.in(image).manifest())
                        .listing(first)
                        .index());
    }

    public static List<String> keys(List<RecordBatch> batches) {
        List<String> records = new ArrayList<>();
        for (RecordBatch batch : batches) {
            try (RecordReader reader = RecordReader.open(batch, 1 << 20)) {
                while (reader.next()) {
                    records.add(text(reader.key()) + "=" + text(reader.value()));
                }
            } catch (InvalidRecordsException e) {
                throw new AssertionError(e);
            }
        }
        return records;
    }

    private static String text(@Nullable ByteBuf bytes) {
        return bytes == null ? "null" : bytes.toString(StandardCharsets.UTF_8);
    }

    public void produce(String key, @Nullable String value) {
        assertThat(send(key, value).errorCode()).isZero();
    }

    public ProduceResponse.PartitionProduceResponse send(String key, @Nullable String value) {
        return send(new RecordBatchBuilder(CompressionType.NONE)
                .add(
                        world.clock.wallMillis(),
                        key.getBytes(StandardCharsets.UTF_8),
                        value == null ? null : value.getBytes(StandardCharsets.UTF_8))
                .build());
    }

    final ProduceRequest produceRequest(ByteBuf batch) {
        return new ProduceRequest()
                .setAcks((short) -1)
                .setTimeoutMs(2_000)
                .setTopicData(List.of(new TopicProduceData()
                        .setName(cluster.topic.name())
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(new BufferRecords(batch))))));
    }

    public ProduceResponse.PartitionProduceResponse send(ByteBuf batch) {
        ProduceRequest request = produceRequest(batch);
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        new SimClient(world, "client", 3, cluster.topic)
                .ask(cluster.topicInfo().partitions().get(0).leader(), ApiKey.PRODUCE, 9, request, response::complete);
        while (!response.isDone()) {
            world.scheduler.advance(Duration.ofMillis(20));
        }
        return ((ProduceResponse) response.join())
                .responses()
                .get(0)
                .partitionResponses()
                .get(0);
    }

    public static Map<String, String> with(Map<String, String> configs, String name, String value) {
        Map<String, String> next = new HashMap<>(configs);
        next.put(name, value);
        return next;
    }

    /** The last of the {@link #keys} for each key that is not deleted. */
    public static Map<String, String> latest(List<String> records) {
        Map<String, String> latest = new TreeMap<>();
        records.forEach(record -> latest.compute(
                record.substring(0, record.indexOf('=')), (key, before) -> record.endsWith("=null") ? null : record));
        return latest;
    }
}
