package io.rowlock.broker.backup.format;

import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.PartitionId;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The keys of one cluster's objects. Each cluster has its own prefix, so a restored cluster cannot change the original's objects. */
public record ObjectKeys(String clusterId) {

    private static final Pattern EXTENT = Pattern.compile(
            ".*/partitions/([0-9a-f-]{36})-(\\d{1,9})/(\\d{19})-(\\d{1,18})-[0-9a-f]+\\.(?:chunk|page)");
    private static final Pattern SECTION = Pattern.compile(".*/sections/[a-z]+-(\\d{1,18})-[0-9a-f]+");

    /** What the key of a chunk or a page says. */
    public record ExtentKey(PartitionId partition, long start, long generation) {}

    /** Cluster ids are Base64, whose underscore is no character of a key. */
    public String root() {
        return "cluster-" + clusterId.replace('_', '.') + "/";
    }

    /** Returns the cluster that a key belongs to, or null. */
    public static @Nullable String clusterOf(String key) {
        int slash = key.indexOf('/');
        return key.startsWith("cluster-") && slash > 0
                ? key.substring("cluster-".length(), slash).replace('.', '_')
                : null;
    }

    public String manifests() {
        return root() + "manifests/";
    }

    public String manifest(ManifestId id) {
        return manifests() + id;
    }

    public String deleted() {
        return root() + "deleted/";
    }

    public String sections() {
        return root() + "sections/";
    }

    public String section(String name, ObjectId object) {
        return sections() + name + "-" + object.suffix();
    }

    public String partitions() {
        return root() + "partitions/";
    }

    public String partition(PartitionId id) {
        return partitions() + id.topicId() + "-" + id.index() + "/";
    }

    /** The keys of the extents from this offset on sort after it. */
    String from(PartitionId id, long offset) {
        return partition(id) + String.format(Locale.ROOT, "%019d-", offset);
    }

    public String extent(PartitionId id, Extent extent) {
        return from(id, extent.start()) + extent.object().suffix() + (extent.isChunk() ? ".chunk" : ".page");
    }

    /** Null for a key that Rowlock has not written. */
    public static @Nullable ExtentKey parseExtent(String key) {
        Matcher parts = EXTENT.matcher(key);
        return parts.matches()
                ? new ExtentKey(
                        new PartitionId(UUID.fromString(parts.group(1)), Integer.parseInt(parts.group(2))),
                        Long.parseLong(parts.group(3)),
                        Long.parseLong(parts.group(4)))
                : null;
    }

    /** {@link Long#MAX_VALUE} for a key that Rowlock has not written. */
    public static long generationOfSection(String key) {
        Matcher parts = SECTION.matcher(key);
        return parts.matches() ? Long.parseLong(parts.group(1)) : Long.MAX_VALUE;
    }
}
