package io.rowlock.connector.config;

import io.rowlock.client.GroupProtocol;
import io.rowlock.connector.config.Attribute.Scope;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Rejects attributes that do not fit an incoming channel's type of group. A shared attribute may be for other channels, so it is rejected
 * only if ignoring it would change which records are processed, or how often.
 */
public final class GroupAttributeCheck {

    /** @param names a regular expression */
    private record Conflict(String names, boolean isEssential, String reason) {}

    private static final List<Conflict> WITH_QUEUE = List.of(
            new Conflict("exactly-once|inbox", true, "a queue delivers at least once. Use a consumer group"),
            new Conflict("ordered", true, "a queue has no order. Use a consumer group"),
            new Conflict(
                    "ordered\\..*", false, "a queue has no order. max.poll.records limits the messages in process"),
            new Conflict("pattern", true, "a share group subscribes by name. List the topics in topics"),
            new Conflict(
                    "assign-seek",
                    true,
                    "a share group has no position to seek. Reset it with rowlock group reset-offsets"),
            new Conflict(
                    "commit-strategy|checkpoint\\..*|enable\\.auto\\.commit|auto\\.commit\\.interval\\.ms",
                    false,
                    "a queue acknowledges each record, and commits no offsets"),
            new Conflict("throttled\\..*", false, "a queue commits no offsets. Set " + GroupAttributes.RENEWAL_LIMIT),
            new Conflict("delayed-retry-topic\\..*", false, "a queue retries by releasing the record"),
            new Conflict(
                    "group\\.(protocol|remote\\.assignor|instance\\.id)|partition\\.assignment\\.strategy|consumer-rebalance-listener\\.name",
                    false,
                    "the members of a share group own no partitions"),
            new Conflict(
                    "session\\.timeout\\.ms|heartbeat\\.interval\\.ms",
                    false,
                    "the broker decides. Change the group settings share.session.timeout.ms and share.heartbeat.interval.ms"),
            new Conflict(
                    "max\\.poll\\.interval\\.ms",
                    false,
                    "locks limit the processing time. Set " + GroupAttributes.RENEWAL_LIMIT),
            new Conflict(
                    "max\\.partition\\.fetch\\.bytes",
                    false,
                    "a queue fetches by number of records. Set max.poll.records or fetch.max.bytes"));

    private static final List<Conflict> WITHOUT_QUEUE = List.of(
            new Conflict("share-group\\.(?!enabled).*", false, "the channel is not a queue. Set share-group=true"));

    private static final List<Conflict> WITH_INBOX = List.of(
            new Conflict("batch", true, "a worker of an inbox takes one record at a time"),
            new Conflict("pattern|topics", true, "an inbox has one topic. Set topic"),
            new Conflict("ordered(\\..*)?", true, "an inbox orders by key. concurrency sets the number of workers"),
            new Conflict("consumer-rebalance-listener\\.name", false, "the workers of an inbox own no partitions"));

    private static final List<Conflict> WITHOUT_INBOX =
            List.of(new Conflict("inbox\\..*", false, "the channel has no inbox. Set inbox=true"));

    private static final List<Conflict> WITH_CLASSIC = List.of(new Conflict(
            "group\\.remote\\.assignor",
            false,
            "the channel uses the classic protocol. Set group.protocol=consumer, without "
                    + String.join(" and ", GroupAttributes.CLASSIC_ONLY)));

    private static final List<Conflict> WITH_CONSUMER = List.of(
            new Conflict(
                    "session\\.timeout\\.ms",
                    false,
                    "the broker decides with group.protocol=consumer. Change the group setting consumer.session.timeout.ms"),
            new Conflict(
                    "partition\\.assignment\\.strategy",
                    false,
                    "the broker assigns with group.protocol=consumer. Set group.remote.assignor"));

    private GroupAttributeCheck() {}

    /** @throws IllegalArgumentException if an attribute cannot apply */
    public static void check(String channel, Collection<Attribute> effective, String defaultProtocol) {
        GroupAttributes group =
                new GroupAttributes(effective.stream().collect(Collectors.toMap(Attribute::name, Attribute::value)));
        reject(channel, effective, group.isInbox() ? WITH_INBOX : WITHOUT_INBOX);
        if (group.isQueue()) {
            reject(channel, effective, WITH_QUEUE);
        } else {
            reject(channel, effective, WITHOUT_QUEUE);
            reject(
                    channel,
                    effective,
                    group.protocol(defaultProtocol) instanceof GroupProtocol.Classic ? WITH_CLASSIC : WITH_CONSUMER);
        }
    }

    private static void reject(String channel, Collection<Attribute> effective, List<Conflict> conflicts) {
        for (Attribute attribute : effective) {
            boolean isOn = !attribute.value().strip().matches("(?i)(false)?");
            Optional<Conflict> found = conflicts.stream()
                    .filter(each -> isOn
                            && attribute.name().matches(each.names())
                            && (each.isEssential() || attribute.scope() == Scope.CHANNEL))
                    .findFirst();
            if (found.isPresent()) {
                throw new IllegalArgumentException("Channel " + channel + ": " + attribute + " cannot apply, because "
                        + found.get().reason());
            }
        }
    }
}
