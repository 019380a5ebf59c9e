package io.rowlock.broker.cluster.rules;

import io.rowlock.broker.cluster.loss.AffectedNames;
import io.rowlock.broker.cluster.loss.Loss;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Reports what a restored store has lost. */
final class RestoreLosses {

    private static final String ORIGIN = "PostgreSQL";

    private RestoreLosses() {}

    /**
     * @param certain false if the nodes only cannot rule out a loss
     * @param writtenBack the topics that the store lacked
     * @param revived the topics that were deleted in the lost commits
     */
    static void onTimelineStarted(
            MetadataTransaction tx, boolean certain, List<StoredTopic> writtenBack, List<StoredTopic> revived) {
        MetadataReader.LostPeriod period = tx.read().lostPeriod();
        Instant from = period.from();
        String message = "PostgreSQL " + (certain ? "has" : "may have") + " lost commits that were made "
                + (from == null ? "before " : "between " + format(from) + " and ") + format(period.until())
                + ". Groups may have older offsets or none, transactions may be partial, and rows of its outbox may be lost or sent twice."
                + " Deleted topics may be back without their records. Repeat the latest trims of tiered topics, which may be undone."
                + " See docs/manage/postgresql-failover.md.";
        report(
                tx,
                message,
                List.of(
                        AffectedNames.of(
                                AffectedNames.Kind.GROUP,
                                "Groups that may read records again",
                                tx.read().groupsWithOffsets()),
                        withoutOffsets(writtenBack),
                        topics("Deleted topics that are back", revived)));
    }

    /** For a node that knows more topics than the one that started the timeline. */
    static void onTimelineJoined(MetadataTransaction tx, List<StoredTopic> writtenBack) {
        if (!writtenBack.isEmpty()) {
            report(
                    tx,
                    "PostgreSQL had also lost topics, which a node wrote back at "
                            + format(tx.read().lostPeriod().until()) + ".",
                    List.of(withoutOffsets(writtenBack)));
        }
    }

    private static AffectedNames withoutOffsets(List<StoredTopic> writtenBack) {
        return topics("Topics that have lost all committed offsets", writtenBack);
    }

    private static AffectedNames topics(String caption, List<StoredTopic> topics) {
        return AffectedNames.of(
                AffectedNames.Kind.TOPIC,
                caption,
                topics.stream().map(StoredTopic::name).sorted().toList());
    }

    private static void report(MetadataTransaction tx, String message, List<AffectedNames> affected) {
        Loss.report(tx.entries(), List.of(new Loss(ORIGIN, "", List.of(), message, affected)));
    }

    /** The milliseconds give each restore its own loss id. */
    private static String format(Instant time) {
        return time.truncatedTo(ChronoUnit.MILLIS).toString();
    }
}
