package io.rowlock.broker.backup.format;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.PartitionId;
import io.rowlock.ports.objects.ObjectStore;
import io.rowlock.protocol.record.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the objects of one cluster, and verifies every byte that it returns. Thread-safe. Every call blocks, and throws
 * {@link DamagedObjectException} if an object is missing or fails its checksum.
 */
public final class Bucket {

    static final String BAD_CHECKSUM = "fails its checksum";

    /** The limit for a manifest or a section. */
    public static final int OBJECT_BYTES_MAX = 1 << 30;

    private static final int VERIFIED_SECTION_BYTES_MAX = 1 << 20;

    /** Receives the keys of a listing. */
    public interface KeyVisitor {
        void visit(String key) throws IOException;
    }

    private final ObjectStore store;
    private final ObjectKeys keys;

    public Bucket(ObjectStore store, String clusterId) {
        this.store = store;
        this.keys = new ObjectKeys(clusterId);
    }

    public ObjectStore store() {
        return store;
    }

    public ObjectKeys keys() {
        return keys;
    }

    /** The clusters that have objects in the store. It takes one request for each. */
    public static List<String> clusters(ObjectStore store) throws IOException {
        List<String> found = new ArrayList<>();
        String after = "cluster-";
        while (true) {
            List<String> page = store.list("", after);
            if (page.isEmpty() || !page.get(0).startsWith("cluster-")) {
                return found;
            }
            String key = page.get(0);
            String cluster = ObjectKeys.clusterOf(key);
            if (cluster != null && key.startsWith(new ObjectKeys(cluster).root()) && !found.contains(cluster)) {
                found.add(cluster);
            }
            String behindFolder = key.substring(0, key.indexOf('/') + 1) + "~";
            after = cluster != null && behindFolder.compareTo(key) > 0 ? behindFolder : key;
        }
    }

    /** Visits the keys with a prefix that sort after {@code after}, in order. */
    public void forEachKey(String prefix, String after, KeyVisitor visitor) throws IOException {
        for (String last = after; ; ) {
            List<String> page = store.list(prefix, last);
            for (String key : page) {
                visitor.visit(key);
                last = key;
            }
            if (page.size() < ObjectStore.KEYS_MAX) {
                return;
            }
        }
    }

    /** The manifests from that number on, in order. */
    public List<ManifestId> manifests(long fromNumber) throws IOException {
        List<ManifestId> found = new ArrayList<>();
        forEachKey(keys.manifests(), keys.manifests() + String.format(Locale.ROOT, "%012d", fromNumber), key -> {
            ManifestId id = ManifestId.parse(key.substring(keys.manifests().length()));
            if (id != null) {
                found.add(id);
            }
        });
        return found;
    }

    public Manifest readManifest(ManifestId id) throws IOException {
        String key = keys.manifest(id);
        byte[] bytes = get(key, 0, OBJECT_BYTES_MAX);
        Manifest manifest;
        try {
            manifest = Manifest.decode(bytes);
        } catch (IOException e) {
            throw damaged(key, String.valueOf(e.getMessage()));
        }
        if (!manifest.id().equals(id) || !manifest.clusterId().equals(keys.clusterId())) {
            throw damaged(key, "has the content of manifest " + manifest.id() + " of cluster " + manifest.clusterId());
        }
        return manifest;
    }

    public void write(Manifest manifest) throws IOException {
        store.put(keys.manifest(manifest.id()), List.of(manifest.encode()));
    }

    /** The objects of deleted topics, with the latest deletion first. */
    public List<DeletionKey> deletions() throws IOException {
        List<DeletionKey> found = new ArrayList<>();
        forEachKey(
                keys.deleted(),
                "",
                key -> Optional.ofNullable(
                                DeletionKey.parse(key.substring(keys.deleted().length())))
                        .ifPresent(found::add));
        found.sort(Comparator.comparingLong(DeletionKey::atMillis).reversed());
        return found;
    }

    public SavedTopic readDeleted(DeletionKey deletion) throws IOException {
        String key = keys.deleted() + deletion;
        byte[] bytes = get(key, 0, OBJECT_BYTES_MAX);
        try {
            return Encoding.decodeChecked(bytes, SavedTopic::read);
        } catch (IOException e) {
            throw damaged(key, String.valueOf(e.getMessage()));
        }
    }

    public void writeDeleted(DeletionKey deletion, SavedTopic topic) throws IOException {
        store.put(keys.deleted() + deletion, List.of(Encoding.withChecksum(Encoding.encode(topic, SavedTopic::write))));
    }

    public byte[] readSection(String name, ObjectId object) throws IOException {
        return readChecked(keys.section(name, object), object);
    }

    /** @param name lowercase letters */
    public ObjectId writeSection(String name, byte[] content, long generation, long nonce) throws IOException {
        ObjectId object = idOf(content, generation, nonce);
        store.put(keys.section(name, object), List.of(content));
        return object;
    }

