package io.rowlock.cli.link;

import io.rowlock.admin.Links;
import io.rowlock.admin.result.LinkPartition;
import io.rowlock.admin.result.LinkProblem;
import io.rowlock.admin.result.LinkStatus;
import io.rowlock.admin.result.LinkTopic;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedLink;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedPartition;
import io.rowlock.protocol.message.DescribeLinksResponse.DescribedTopic;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The results of the link commands, as rows of tables and as JSON. */
final class LinkRows {

    private LinkRows() {}

    static Row overview(LinkStatus link) {
        return summary(link).with("topics", link.topics()).with("problems", link.problems());
    }

    private static Row summary(LinkStatus link) {
        return new Row()
                .with("link", link.name())
                .with("state", link.state())
                .with("source", link.source())
                .with("lagRecords", link.lagRecords())
                .with("lagSeconds", seconds(link.lagMs()));
    }

    /** In the text, the problems come last, where a long output ends. */
    static void printStatus(DescribedLink link, boolean withPartitions, Output output) {
        LinkStatus status = LinkStatus.of(link);
        List<LinkTopic> topics = link.topics().stream().map(LinkTopic::of).toList();
        List<LinkProblem> problems = LinkProblem.list(link);
        output.details(
                new Row()
                        .with("link", status)
                        .with("topics", topics)
                        .with(
                                "partitions",
                                link.topics().stream()
                                        .flatMap(LinkPartition::of)
                                        .toList())
                        .with("problems", problems),
                summary(status)
                        .with("sourceClusterId", status.sourceClusterId())
                        .with("groups", status.groups())
                        .with("groupsReadAt", time(link.groupsReadAtMs()))
                        .with("settings", settings(status))
                        .with("topics", Row.of(topics, LinkRows::topic))
                        .with(
                                "partitions",
                                withPartitions ? partitions(link.topics(), LinkRows::addProgress) : List.of())
                        .with(
                                "problems",
                                Row.of(
                                        problems,
                                        each -> new Row()
                                                .with("subject", each.subject())
                                                .with("problem", each.message()))));
    }

    /** Returns a row for each line of a value, so each pattern has its own. */
    private static List<Row> settings(LinkStatus link) {
        return link.settings().stream()
                .flatMap(setting -> Objects.requireNonNullElse(setting.value(), "(hidden)")
                        .lines()
                        .map(line -> new Row().with("setting", setting.name()).with("value", line)))
                .toList();
    }

    static Row topic(LinkTopic topic) {
        return new Row()
                .with("topic", topic.name())
                .with("state", topic.state())
                .with("partitions", topic.partitions())
                .with("lagRecords", topic.lagRecords())
                .with("lagSeconds", seconds(topic.lagMs()));
    }

    /** Reports where copying ended in these topics. */
    static Row promotion(DescribedLink link, List<DescribedTopic> topics) {
        return new Row()
                .with("link", link.name())
                .with("state", link.state())
                .with(
                        "knownLostOffsets",
                        topics.stream().mapToLong(Links::lagRecords).sum())
                .with("groupsReadAt", time(link.groupsReadAtMs()))
                .with("partitions", partitions(topics, LinkRows::addLosses));
    }

    private static List<Row> partitions(List<DescribedTopic> topics, BiConsumer<Row, DescribedPartition> columns) {
        List<Row> rows = new ArrayList<>();
        for (DescribedTopic topic : topics) {
            for (DescribedPartition partition : topic.partitions()) {
                Row row = new Row()
                        .with("topic", topic.name())
                        .with("partition", partition.index())
                        .with("copiedEnd", Links.known(partition.copiedEnd()))
                        .with("sourceEnd", Links.known(partition.sourceEnd()))
                        .with("sourceEndAt", time(partition.sourceEndAtMs()));
                columns.accept(row, partition);
                rows.add(row);
            }
        }
        return rows;
    }

    private static void addProgress(Row row, DescribedPartition partition) {
        row.with("lagRecords", partition.lagRecords())
                .with("lagSeconds", seconds(partition.lagMs()))
                .with("boundary", Links.known(partition.boundary()))
                .with("abortedProducers", partition.abortedProducers());
    }

    private static void addLosses(Row row, DescribedPartition partition) {
        row.with("knownLostOffsets", partition.sourceEnd() < 0 ? null : partition.lagRecords())
                .with("boundary", Links.known(partition.boundary()))
                .with("abortedProducers", partition.abortedProducers());
    }

    static List<Row> topicNames(List<String> topics) {
        return topics.stream().map(name -> new Row().with("topic", name)).toList();
    }

    static List<Row> findings(AlterLinkResponse response) {
        return response.findings().stream()
                .map(each -> new Row()
                        .with("blocking", each.blocking())
                        .with("subject", each.subject())
                        .with("finding", each.message()))
                .toList();
    }

    private static BigDecimal seconds(long millis) {
        return BigDecimal.valueOf(millis, 3).setScale(1, RoundingMode.HALF_UP);
    }

    private static @Nullable Instant time(long epochMillis) {
        return epochMillis < 0 ? null : Instant.ofEpochMilli(epochMillis);
    }
}
