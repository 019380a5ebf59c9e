package io.rowlock.broker.lag;

import io.rowlock.broker.cluster.MetadataAccess;
import io.rowlock.broker.cluster.loss.AffectedNames;
import io.rowlock.broker.cluster.loss.Loss;
import io.rowlock.broker.cluster.loss.OffsetGap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Lists the records that a consumer has missed as a {@link Loss}. */
final class ConsumerLosses {

    private static final System.Logger LOG = System.getLogger(ConsumerLosses.class.getName());

    /** A consumer that keeps losing records must not fill the list. Its further losses are only logged. */
    private static final int STORED_MAX = 5;

    private static final int RANGES_MAX = 10;

    private ConsumerLosses() {}

    /**
     * The message does not name the consumer, because users see only the groups that they may describe.
     *
     * @param event the message up to the offsets
     */
    static Loss of(String group, String topic, String event, List<Assessment.Skipped> ranges) {
        String offsets = ranges.stream()
                .limit(RANGES_MAX)
                .map(each -> (each.end() - each.first() == 1
                                ? "offset " + each.first()
                                : "offsets " + each.first() + " to " + (each.end() - 1))
                        + " of partition " + each.partition())
                .collect(Collectors.joining(", "));
        return new Loss(
                "consumer " + printable(group),
                topic,
                ranges.stream().map(Assessment.Skipped::partition).distinct().toList(),
                event + ": " + offsets + (ranges.size() > RANGES_MAX ? ", and more." : "."),
                List.of(AffectedNames.of(AffectedNames.Kind.GROUP, "Its group", List.of(group))));
    }

    /** The same offsets give the same loss, so it is listed once whoever finds it. */
    static Loss ofDeleted(String group, String topic, List<Assessment.Skipped> ranges) {
        long records =
                ranges.stream().mapToLong(each -> each.end() - each.first()).sum();
        String event = "A consumer has lost " + countLost(records) + " of topic " + topic
                + " that retention or a trim had deleted before its commit";
        return of(group, topic, event, ranges);
    }

    /** Clients choose the names, so they must not control an operator's terminal. */
    static String printable(String name) {
        return name.replaceAll("\\p{Cc}", " ");
    }

    /** So many offsets may include those that a partition has left out after a loss. */
    static String countLost(long offsets) {
        return (offsets >= OffsetGap.MARGIN ? "up to " : "") + count(offsets);
    }

    static String count(long records) {
        return records + (records == 1 ? " record" : " records");
    }

    static CompletionStage<Void> report(MetadataAccess metadata, List<Loss> losses) {
        List<Loss> toStore = new ArrayList<>();
        Collection<Loss> stored = Loss.in(metadata.cache().image());
        for (Loss loss : losses) {
            long earlier = stored.stream()
                    .filter(each ->
                            each.origin().equals(loss.origin()) && each.topic().equals(loss.topic()))
                    .count();
            if (earlier < STORED_MAX) {
                toStore.add(loss);
            } else {
                LOG.log(System.Logger.Level.WARNING, "Loss in {0}: {1}", loss.origin(), loss.message());
            }
        }
        return toStore.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : metadata.updateEntries(entries -> Loss.report(entries, toStore));
    }
}
