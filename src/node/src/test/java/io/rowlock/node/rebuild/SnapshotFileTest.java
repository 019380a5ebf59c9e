package io.rowlock.node.rebuild;

import static io.rowlock.node.rebuild.Samples.CLUSTER;
import static io.rowlock.node.rebuild.Samples.ORDERS;
import static io.rowlock.node.rebuild.Samples.OTHER;
import static io.rowlock.node.rebuild.Samples.mark;
import static io.rowlock.node.rebuild.Samples.snapshot;
import static io.rowlock.node.rebuild.Samples.topic;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.cluster.membership.LastSeenMetadataFile;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.log.check.LogFormats;
import io.rowlock.log.directory.DirectoryOwner;
import io.rowlock.node.rebuild.Inventory.Replica;
import io.rowlock.ports.Disk;
import io.rowlock.ports.PermissionRepairingDisk;
import io.rowlock.ports.RealDisk;
import io.rowlock.testkit.SimClock;
import io.rowlock.testkit.SimDisk;
import io.rowlock.testkit.SimScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A {@link SnapshotWriter} writes to a data directory, and an {@link InventoryReader} reads it back. */
class SnapshotFileTest {

    private static final Path ROOT = Path.of("/data");
    private static final Path FILE = ROOT.resolve(MetadataSnapshot.FILE);
    private static final Duration LONGER_THAN_ANY_PAUSE = Duration.ofMinutes(1);
    private static final TopicInfo TOPIC =
            topic(ORDERS, "orders", Map.of("odd", "a \"b\"\n\u00e4"), List.of(List.of(1, 2), List.of(2, 1)));

    private final SimDisk disk = new SimDisk(1);
    private final SimScheduler scheduler = new SimScheduler(new SimClock());
    private SnapshotWriter writer;
    private MetadataImage image = snapshot(1, TOPIC);

    @BeforeEach
    void startANode() throws IOException {
        write("meta.properties", "version=1\ndirectory.id=" + LogFormats.text(OTHER) + "\n");
        LastSeenMetadataFile seen = LastSeenMetadataFile.open(disk, ROOT);
        seen.advanceTo(mark(1));
        writer = new SnapshotWriter(disk, ROOT, seen, scheduler, Runnable::run);
        writer.onChange(MetadataImage.EMPTY, image, image.asDelta());
        scheduler.advance(LONGER_THAN_ANY_PAUSE);
    }

    private void write(String name, String content) throws IOException {
        Path file = ROOT.resolve(name);
        disk.createDirectories(Objects.requireNonNull(file.getParent()));
        disk.replace(file, content.getBytes(UTF_8));
    }

    private void change(List<TopicInfo> topics, Set<UUID> deleted, @Nullable BrokerOverrides overrides) {
        MetadataDelta delta = new MetadataDelta(
                image.version() + 1,
                false,
                CLUSTER,
                List.of(),
                topics,
                deleted,
                Map.of(),
                overrides,
                MetadataEntries.NONE);
        MetadataImage previous = image;
        image = image.apply(delta);
        writer.onChange(previous, image, delta);
    }

    private void change(Map<String, String> settings, List<PartitionInfo> partitions) {
        change(List.of(new TopicInfo(ORDERS, "orders", false, partitions, settings)), Set.of(), null);
    }

    private Inventory read() {
        return new InventoryReader(disk, ROOT).readOwn(1);
    }

    private MetadataImage stored() {
        return Objects.requireNonNull(read().snapshot());
    }

    private void assertStoredAfterThePause() {
        scheduler.advance(LONGER_THAN_ANY_PAUSE);
        assertThat(stored().asDelta()).isEqualTo(image.asDelta());
        assertThat(read().snapshotMaintained()).isTrue();
    }

