package io.rowlock.embedded;

import io.rowlock.broker.cluster.image.MetadataDelta;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.image.NodeState;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.BrokerOverrides;
import io.rowlock.log.directory.ForeignDirectories;
import io.rowlock.ports.Disk;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Stores the metadata of a single-node cluster in a file in its data directory. */
final class ClusterFile {

    private static final String NAME = ForeignDirectories.EMBEDDED_FILE;
    /** Every data directory has this file, whether a node or an embedded broker created it. */
    private static final String IDENTITY = "meta.properties";

    private final SnapshotFile file;

    /** @param disk may skip fsync; the file then survives a process crash, but not a power loss */
    ClusterFile(Disk disk, Path root) {
        this.file = new SnapshotFile(disk, root.resolve(NAME));
    }

    /**
     * Marks an empty or missing directory as an embedded broker's.
     *
     * @throws EmbeddedBrokerException if the directory belongs to a node whose metadata is in PostgreSQL
     */
    static void claim(Disk disk, Path root) throws IOException {
        if (disk.exists(root.resolve(NAME))) {
            return;
        }
        if (disk.exists(root.resolve(IDENTITY))) {
            throw new EmbeddedBrokerException(
                    "The directory " + root
                            + " belongs to a node whose topics are in PostgreSQL: choose another directory",
                    null);
        }
        disk.createDirectories(root);
        disk.replace(root.resolve(NAME), new byte[0]);
    }

    /** Returns {@link MetadataImage#EMPTY} if no metadata has been written yet. */
    MetadataImage read() throws IOException {
        return file.read(MetadataImage.EMPTY, ClusterFile::image);
    }

    void write(MetadataImage image) throws IOException {
        file.write(out -> write(out, image));
    }

    private static void write(DataOutputStream out, MetadataImage image) throws IOException {
        out.writeLong(image.version());
        out.writeUTF(image.clusterId());
        out.writeInt(image.nodes().size());
        for (NodeInfo node : image.nodes()) {
            out.writeInt(node.id());
            out.writeLong(node.brokerEpoch());
            SnapshotFile.write(out, node.directoryId());
        }
        out.writeInt(image.topics().size());
        for (TopicInfo topic : image.topics()) {
            SnapshotFile.write(out, topic.id());
            out.writeUTF(topic.name());
            out.writeBoolean(topic.internal());
            SnapshotFile.write(out, topic.configs());
            out.writeInt(topic.partitions().size());
            for (PartitionInfo partition : topic.partitions()) {
                out.writeInt(partition.leader());
                out.writeInt(partition.leaderEpoch());
                out.writeInt(partition.partitionEpoch());
            }
        }
        SnapshotFile.write(out, image.brokerOverrides().allNodes());
        SnapshotFile.write(out, image.brokerOverrides().ofNode(BrokerRuntime.NODE_ID));
        for (String kind : image.entries().kinds()) {
            for (var row : image.entries().rows(kind).entrySet()) {
                out.writeUTF(kind);
                writeStrings(out, row.getKey());
                writeStrings(out, row.getValue());
            }
        }
    }

    private static void writeStrings(DataOutputStream out, List<String> strings) throws IOException {
        out.writeInt(strings.size());
        for (String string : strings) {
            out.writeUTF(string);
        }
    }

    private static MetadataImage image(DataInputStream in) throws IOException {
        long version = in.readLong();
        String clusterId = in.readUTF();
        List<NodeInfo> nodes = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            nodes.add(new NodeInfo(
                    in.readInt(), in.readLong(), SnapshotFile.readId(in), null, Map.of(), NodeState.ACTIVE));
        }
        List<TopicInfo> topics = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            topics.add(topic(in));
        }
        BrokerOverrides overrides = BrokerOverrides.NONE
                .withAllNodes(SnapshotFile.readStringMap(in))
                .withNode(BrokerRuntime.NODE_ID, SnapshotFile.readStringMap(in));
        return MetadataImage.EMPTY.apply(
                new MetadataDelta(version, true, clusterId, nodes, topics, Set.of(), Map.of(), overrides, entries(in)));
    }

    /** Entries fill the rest of the file. A file of release 0.0.1 ends before them. */
    private static MetadataEntries entries(DataInputStream in) throws IOException {
        Map<String, Map<List<String>, List<String>>> byKind = new HashMap<>();
        while (in.available() > 0) {
            byKind.computeIfAbsent(in.readUTF(), kind -> new HashMap<>()).put(readStrings(in), readStrings(in));
        }
        return MetadataEntries.of(byKind);
    }

    private static List<String> readStrings(DataInputStream in) throws IOException {
        List<String> strings = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            strings.add(in.readUTF());
        }
        return List.copyOf(strings);
    }

    private static TopicInfo topic(DataInputStream in) throws IOException {
        UUID id = SnapshotFile.readId(in);
        String name = in.readUTF();
        boolean internal = in.readBoolean();
        Map<String, String> configs = SnapshotFile.readStringMap(in);
        int count = in.readInt();
        List<Integer> replicas = List.of(BrokerRuntime.NODE_ID);
        List<PartitionInfo> partitions = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            partitions.add(new PartitionInfo(index, in.readInt(), in.readInt(), in.readInt(), replicas, replicas));
        }
        return new TopicInfo(id, name, internal, partitions, configs);
    }
}
