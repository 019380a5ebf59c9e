package io.rowlock.broker.backup.undo;

import io.rowlock.broker.backup.format.DamagedObjectException;
import io.rowlock.broker.backup.format.DeletionKey;
import io.rowlock.broker.backup.format.Manifest;
import io.rowlock.broker.backup.format.ObjectId;
import io.rowlock.broker.backup.format.SavedTopic;
import io.rowlock.broker.backup.spi.BackupSection;
import io.rowlock.broker.backup.state.BucketContext;
import io.rowlock.broker.cluster.backup.ManifestId;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.undo.SavedOffset;
import io.rowlock.broker.cluster.undo.TopicRestore;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ListDeletedTopicsResponse.DeletedTopic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds topics in the objects of deletions, and in manifests. Every call blocks. Thread-safe.
 *
 * <p>PostgreSQL may lose a deletion, and a second deletion then saves empty logs. Of several objects for one topic, the
 * one with the most records therefore counts.
 */
final class SavedTopics {
    private static final System.Logger LOG = System.getLogger(SavedTopics.class.getName());

    /** Older deletions are still found by their names. */
    private static final int LISTED_MAX = 200;

    private static final Duration SCAN_LIMIT = Duration.ofSeconds(10);

    /** @param source as in {@link TopicRestore} */
    record Found(String source, long atMillis, SavedTopic topic) {
        private long records() {
            return topic.ends().stream().mapToLong(Long::longValue).sum();
        }
    }

    private final BucketContext node;
    private final Map<DeletionKey, DeletedTopic> summaries = new ConcurrentHashMap<>();

    SavedTopics(BucketContext node) {
        this.node = node;
    }

    /** The latest deletions. It reads each object once. */
    List<DeletedTopic> list() throws IOException {
        List<DeletionKey> keys =
                node.bucket().deletions().stream().limit(LISTED_MAX).toList();
        summaries.keySet().retainAll(Set.copyOf(keys));
        Map<UUID, DeletedTopic> byId = new LinkedHashMap<>();
        for (DeletionKey key : keys) {
            if (!summaries.containsKey(key)) {
                read(key).ifPresent(topic -> summaries.put(key, summary(key, topic)));
            }
            DeletedTopic summary = summaries.get(key);
            if (summary != null && node.image().topic(key.topicId()) == null) {
                byId.merge(
                        key.topicId(),
                        summary,
                        (one, other) ->
                                other.bytes() > one.bytes() || (other.bytes() == one.bytes() && other.complete())
                                        ? other
                                        : one);
            }
        }
        return List.copyOf(byId.values());
    }

    private DeletedTopic summary(DeletionKey key, SavedTopic topic) {
        return new DeletedTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setDeletedAtMs(key.atMillis())
                .setExpiresAtMs(key.atMillis() + node.config().retention().toMillis())
                .setPartitions(topic.indexes().size())
                .setBytes(topic.bytes())
                .setComplete(topic.complete());
    }