    @Test
    void aRestartedNodeUsesTheSnapshotUntilItHasAnImage() throws IOException {
        LastSeenMetadataFile seen = LastSeenMetadataFile.open(disk, ROOT);
        seen.setSecurity(() -> SnapshotReader.read(disk, ROOT), false);
        assertThat(seen.imageOrSnapshot().entries()).isEqualTo(Samples.ENTRIES);

        write(MetadataSnapshot.FILE, "{");
        assertThat(seen.imageOrSnapshot()).isSameAs(MetadataImage.EMPTY);

        seen.follow(() -> image);
        assertThat(seen.imageOrSnapshot()).isSameAs(image);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyTheOwnerCanReadTheFile(@TempDir Path root) throws IOException {
        Disk real = new PermissionRepairingDisk(new RealDisk(), root);
        Files.writeString(root.resolve(MetadataSnapshot.FILE + ".tmp"), "left by a crash");
        new SnapshotWriter(real, root, LastSeenMetadataFile.open(real, root), scheduler, Runnable::run)
                .onChange(MetadataImage.EMPTY, image, image.asDelta());

        assertThat(Files.getPosixFilePermissions(root.resolve(MetadataSnapshot.FILE)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void everyChangeOfTopicsReplicasOrSettingsIsStored() {
        assertStoredAfterThePause();
        change(Map.of(), TOPIC.partitions());
        assertStoredAfterThePause();
        for (List<List<Integer>> replicas :
                List.of(List.of(List.of(1, 2), List.of(1, 2)), List.of(List.of(1, 2), List.of(1, 2), List.of(3)))) {
            change(List.of(topic(ORDERS, "orders", Map.of(), replicas)), Set.of(), null);
            assertStoredAfterThePause();
        }
        change(List.of(), Set.of(), BrokerOverrides.NONE);
        assertStoredAfterThePause();
        change(List.of(), Set.of(ORDERS), null);
        assertStoredAfterThePause();
        change(List.of(TOPIC), Set.of(), null);
        assertStoredAfterThePause();
    }

    @Test
    void changesOfLeadersAndIsrsDoNotTouchTheDisk() {
        long operations = disk.operations();
        change(
                TOPIC.configs(),
                TOPIC.partitions().stream()
                        .map(one -> one.withLeader(1, List.of(1)))
                        .toList());
        scheduler.advance(LONGER_THAN_ANY_PAUSE);
        assertThat(disk.operations()).isEqualTo(operations);
    }

    @Test
    void aReassignmentIsStoredWithItsTarget() {
        PartitionInfo moving =
                TOPIC.partitions().get(0).withReplicas(1, List.of(3, 2, 1), List.of(1), List.of(3), List.of(1));
        change(TOPIC.configs(), List.of(moving, TOPIC.partitions().get(1)));
        assertThat(stored().topics().iterator().next().partitions().get(0).replicas())
                .containsExactly(3, 2);
    }

    @Test
    void aBurstIsMergedAndItsEndIsWrittenAtTheStop() {
        for (int i = 0; i < 100; i++) {
            change(Map.of("retention.ms", "" + i), TOPIC.partitions());
        }
        assertThat(stored().version()).isEqualTo(2);
        writer.close();
        assertThat(stored().version()).isEqualTo(101);
        change(Map.of(), TOPIC.partitions());
        scheduler.advance(LONGER_THAN_ANY_PAUSE);
        assertThat(stored().version()).isEqualTo(101);
    }

    @Test
    void aSealCountsAsStoredOnlyOnceTheFileHasIt() {
        change(Map.of(), TOPIC.partitions());
        change(LinkedTopic.withSeal(Map.of(), true), TOPIC.partitions());
        assertThat(writer.hasStoredSeal(ORDERS)).isFalse();
        assertStoredAfterThePause();
        assertThat(writer.hasStoredSeal(ORDERS)).isTrue();
        change(Map.of(), TOPIC.partitions());
        assertThat(writer.hasStoredSeal(ORDERS)).isFalse();
    }

    @Test
    void aFailedWriteMarksTheSnapshotAsOutdatedAndIsRetried() throws IOException {
        disk.setCapacity(disk.usedBytes() + 100_000);
        change(
                List.of(topic(ORDERS, "orders", Map.of(), Collections.nCopies(60_000, List.of(1, 2, 3)))),
                Set.of(),
                null);
        assertThat(stored().version()).isEqualTo(1);
        disk.setCapacity(Long.MAX_VALUE);
        assertStoredAfterThePause();
        assertThat(disk.readAll(FILE).length).isLessThan(1_000_000);
    }

    @Test
    void aProcessThatWritesNoSnapshotClearsTheMark() throws IOException {
        LastSeenMetadataFile.open(disk, ROOT).advanceTo(mark(2));
        assertThat(read().snapshot()).isNotNull();
        assertThat(read().snapshotMaintained()).isFalse();
    }

    @Test
    void aDamagedSnapshotIsReportedAndIgnored() throws IOException {
        for (String content : List.of("", "{\"format\":1,\"clus", "{\"format\":1}", "{\"format\":2}", "[]")) {
            write(MetadataSnapshot.FILE, content);
            assertThat(read().snapshot()).isNull();
            assertThat(read().snapshotMaintained()).isFalse();
            assertThat(read().unreadable()).singleElement().asString().contains(FILE + " is damaged");
        }
    }

    @Test
    void onlyDirectoriesOfPartitionsAreReplicas() throws IOException {
        String metadata = "version: 0\ntopic_id: " + LogFormats.text(ORDERS) + "\n";
        for (String name : List.of("orders-1", "orders-0.abc-delete", "orders-0.abc-stray", "copy of orders-1")) {
            write(name + "/partition.metadata", metadata);
        }
        write("orders-1/leader-epoch-checkpoint", "0\n2\n3 0\n8 10\n");
        write("damaged-0/partition.metadata", "garbage");
        assertThat(read().replicas()).containsExactly(new Replica("orders", ORDERS, 1, 8));
        assertThat(read().unreadable()).singleElement().asString().contains("damaged-0");
    }

    @Test
    void theNodeIdComesFromTheDirectoryIfItRecordsOne() {
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(() -> new InventoryReader(disk, ROOT).read(null))
                .withMessageContaining("NODE_ID=" + ROOT);
        assertThat(new InventoryReader(disk, ROOT).read(4).nodeId()).isEqualTo(4);
        new DirectoryOwner(CLUSTER, 7, OTHER).store(disk, ROOT);
        assertThat(read().nodeId()).isEqualTo(7);
        assertThatExceptionOfType(RebuildException.class)
                .isThrownBy(() -> new InventoryReader(disk, ROOT).read(4))
                .withMessageContaining("belongs to node 7, not to node 4");
    }

    @Test
    void aDirectoryOfKafkaOrAMissingOneIsRejectedWithoutAWrite() throws IOException {
        write("kafka/meta.properties", "version=1\ncluster.id=k\nnode.id=1\ndirectory.id=d\n");
        for (String name : List.of("kafka", "missing")) {
            assertThatExceptionOfType(RebuildException.class)
                    .isThrownBy(() -> new InventoryReader(disk, ROOT.resolve(name)).lock())
                    .withMessageContaining("is not a data directory of Rowlock");
        }
        assertThat(disk.list(ROOT.resolve("kafka"))).containsExactly("meta.properties");
    }
}
