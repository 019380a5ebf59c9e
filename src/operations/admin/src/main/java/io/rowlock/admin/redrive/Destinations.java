package io.rowlock.admin.redrive;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Configs;
import io.rowlock.admin.Deadline;
import io.rowlock.admin.GroupLock;
import io.rowlock.admin.TopicChanges;
import io.rowlock.admin.Topics;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeConsumersRequest;
import io.rowlock.protocol.message.DescribeConsumersResponse;
import io.rowlock.protocol.message.DescribeConsumersResponse.DescribedConsumer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects the topic through which a dead letter reaches only the consumer that has failed. That is the group's redrive topic if the group
 * reads it. Otherwise it is the source topic, but only if a second record there can harm nobody.
 */
final class Destinations {

    /** A consumer looks for its redrive topic every 2 s. It then joins its group, whose members notice that at their next heartbeat. */
    private static final Duration JOIN_LIMIT = Duration.ofSeconds(15);

    private static final Duration JOIN_PAUSE = Duration.ofMillis(250);
    private static final int NAMES_MAX = 3;

    /** Fits any record that the source topic has accepted: 100 MiB is Kafka's default request limit. */
    private static final Map<String, String> CONFIGS =
            Map.of("max.message.bytes", Integer.toString(100 << 20), "cleanup.policy", "delete");

    /** These can be rewound, and would then apply both the original and its copy. */
    private static final Set<String> EXACTLY_ONCE = Set.of("position", "inbox");

    /** @param obstacle why no topic is suitable, or null */
    record Destination(String topic, @Nullable String obstacle) {}

    private record Sender(String source, @Nullable String group, boolean hasKey) {}

    private final AdminSession session;
    private final GroupLock lock;
    private final Map<Sender, Destination> known = new HashMap<>();

    /** @param lock the redrive's, which must outlast the waits for consumers */
    Destinations(AdminSession session, GroupLock lock) {
        this.lock = lock;
        this.session = session;
    }

    /** @param group null if the letter names none */
    Destination of(String source, @Nullable String group, boolean hasKey) {
        return known.computeIfAbsent(new Sender(source, group, hasKey), this::select);
    }

    private Destination select(Sender sender) {
        String source = sender.source();
        String group = sender.group();
        if (source.startsWith(RedriveTopic.PREFIX)) {
            return new Destination(source, null);
        }
        DescribeConsumersResponse readers = consumers(source);
        String obstacle = obstacleInSource(sender, readers);
        String advice = "";
        if (group != null) {
            String own = RedriveTopic.name(group, source);
            boolean isRunning = readers.consumers().stream().anyMatch(each -> isOf(group, each) && each.running());
            try {
                if (isRead(own, group) || (isRunning && create(own) && awaitReader(own, group))) {
                    return new Destination(own, null);
                }
            } catch (CommandException e) {
                if (e.reason() != CommandException.Reason.DENIED || obstacle != null) {
                    throw e;
                }
            }
            advice = isRunning
                    ? " Group " + group + " does not read its topic " + own
                            + ": subscribe it, or give it the right Read there."
                    : " Group " + group + " is not running: start it, and redrive again.";
        }
        return new Destination(
                source,
                obstacle == null
                        ? null
                        : "A copy in " + source + " " + obstacle + "." + advice
                                + " To send it there anyway, pass --every-group, or \"everyGroup\": true.");
    }

    /** Completes "A copy in the source topic", or returns null. */
    private @Nullable String obstacleInSource(Sender sender, DescribeConsumersResponse readers) {
        String group = sender.group();
        List<DescribedConsumer> all = readers.consumers();
        List<DescribedConsumer> others = all.stream()
                .filter(each -> group == null ? all.size() > 1 : !isOf(group, each))
                .toList();
        if (!others.isEmpty()) {
            return (group == null ? "would reach " : "would also reach ")
                    + others.stream()
                            .limit(NAMES_MAX)
                            .map(DescribedConsumer::name)
                            .collect(Collectors.joining(", "))
                    + (others.size() > NAMES_MAX ? " and " + (others.size() - NAMES_MAX) + " more" : "");
        } else if (readers.hiddenConsumers() > 0) {
            return "would reach consumers that you may not describe";
        } else if (!readers.unreadDatabases().isEmpty()) {
            return "may reach consumers in the database "
                    + readers.unreadDatabases().get(0) + ", which does not respond";
        } else if (all.stream().anyMatch(each -> EXACTLY_ONCE.contains(each.kind()))) {
            return "would be applied twice in a replay";
        }
        return sender.hasKey()
                        && Configs.ofTopic(session, sender.source())
                                .values()
                                .getOrDefault("cleanup.policy", "")
                                .contains("compact")
                ? "would replace the later records of its key, because the topic is compacted"
                : null;
    }

    private static boolean isOf(String group, DescribedConsumer consumer) {
        return consumer.name().equals(group)
                || (consumer.kind().equals("inbox") && consumer.name().startsWith(group + "/"));
    }

    /** A member without an offset could still start at the end, behind the copy. */
    private boolean isRead(String topic, String group) {
        try {
            return consumers(topic).consumers().stream()
                    .anyMatch(each -> isOf(group, each)
                            && (each.kind().equals("inbox")
                                    || !each.partitions().isEmpty()));
        } catch (CommandException e) {
            if (e.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                return false;
            }
            throw e;
        }
    }

    /** Returns false if the topic exists, so that its group has had the time to find it. */
    private boolean create(String topic) {
        if (!Topics.existing(session, List.of(topic)).isEmpty()) {
            return false;
        }
        try {
            TopicChanges.create(session, topic, 1, (short) -1, CONFIGS);
        } catch (CommandException e) {
            // The response of an earlier attempt was lost, or the redrive of another topic was faster.
            if (e.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                throw e;
            }
        }
        return true;
    }

    private boolean awaitReader(String topic, String group) {
        lock.renew();
        Deadline deadline = Deadline.after(JOIN_LIMIT);
        while (!deadline.hasPassed()) {
            AdminSession.pause(JOIN_PAUSE);
            if (isRead(topic, group)) {
                return true;
            }
        }
        return false;
    }

    private DescribeConsumersResponse consumers(String topic) {
        return session.call(
                new DescribeConsumersRequest().setTopic(topic), DescribeConsumersResponse.class, response -> {
                    AdminErrors.check(response.errorCode(), response.errorMessage(), "list the consumers of " + topic);
                    return response;
                });
    }
}
