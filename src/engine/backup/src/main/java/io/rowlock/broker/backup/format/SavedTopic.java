package io.rowlock.broker.backup.format;

import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.broker.cluster.image.PartitionInfo;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.config.HiddenConfig;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * A topic at its deletion, or in a manifest.
 *
 * @param lastEpoch the highest leader epoch of its partitions
 * @param complete whether the indexes are known to have every acknowledged record
 */
public record SavedTopic(
        UUID id,
        String name,
        Map<String, String> settings,
        int lastEpoch,
        boolean complete,
        List<List<Integer>> replicas,
        List<PartitionIndex> indexes) {

    public static SavedTopic of(TopicInfo topic, Function<PartitionId, PartitionIndex> index, boolean complete) {
        List<PartitionIndex> indexes = topic.partitions().stream()
                .map(info -> index.apply(new PartitionId(topic.id(), info.index())))
                .toList();
        int lastEpoch = topic.partitions().stream()
                .mapToInt(info -> Math.max(
                        info.leaderEpoch(), indexes.get(info.index()).epochs().latest()))
                .max()
                .orElse(0);
        return new SavedTopic(
                topic.id(),
                topic.name(),
                HiddenConfig.settingsWithOrigins(topic.configs()),
                lastEpoch,
                complete,
                topic.partitions().stream().map(PartitionInfo::targetReplicas).toList(),
                indexes);
    }

    public long bytes() {
        return indexes.stream().mapToLong(PartitionIndex::bytes).sum();
    }

    /** By partition, the offset after the last record. */
    public List<Long> ends() {
        return indexes.stream().map(PartitionIndex::recordsEnd).toList();
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(PartitionIndex.formatOf(indexes.stream()));
        out.writeUTF(id.toString());
        out.writeUTF(name);
        Encoding.writeList(
                settings.entrySet(),
                (setting, to) -> {
                    byte[] value = setting.getValue().getBytes(StandardCharsets.UTF_8);
                    to.writeUTF(setting.getKey());
                    to.writeInt(value.length);
                    to.write(value);
                },
                out);
        out.writeInt(lastEpoch);
        out.writeBoolean(complete);
        Encoding.writeList(
                replicas, (nodes, to) -> Encoding.writeList(nodes, (node, same) -> same.writeInt(node), to), out);
        Encoding.writeList(indexes, PartitionIndex::write, out);
    }

    static SavedTopic read(DataInputStream in) throws IOException {
        PartitionIndex.requireKnownFormat(in.readInt());
        return new SavedTopic(
                UUID.fromString(in.readUTF()),
                in.readUTF(),
                Manifest.readMap(
                        from -> Map.entry(
                                from.readUTF(), new String(from.readNBytes(from.readInt()), StandardCharsets.UTF_8)),
                        in),
                in.readInt(),
                in.readBoolean(),
                Encoding.readList(from -> Encoding.readList(DataInputStream::readInt, from), in),
                Encoding.readList(PartitionIndex::read, in));
    }
}
