package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.loss.SkippedRecords;
import io.rowlock.broker.cluster.store.MetadataUnavailableException;
import io.rowlock.broker.cluster.store.RollCallException;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceGroups;
import io.rowlock.broker.link.source.SourcePartition;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the findings of a check, which are also the problems of a running link. */
final class Findings {

    /** The subject of a failure that affects the whole link. */
    static final String SOURCE = "source";

    static final String HIDDEN_GROUPS = "hidden groups";

    private static final System.Logger LOG = System.getLogger(Findings.class.getName());
    private static final String PROMOTED = "promoted topic ";

    private static final String PARTITION = "partition ";
    private static final String UNCOPIED = "uncopied ";

    private Findings() {}

    static LinkFinding blocking(String subject, String message) {
        return note(subject, message).setBlocking(true);
    }

    /** A problem that does not hold back a promotion, because waiting would not solve it. */
    static LinkFinding uncopied(String subject, String message) {
        return blocking(UNCOPIED + subject, message);
    }

    static boolean isAboutHiddenGroups(LinkFinding finding) {
        return finding.subject().equals(HIDDEN_GROUPS);
    }

    static boolean isUncopied(LinkFinding finding) {
        return finding.subject().startsWith(UNCOPIED);
    }

    static LinkFinding note(String subject, String message) {
        return new LinkFinding().setSubject(subject).setMessage(message);
    }

    static String topic(String name) {
        return "topic " + name;
    }

    static String promoted(String topic) {
        return PROMOTED + topic;
    }

    /** Whether the finding must be fixed before a promotion of these topics. Null stands for the whole link. */
    static boolean blocks(LinkFinding finding, @Nullable Set<String> topics) {
        String subject = finding.subject();
        if (subject.startsWith(topic(""))) {
            return finding.blocking()
                    && (topics == null
                            || topics.contains(subject.substring(topic("").length())));
        }
        return finding.blocking() && !subject.startsWith(PROMOTED) && !isUncopied(finding);
    }

    /** The message for a failed stage. Logs a failure that is a bug. */
    static String cause(Throwable failure) {
        Throwable cause = Stages.cause(failure);
        if (cause instanceof MetadataUnavailableException) {
            return (cause instanceof RollCallException ? "" : "PostgreSQL is unavailable: ") + cause.getMessage();
        }
        if (!(cause instanceof LinkException)) {
            LOG.log(System.Logger.Level.ERROR, "A task of a link failed. This is a bug; please report it.", cause);
        }
        return LinkException.describe(cause);
    }

    static String partition(SourcePartition partition) {
        return PARTITION + partition;
    }

    static boolean isAboutPartitionOf(LinkFinding finding, List<LocalTopic> topics) {
        String subject = finding.subject().replaceFirst("-\\d+$", "");
        return topics.stream().anyMatch(topic -> topic.isCopying() && subject.equals(PARTITION + topic.name()));
    }

    /** Names the topic's first partition that waits for an operator. */
    static Optional<LinkFinding> ofStoppedPartition(LocalTopic topic, Progress progress) {
        return IntStream.range(0, topic.partitionCount())
                .boxed()
                .flatMap(index -> Stream.ofNullable(progress.of(topic.id(index))))
                .filter(each -> each.stopped())
                .map(each -> blocking(partition(topic.inSource(each.index())), String.valueOf(each.problem())))
                .findFirst();
    }

    static String group(String name) {
        return "group " + name;
    }

    static String text(LinkFinding finding) {
        return finding.subject() + ": " + finding.message();
    }

    static List<LinkFinding> ofGroups(SourceGroups.Reading groups) {
        List<LinkFinding> findings = new ArrayList<>();
        groups.failed().forEach((group, cause) -> findings.add(blocking(group(group), cause)));
        groups.named().stream()
                .filter(group ->
                        !groups.offsets().containsKey(group) && !groups.failed().containsKey(group))
                .forEach(group -> findings.add(note(group(group), "it has no offsets in the source. Check its name")));
        return findings;
    }

    static CompletionStage<List<LinkFinding>> ofHiddenGroups(SourceGroups groups) {
        return groups.mayHideGroups()
                .thenApply(hides -> hides
                        ? List.of(
                                note(
                                        HIDDEN_GROUPS,
                                        "the source hides the groups that the link's user may not describe, and they are not copied. Name each group, or grant Describe on the cluster"))
                        : List.of());
    }

    static List<LinkFinding> ofSkippedRecords(MetadataImage image, String link) {
        return SkippedRecords.of(image, link).stream()
                .map(loss -> uncopied(
                        "records", loss.message() + " To accept that, run rowlock doctor --acknowledge " + loss.id()))
                .toList();
    }
}
