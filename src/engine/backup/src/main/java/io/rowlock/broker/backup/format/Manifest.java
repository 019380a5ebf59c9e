package io.rowlock.broker.backup.format;

import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.PartitionId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * One recoverable state of a cluster.
 *
 * @param recoverableAtMillis the manifest has everything that was committed before this time. -1 until a backup is complete
 * @param sections the state besides the records, by name
 * @param partitions omits those that never had a record
 */
public record Manifest(
        String clusterId,
        ManifestId id,
        long recoverableAtMillis,
        Map<String, ObjectId> sections,
        Map<PartitionId, Listing> partitions) {

    /**
     * @param evictableEnd replicas may evict the records below it. The preceding manifest lists them too, so every manifest with this
     *     number does, whichever of them a restored PostgreSQL adopts
     */
    public record Listing(PartitionIndex index, long evictableEnd) {

        public static final Listing NONE = new Listing(PartitionIndex.EMPTY, 0);
    }

    public Manifest {
        sections = Map.copyOf(sections);
        partitions = Map.copyOf(partitions);
    }

    /** The state before the first manifest. */
    public static Manifest empty(String clusterId) {
        return new Manifest(clusterId, ManifestId.NONE, -1, Map.of(), Map.of());
    }

    public Listing listing(PartitionId partition) {
        return partitions.getOrDefault(partition, Listing.NONE);
    }

    /** The listings of tiered partitions that the image lacks. */
    public Map<PartitionId, Listing> tieredPartitionsNotIn(MetadataImage image) {
        return partitions.entrySet().stream()
                .filter(each -> each.getValue().index().tiered() && image.partition(each.getKey()) == null)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public long bytes() {
        return partitions.values().stream()
                .mapToLong(listing -> listing.index().bytes())
                .sum();
    }

    /** The fields, followed by their CRC-32C. */
    public byte[] encode() {
        return Encoding.withChecksum(Encoding.encode(this, Manifest::write));
    }

    /** @throws IOException with a message that continues the name of the object */
    public static Manifest decode(byte[] bytes) throws IOException {
        return Encoding.decodeChecked(bytes, Manifest::read);
    }

    private void write(DataOutputStream out) throws IOException {
        out.writeInt(PartitionIndex.formatOf(partitions.values().stream().map(Listing::index)));
        out.writeUTF(clusterId);
        out.writeUTF(id.toString());
        out.writeLong(recoverableAtMillis);
        Encoding.writeList(
                new TreeMap<>(sections).entrySet(),
                (section, to) -> {
                    to.writeUTF(section.getKey());
                    section.getValue().write(to);
                },
                out);
        Encoding.writeList(
                partitions.entrySet(),
                (each, to) -> {
                    to.writeLong(each.getKey().topicId().getMostSignificantBits());
                    to.writeLong(each.getKey().topicId().getLeastSignificantBits());
                    to.writeInt(each.getKey().index());
                    each.getValue().index().write(to);
                    to.writeLong(each.getValue().evictableEnd());
                },
                out);
    }

    private static Manifest read(DataInputStream in) throws IOException {
        PartitionIndex.requireKnownFormat(in.readInt());
        return new Manifest(
                in.readUTF(),
                Objects.requireNonNull(ManifestId.parse(in.readUTF())),
                in.readLong(),
                readMap(from -> Map.entry(from.readUTF(), ObjectId.read(from)), in),
                readMap(
                        from -> Map.entry(
                                new PartitionId(new UUID(from.readLong(), from.readLong()), from.readInt()),
                                new Listing(PartitionIndex.read(from), from.readLong())),
                        in));
    }

    static <K, V> Map<K, V> readMap(Encoding.Reader<Map.Entry<K, V>> reader, DataInputStream in) throws IOException {
        return Encoding.readList(reader, in).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
