package io.rowlock.connector.inbox;

import io.rowlock.client.Admin;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.fault.FailureStrategy;
import io.rowlock.connector.sql.Database;
import io.rowlock.connector.sql.ExactlyOnce;
import io.rowlock.connector.support.AuxiliaryTopics;
import io.rowlock.positions.Inbox;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Opens the inbox of a channel where its group's consumers would continue.
 *
 * @param reset null if the channel does not set {@code auto.offset.reset}
 */
record InboxSetup(Inbox inbox, @Nullable OffsetReset reset) {

    /** @throws IllegalArgumentException if an attribute is invalid */
    static InboxSetup of(
            ConnectorAttributesIncomingConfiguration config, Map<String, String> attributes, String strategy) {
        String deadLetterTopic = switch (strategy) {
            case ExactlyOnce.RETRY -> null;
            case "dead-letter-queue" -> FailureStrategy.deadLetterTopic(config);
            default ->
                throw new IllegalArgumentException("Channel " + config.getChannel()
                        + " has an inbox, so its failure-strategy must be retry or dead-letter-queue, not " + strategy);
        };
        return new InboxSetup(
                Inbox.of(
                        ChannelGroup.of(config, attributes).orElseThrow(),
                        TopicSelection.names(config).get(0),
                        attributes::get,
                        deadLetterTopic),
                attributes.getOrDefault("auto.offset.reset", "").isBlank()
                        ? null
                        : OffsetReset.of(config.getAutoOffsetReset()));
    }

    Uni<Boolean> open(Admin admin, Database database) {
        String deadLetters = inbox.deadLetterTopic();
        return starts(admin)
                .call(() -> deadLetters == null
                        ? Uni.createFrom().voidItem()
                        : new AuxiliaryTopics(admin).ensureExistsForDeadLetters(deadLetters, inbox.topic()))
                .chain(starts -> database.inOwnTransaction(session -> inbox.open(session, starts)));
    }

    private Uni<Map<Integer, Long>> starts(Admin admin) {
        return admin.committedOffsets(inbox.group()).chain(committed -> {
            Map<Integer, Long> starts = new HashMap<>();
            committed.forEach((id, next) -> {
                if (id.topic().equals(inbox.topic())) {
                    starts.put(id.partition(), next.offset());
                }
            });
            // A group that has run may have no offset in a quiet partition, whose history it has never been meant to
            // read.
            boolean skipsHistory = reset == null ? !starts.isEmpty() : reset == OffsetReset.LATEST;
            return !skipsHistory
                    ? Uni.createFrom().item(starts)
                    : ends(admin).map(ends -> {
                        ends.forEach((id, end) -> starts.putIfAbsent(id.partition(), end));
                        return starts;
                    });
        });
    }

    private Uni<Map<TopicPartition, Long>> ends(Admin admin) {
        return admin.describeTopics(List.of(inbox.topic()))
                .chain(found -> admin.latestOffsets(found.values().stream()
                        .flatMap(topic -> IntStream.range(0, topic.partitions())
                                .mapToObj(index -> new TopicPartition(topic.name(), index)))
                        .toList()));
    }
}
