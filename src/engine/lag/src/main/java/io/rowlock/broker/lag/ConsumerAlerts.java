package io.rowlock.broker.lag;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.cluster.image.TopicInfo;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.config.topic.RetentionConsumers;
import io.rowlock.broker.consumer.ConsumerId;
import io.rowlock.broker.consumer.ConsumerKind;
import io.rowlock.broker.consumer.ConsumerProgress;
import io.rowlock.broker.consumer.ConsumerStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Names the problems of the consumers in one survey. Immutable. */
final class ConsumerAlerts {

    static final int NEAR_RETENTION_PERCENT = 75;

    /** A replay begins at the oldest record, and is no problem unless it stays there. */
    private static final long NEAR_RETENTION_MILLIS = Duration.ofSeconds(30).toMillis();

    /** Surveys see this much of a default session timeout of 45 s, and no default interval between commits is as long. */
    private static final long HANG_MILLIS = Duration.ofSeconds(20).toMillis();

    static final ConsumerAlerts NONE = new ConsumerAlerts(List.of(), Map.of());

    private record Problem(AlertKind kind, String topic, String message, List<AlertSink.Detail> details) {}

    /** A consumer has used at least this share of the retention since that time. */
    private record Near(int percent, long sinceMillis) {}

    private final List<Problem> problems;
    private final Map<ConsumerId, Near> near;

    private ConsumerAlerts(List<Problem> problems, Map<ConsumerId, Near> near) {
        this.problems = problems;
        this.near = near;
    }

    void report(AlertSink alerts) {
        problems.forEach(each -> alerts.report(each.kind(), each.topic(), each.message(), each.details()));
    }

    /**
     * Returns the problems of the next survey. A link's topic has none, because its consumers run in the source cluster.
     *
     * @param unreadDatabases their consumers have outdated statuses, and may be missing
     * @param unreadTopics their consumers are missing
     */
    ConsumerAlerts next(
            Collection<TopicInfo> topics,
            List<Assessment.Result> consumers,
            Set<String> unreadDatabases,
            Set<UUID> unreadTopics,
            long stallMillis,
            long nowMillis) {
        Map<UUID, List<Assessment.Result>> byTopic = consumers.stream()
                .collect(Collectors.groupingBy(each -> each.status().id().topicId()));
        ConsumerAlerts next = new ConsumerAlerts(new ArrayList<>(), new HashMap<>());
        for (TopicInfo topic : topics) {
            List<Assessment.Result> ofTopic = byTopic.getOrDefault(topic.id(), List.of());
            if (unreadTopics.contains(topic.id())) {
                next.problems.add(new Problem(
                        AlertKind.TOO_MANY_OFFSETS,
                        topic.name(),
                        "The consumers of topic " + topic.name() + " have more than " + ConsumerProgress.OFFSETS_MAX
                                + " offsets. Their lag is unknown, so retention waits for them.",
                        List.of()));
            } else if (!LinkedTopic.isLinked(topic.configs())) {
                ofTopic.stream()
                        .filter(each ->
                                !unreadDatabases.contains(each.status().id().database()))
                        .forEach(each -> next.check(
                                topic.name(), each, near.get(each.status().id()), stallMillis, nowMillis));
                if (unreadDatabases.isEmpty()) {
                    next.checkNames(
                            topic,
                            ofTopic.stream().map(Assessment.Result::status).toList());
                }
            }
        }
        return next;
    }

    /** Lists only the worst problem, because the others follow from it or cause it. */
    private void check(String topic, Assessment.Result result, @Nullable Near before, long stallMillis, long now) {
        ConsumerStatus consumer = result.status();
        boolean running = consumer.activity().isRunning(now);
        boolean isSink = consumer.id().kind().isSink();
        if (!isSink && consumer.lag().partitionsBeyondEnd() > 0) {
            add(
                    AlertKind.CONSUMER_BEYOND_END,
                    topic,
                    consumer,
                    "has an offset beyond the end of " + consumer.lag().partitionsBeyondEnd() + " of its partitions");
        } else if (!running
                && !hasHung(consumer, stallMillis, now)
                && (consumer.lostRecords() > 0 || (result.temporary() && !consumer.named()))) {
            // The loss of a stopped consumer is listed as one, which an operator can acknowledge.
            return;
        } else if (!isSink && consumer.lostRecords() > 0) {
            add(
                    AlertKind.CONSUMER_OVERTAKEN,
                    topic,
                    consumer,
                    "has lost " + ConsumerLosses.countLost(consumer.lostRecords()) + " to retention or a trim");
        } else if (staysNearRetention(consumer, before, now)) {
            add(AlertKind.CONSUMER_NEAR_RETENTION, topic, consumer, nearRetention(consumer.lag(), now));
        } else if (hasHung(consumer, stallMillis, now)) {
            add(
                    AlertKind.CONSUMER_STALLED,
                    topic,
                    consumer,
                    "stopped making progress " + time(now - consumer.activity().progressMillis())
                            + " ago, and then its group lost its members");
        } else if (!isSink && running && stallMillis > 0) {
            consumer.marks().entrySet().stream()
                    .filter(each -> each.getValue().waitedMillis() >= stallMillis)
                    // A consumer without members may have assigned itself only some partitions.
                    .filter(each ->
                            each.getValue().isCommitted() || consumer.activity().active())
                    .max(Comparator.comparingLong(each -> each.getValue().waitedMillis()))
                    .ifPresent(each -> add(
                            AlertKind.CONSUMER_STALLED,
                            topic,
                            consumer,
                            "is running, but " + stall(each.getKey(), each.getValue())));
        }
    }