    private Optional<SavedTopic> read(DeletionKey key) throws IOException {
        try {
            return Optional.of(node.bucket().readDeleted(key));
        } catch (DamagedObjectException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Only manifests can restore a deleted topic, because {0}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** The last state before that time of each topic with this name, the latest first. */
    List<Found> find(String name, Predicate<UUID> ids, long beforeMillis, boolean hasId) throws IOException {
        Map<UUID, Found> byId = new LinkedHashMap<>();
        BinaryOperator<Found> fuller = BinaryOperator.maxBy(Comparator.comparingLong(Found::records)
                .thenComparing(each -> each.topic().complete()));
        for (DeletionKey key : node.bucket().deletions()) {
            if (key.nameHash() == name.hashCode()
                    && node.image().topic(key.topicId()) == null
                    && key.atMillis() < beforeMillis
                    && ids.test(key.topicId())
                    && byId.size() < LISTED_MAX) {
                read(key)
                        .filter(topic -> topic.name().equals(name))
                        .ifPresent(topic ->
                                byId.merge(topic.id(), new Found(key.toString(), key.atMillis(), topic), fuller));
            }
        }
        // A later topic of this name still exists, or was deleted while the bucket failed.
        long after = byId.values().stream()
                .filter(each -> each.topic().complete())
                .mapToLong(Found::atMillis)
                .max()
                .orElse(-1);
        List<ManifestId> manifests = node.bucket().manifests(0).stream()
                .filter(id -> after < id.startedAtMillis() && id.startedAtMillis() < beforeMillis)
                .toList();
        Predicate<TopicInfo> wanted = topic -> topic.name().equals(name) && ids.test(topic.id());
        Optional<Found> last = search(manifests, wanted);
        if (last.isEmpty() && byId.isEmpty() && hasId) {
            last = scan(manifests, wanted);
        }
        last.ifPresent(found -> byId.merge(found.topic().id(), found, fuller));
        return byId.values().stream()
                .sorted(Comparator.comparingLong(Found::atMillis).reversed())
                .toList();
    }

    /** Reads each manifest from the latest on, for as long as a request can wait. */
    private Optional<Found> scan(List<ManifestId> manifests, Predicate<TopicInfo> wanted) throws IOException {
        long deadline = node.clock().monotonicNanos() + SCAN_LIMIT.toNanos();
        Optional<Found> found = Optional.empty();
        for (int i = manifests.size() - 1;
                i >= 0 && found.isEmpty() && node.clock().monotonicNanos() - deadline < 0;
                i--) {
            found = in(manifests.get(i), wanted);
        }
        return found;
    }

    /** Goes back in doubling steps, and then bisects. It can miss a topic that existed for less time than has passed since. */
    private Optional<Found> search(List<ManifestId> manifests, Predicate<TopicInfo> wanted) throws IOException {
        Optional<Found> found = Optional.empty();
        int low = manifests.size();
        int high = low;
        while (found.isEmpty() && low > 0) {
            high = low;
            low = Math.max(0, low - Math.max(1, manifests.size() - low));
            found = in(manifests.get(low), wanted);
        }
        while (found.isPresent() && high - low > 1) {
            int middle = (low + high) / 2;
            Optional<Found> later = in(manifests.get(middle), wanted);
            if (later.isPresent()) {
                found = later;
                low = middle;
            } else {
                high = middle;
            }
        }
        return found;
    }

    private Optional<Found> in(ManifestId id, Predicate<TopicInfo> wanted) throws IOException {
        try {
            Manifest manifest = node.bucket().readManifest(id);
            return decode(manifest, BackupSection::topics).stream()
                    .filter(wanted)
                    .findAny()
                    .map(topic -> new Found(
                            id.toString(),
                            id.startedAtMillis(),
                            SavedTopic.of(
                                    topic,
                                    partition -> manifest.listing(partition).index(),
                                    false)));
        } catch (DamagedObjectException e) {
            LOG.log(System.Logger.Level.WARNING, "A search for a topic skips a manifest, because {0}", e.getMessage());
            return Optional.empty();
        }
    }

    SavedTopic load(TopicRestore job) throws IOException {
        DeletionKey key = DeletionKey.parse(job.source());
        return key != null
                ? node.bucket().readDeleted(key)
                : in(
                                Objects.requireNonNull(ManifestId.parse(job.source())),
                                topic -> topic.id().equals(job.formerId()))
                        .orElseThrow(() -> new RestoreException(
                                ErrorCode.RESOURCE_NOT_FOUND,
                                "manifest " + job.source() + " has expired, or is damaged"))
                        .topic();
    }

    /** The group offsets in the job's manifest, or in the one before its deletion. Null if they are damaged. */
    @Nullable
    List<SavedOffset> offsets(TopicRestore job) throws IOException {
        try {
            return readOffsets(job);
        } catch (DamagedObjectException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A restore cannot use the backup''s offsets, because {0}",
                    e.getMessage());
            return null;
        }
    }

    private List<SavedOffset> readOffsets(TopicRestore job) throws IOException {
        DeletionKey key = DeletionKey.parse(job.source());
        List<ManifestId> ids = key != null
                ? node.bucket().manifests(key.manifest())
                : List.of(Objects.requireNonNull(ManifestId.parse(job.source())));
        return ids.isEmpty()
                ? List.of()
                : decode(node.bucket().readManifest(ids.get(0)), BackupSection::offsets).stream()
                        .filter(each -> each.topicId().equals(job.formerId()))
                        .toList();
    }

    private interface Decoder<T> {
        Collection<T> decode(BackupSection section, BackupSection.Content content) throws IOException;
    }

    private <T> List<T> decode(Manifest manifest, Decoder<T> decoder) throws IOException {
        List<T> all = new ArrayList<>();
        for (BackupSection section : node.config().sections()) {
            ObjectId object = manifest.sections().get(section.name());
            if (object != null) {
                all.addAll(decoder.decode(section, () -> node.bucket().readSection(section.name(), object)));
            }
        }
        return all;
    }
}
