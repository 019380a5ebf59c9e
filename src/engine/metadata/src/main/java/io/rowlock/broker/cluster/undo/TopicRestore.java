package io.rowlock.broker.cluster.undo;

import static io.rowlock.broker.cluster.image.FieldType.BOOLEAN;
import static io.rowlock.broker.cluster.image.FieldType.ID;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.TopicInfo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored job that restores one topic from the bucket. It reserves the name until it fails, and ends with the topic's creation.
 *
 * @param source the key of a deleted topic's object, or a manifest's id
 * @param replaces the topic that has the name now, and is deleted after the copy
 * @param timeline the {@code ProducerIdFloor} at the start
 * @param skipsBacklog whether SQL consumers that have read a re-created topic may skip records. True if release 1.2.0 has stored the job
 */
public record TopicRestore(
        String name,
        UUID topicId,
        UUID formerId,
        String source,
        @Nullable UUID replaces,
        long timeline,
        long totalBytes,
        Status status,
        boolean skipsBacklog) {
    private static final Layout<String> KEY = Layout.of("topic", TEXT);

    private static final Layout<TopicRestore> VALUE = Layout.of(f -> new TopicRestore(
            f.key(KEY, TopicRestore::name),
            f.field("topicId", ID, TopicRestore::topicId),
            f.field("formerId", ID, TopicRestore::formerId),
            f.field("source", TEXT, TopicRestore::source),
            f.field("replaces", ID.orEmpty(), job -> Optional.ofNullable(job.replaces))
                    .orElse(null),
            f.field("timeline", LONG, TopicRestore::timeline),
            f.field("totalBytes", LONG, TopicRestore::totalBytes),
            new Status(
                    f.field("phase", FieldType.name(Phase.class), job -> job.status.phase),
                    f.field("copiedBytes", LONG, job -> job.status.copiedBytes),
                    f.field("problem", TEXT, job -> job.status.problem),
                    f.field("manifest", LONG, job -> job.status.manifest)),
            f.optional("skipsBacklog", BOOLEAN, TopicRestore::skipsBacklog, true)));

    /** By name. */
    public static final EntryKind<SortedMap<String, TopicRestore>> STORED =
            new EntryKind<>("topic-restore", rows -> VALUE.decodeSorted(KEY, rows));

    private static final int PROBLEM_LENGTH_MAX = 1_000;

    /** A job only moves forward. */
    public enum Phase {
        COPYING,
        /** A manifest lists the whole copy. */
        CREATING,
        FAILED
    }

    /**
     * @param problem why the job waits or has failed, or empty
     * @param manifest the number of the second manifest with the whole copy, which the topic's creation waits for
     */
    public record Status(Phase phase, long copiedBytes, String problem, long manifest) {
        public Status {
            problem = problem.substring(0, Math.min(problem.length(), PROBLEM_LENGTH_MAX))
                    .replace('\0', ' ');
        }
    }

    public static Collection<TopicRestore> in(MetadataImage image) {
        return image.entries().get(STORED).values();
    }

    public static List<TopicRestore> in(MetadataImage image, Phase phase) {
        return in(image).stream().filter(job -> job.status.phase == phase).toList();
    }

    public boolean isRunning() {
        return status.phase != Phase.FAILED;
    }

    public boolean reserves(String other) {
        return isRunning() && TopicInfo.collisionKey(name).equals(TopicInfo.collisionKey(other));
    }

    /** Whether the job is among the stored ones, and still in this phase. */
    public boolean isCurrent(Map<String, TopicRestore> stored) {
        TopicRestore now = stored.get(name);
        return now != null && now.topicId.equals(topicId) && now.status.phase == status.phase;
    }

    /** Does nothing if the job has ended or moved on. */
    public void update(EntryEditor entries, Status next) {
        if (isCurrent(entries.get(STORED))) {
            store(entries, next);
        }
    }

    public void fail(EntryEditor entries, String problem) {
        update(entries, new Status(Phase.FAILED, status.copiedBytes, problem, 0));
    }

    public void delay(EntryEditor entries, String problem) {
        update(entries, new Status(status.phase, status.copiedBytes, problem, status.manifest));
    }

    /** Whether a job waits for a manifest after this one. */
    public static boolean needsManifestAfter(MetadataImage image, long number) {
        return in(image).stream().anyMatch(job -> job.status.manifest > number);
    }

    public void store(EntryEditor entries, Status next) {
        TopicRestore job =
                new TopicRestore(name, topicId, formerId, source, replaces, timeline, totalBytes, next, skipsBacklog);
        entries.update(STORED, VALUE.encodeAll(List.of(job)), Set.of());
    }

    public void removeFrom(EntryEditor entries) {
        entries.update(STORED, Map.of(), Set.of(KEY.encode(name)));
    }
}