    /** Whether the section is there with its size. Of a large one, it reads only the last byte. */
    public boolean hasSection(String name, ObjectId object) throws IOException {
        try {
            return object.size() <= VERIFIED_SECTION_BYTES_MAX
                    ? readSection(name, object).length == object.size()
                    : get(keys.section(name, object), object.size() - 1, 2).length == 1;
        } catch (DamagedObjectException e) {
            return false;
        }
    }

    private static ObjectId idOf(byte[] content, long generation, long nonce) {
        return new ObjectId(generation, nonce, content.length, content.length, Encoding.crc(content));
    }

    public List<Extent> readPage(PartitionId partition, Extent page) throws IOException {
        return Encoding.decode(
                readChecked(keys.extent(partition, page), page.object()), in -> Encoding.readList(Extent::read, in));
    }

    /** @param children consecutive, and of one level */
    Extent writePage(PartitionId partition, List<Extent> children, long generation, long nonce) throws IOException {
        Extent page = pageOf(children, generation, nonce);
        store.put(keys.extent(partition, page), List.of(contentOf(children)));
        return page;
    }

    static byte[] contentOf(List<Extent> children) {
        return Encoding.encode(children, (all, out) -> Encoding.writeList(all, Extent::write, out));
    }

    static Extent pageOf(List<Extent> children, long generation, long nonce) {
        return new Extent(
                children.get(0).level() + 1,
                children.get(0).start(),
                children.get(children.size() - 1).end(),
                children.stream().mapToLong(Extent::bytes).sum(),
                children.stream().mapToLong(Extent::maxTimestamp).max().orElseThrow(),
                1 + children.stream().mapToLong(Extent::objects).sum(),
                idOf(contentOf(children), generation, nonce));
    }

    public ChunkFooter readFooter(PartitionId partition, Extent chunk) throws IOException {
        return Encoding.decode(readChecked(keys.extent(partition, chunk), chunk.object()), ChunkFooter::read);
    }

    /** The producer snapshot that follows a tiered chunk's footer. Null if there is none, as in chunks of release 1.0.0. */
    public byte @Nullable [] readProducers(PartitionId partition, Extent chunk) throws IOException {
        byte[] rest = Encoding.decode(readChecked(keys.extent(partition, chunk), chunk.object()), in -> {
            ChunkFooter.read(in);
            return in.readAllBytes();
        });
        return rest.length == 0 ? null : rest;
    }

    /** Returns the block's batches below the chunk's end. */
    public ByteBuf readBlock(PartitionId partition, Extent chunk, ChunkFooter.Block block) throws IOException {
        return belowEnd(
                readChecked(keys.extent(partition, chunk), block.position(), block.size(), block.crc()), chunk, block);
    }

    /** The batches of one block, and the footer of their chunk. */
    public record BlockRead(ChunkFooter footer, ByteBuf batches) {}

    /** Reads the whole chunk in one request, and returns the block for an offset below its end. */
    public BlockRead readSmallChunk(PartitionId partition, Extent chunk, long offset) throws IOException {
        String key = keys.extent(partition, chunk);
        ObjectId object = chunk.object();
        byte[] whole = get(key, 0, object.size());
        ChunkFooter footer = Encoding.decode(
                checkedPart(whole, key, object.size() - object.checkedBytes(), object.checkedBytes(), object.crc()),
                ChunkFooter::read);
        ChunkFooter.Block block = Objects.requireNonNull(footer.blockAt(offset));
        return new BlockRead(
                footer, belowEnd(checkedPart(whole, key, block.position(), block.size(), block.crc()), chunk, block));
    }

    private static ByteBuf belowEnd(byte[] bytes, Extent chunk, ChunkFooter.Block block) {
        ByteBuf batches = Unpooled.wrappedBuffer(bytes);
        if (block.end() > chunk.end()) {
            int at = 0;
            while (new RecordBatch(batches, at).nextOffset() <= chunk.end()) {
                at += new RecordBatch(batches, at).sizeInBytes();
            }
            batches.writerIndex(at);
        }
        return batches;
    }

    private byte[] readChecked(String key, ObjectId object) throws IOException {
        return readChecked(key, object.size() - object.checkedBytes(), object.checkedBytes(), object.crc());
    }

    private byte[] readChecked(String key, int position, int length, int crc) throws IOException {
        return checked(length == 0 ? new byte[0] : get(key, position, length), key, position, length, crc);
    }

    private byte[] checkedPart(byte[] whole, String key, int position, int length, int crc) throws IOException {
        return checked(
                whole.length < position + length ? new byte[0] : Arrays.copyOfRange(whole, position, position + length),
                key,
                position,
                length,
                crc);
    }

    private byte[] checked(byte[] bytes, String key, int position, int length, int crc) throws IOException {
        if (bytes.length != length || Encoding.crc(bytes) != crc) {
            throw damaged(key, BAD_CHECKSUM + " in the bytes from " + position + " to " + (position + length));
        }
        return bytes;
    }

    private byte[] get(String key, int position, int length) throws IOException {
        try {
            return store.get(key, position, length);
        } catch (NoSuchFileException e) {
            throw damaged(key, "is missing");
        }
    }

    private DamagedObjectException damaged(String key, String problem) {
        return new DamagedObjectException(store.location(), key, problem);
    }
}