    private static String stall(int partition, ConsumerStatus.Mark mark) {
        return mark.isCommitted()
                ? "has not passed offset " + mark.nextRecord() + " of partition " + partition + " for "
                        + time(mark.waitedMillis())
                : "has never committed in partition " + partition + ", where records have waited for "
                        + time(mark.waitedMillis());
    }

    /**
     * Whether a group's last member left records waiting before it went. A frozen member is expelled after its session timeout, long
     * before the stall timeout. A member that stops in order commits first, which resets the wait.
     */
    private static boolean hasHung(ConsumerStatus consumer, long stallMillis, long now) {
        ConsumerStatus.Activity activity = consumer.activity();
        return stallMillis > 0
                && !consumer.id().kind().isSink()
                && !activity.active()
                // A consumer without members counts as running after its last commit, so every stop would look like a
                // hang.
                && activity.runningUntilMillis() == 0
                && activity.progressMillis() >= 0
                && Math.min(now - activity.progressMillis(), consumer.lagMillis(now)) >= stallMillis
                && consumer.marks().values().stream()
                        .anyMatch(mark -> mark.isCommitted() && mark.waitedMillis() >= HANG_MILLIS);
    }

    private boolean staysNearRetention(ConsumerStatus consumer, @Nullable Near before, long now) {
        int percent = consumer.lag().retentionPercent();
        if (percent < NEAR_RETENTION_PERCENT) {
            return false;
        }
        long since = before == null || percent < before.percent() ? now : before.sinceMillis();
        near.put(consumer.id(), new Near(percent, since));
        return now - since >= NEAR_RETENTION_MILLIS;
    }

    private static String nearRetention(ConsumerStatus.Lag lag, long now) {
        String used = "is behind by " + lag.retentionPercent() + " % of the retention";
        if (lag.expiresAtMillis() < 0) {
            return used;
        }
        return used + ". Its oldest unread record "
                + (lag.expiresAtMillis() <= now ? "has expired" : "expires in " + time(lag.expiresAtMillis() - now));
    }

    private static String time(long millis) {
        Duration time = Duration.ofMillis(millis);
        if (time.toHours() >= 2) {
            return time.toHours() + " hours";
        }
        return time.toMinutes() >= 2 ? time.toMinutes() + " minutes" : time.toSeconds() + " s";
    }

    private void add(AlertKind kind, String topic, ConsumerStatus consumer, String predicate) {
        ConsumerId id = consumer.id();
        String name = "It is the "
                + (id.kind() == ConsumerKind.POSITION ? "group" : id.kind().label()) + " "
                + ConsumerLosses.printable(id.name()) + (id.database().isEmpty() ? "" : " in database " + id.database())
                + ".";
        problems.add(new Problem(
                kind,
                topic,
                "A consumer of topic " + topic + " " + predicate + ".",
                List.of(new AlertSink.Detail(AlertSink.Right.DESCRIBE_GROUP, consumer.group(), name))));
    }

    private void checkNames(TopicInfo topic, List<ConsumerStatus> consumers) {
        for (String name : RetentionConsumers.of(topic.configs()).names()) {
            if (consumers.stream()
                    .noneMatch(
                            each -> RetentionConsumers.matches(name, each.id().name())
                                    || RetentionConsumers.matches(name, each.group()))) {
                problems.add(new Problem(
                        AlertKind.UNKNOWN_RETENTION_CONSUMER,
                        topic.name(),
                        "A name in retention.consumers of topic " + topic.name() + " matches no consumer, so it holds "
                                + (RetentionConsumers.isPrefix(name)
                                        ? "nothing."
                                        : "all records, for up to retention.consumers.max.ms."),
                        List.of(new AlertSink.Detail(
                                AlertSink.Right.DESCRIBE_GROUP, name, "The name is " + name + "."))));
            }
        }
    }
}
