package io.rowlock.broker.cluster.loss;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.List;
import java.util.Map;

/** Records that a link's source has deleted before they were copied. A partition has one such {@link Loss}, because a slow link skips again and again. */
public final class SkippedRecords {
    private SkippedRecords() {}

    public static List<Loss> of(MetadataImage image, String link) {
        return Loss.in(image).stream()
                .filter(loss -> loss.origin().equals(origin(link)))
                .toList();
    }

    /** Idempotent. {@code end} is exclusive. */
    public static void report(EntryEditor entries, String link, String topic, int partition, long start, long end) {
        String message = "In " + topic + "-" + partition + ", the link " + link + " has skipped the offsets " + start
                + " to " + (end - 1) + ", because the source deleted them before they were copied.";
        Loss first = new Loss(origin(link), topic, List.of(partition), message);
        Loss further =
                new Loss(origin(link), topic, List.of(partition), message + " The nodes' logs list earlier ones.");
        Map<String, Loss> stored = entries.get(Loss.STORED);
        if (!stored.containsKey(first.id()) && !stored.containsKey(further.id())) {
            List<String> earlier = stored.values().stream()
                    .filter(loss -> loss.origin().equals(origin(link))
                            && loss.topic().equals(topic)
                            && loss.partitions().contains(partition))
                    .map(Loss::id)
                    .toList();
            Loss.acknowledge(entries, earlier);
            Loss.report(entries, List.of(earlier.isEmpty() ? first : further));
        }
    }

    private static String origin(String link) {
        return "link " + link;
    }
}
