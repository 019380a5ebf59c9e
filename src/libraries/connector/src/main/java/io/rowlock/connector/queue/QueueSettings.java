package io.rowlock.connector.queue;

import io.rowlock.client.ConsumerConfig;
import io.rowlock.client.OffsetReset;
import io.rowlock.client.share.AcknowledgeType;
import io.rowlock.client.share.ShareConsumerConfig;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.config.GroupAttributes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The attributes of a queue channel.
 *
 * @param onNack the outcome of a nack without a choice in its metadata
 * @param onUnreadable the outcome of a record that cannot be deserialized
 * @param hasFailureStrategy whether rejected records first pass {@code failure-strategy}
 */
public record QueueSettings(
        ShareConsumerConfig consumer,
        AcknowledgeType onNack,
        AcknowledgeType onUnreadable,
        boolean hasFailureStrategy) {

    /** @throws IllegalArgumentException if an attribute is invalid */
    static QueueSettings of(ConnectorAttributesIncomingConfiguration config, GroupAttributes attributes) {
        try {
            Optional<String> strategy = attributes.get("failure-strategy");
            if (strategy.filter(name -> name.equals("delayed-retry-topic") || name.equals("retry"))
                    .isPresent()) {
                throw new IllegalArgumentException(
                        "failure-strategy=" + strategy.get()
                                + " cannot apply, because a queue retries by releasing the record. Remove it, and a nack does that");
            }
            return new QueueSettings(
                    consumer(config, attributes),
                    type(attributes, GroupAttributes.NACK_TYPE, strategy.isPresent() ? "reject" : "release"),
                    type(attributes, GroupAttributes.UNREADABLE_TYPE, "reject"),
                    strategy.isPresent());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Channel " + config.getChannel() + ": " + e.getMessage(), e);
        }
    }

    private static ShareConsumerConfig consumer(
            ConnectorAttributesIncomingConfiguration config, GroupAttributes attributes) {
        String group = ChannelGroup.of(config, attributes.attributes())
                .orElseThrow(() -> new IllegalArgumentException("a queue's workers need a common group. Set group.id"));

        ConsumerConfig common = ClientConfigMapper.consumer(config);
        return new ShareConsumerConfig(
                group,
                attributes.get("auto.offset.reset").isPresent() ? common.autoOffsetReset() : defaultReset(group),
                common.isolationLevel(),
                common.fetch(),
                config.getMaxPollRecords(),
                attributes
                        .get(GroupAttributes.RENEWAL_LIMIT)
                        .map(QueueSettings::renewalLimit)
                        .orElseGet(() -> ShareConsumerConfig.inGroup(group).renewalLimit()));
    }

    private static Duration renewalLimit(String millis) {
        if (!millis.matches("\\d{1,12}")) {
            throw new IllegalArgumentException(
                    GroupAttributes.RENEWAL_LIMIT + " must be a number of milliseconds, not " + millis);
        }
        return Duration.ofMillis(Long.parseLong(millis));
    }

    /** Workers share their group, so a UUID in its id makes it temporary only if it is the one of this process. */
    private static OffsetReset defaultReset(String group) {
        return ConfigProvider.getConfig()
                        .getOptionalValue("quarkus.uuid", String.class)
                        .filter(group::contains)
                        .isPresent()
                ? OffsetReset.LATEST
                : OffsetReset.EARLIEST;
    }

    private static AcknowledgeType type(GroupAttributes attributes, String name, String byDefault) {
        String value = attributes.get(name).orElse(byDefault);
        return Arrays.stream(AcknowledgeType.values())
                .filter(type -> type.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(name + " must be release, reject or accept, not " + value));
    }
}
