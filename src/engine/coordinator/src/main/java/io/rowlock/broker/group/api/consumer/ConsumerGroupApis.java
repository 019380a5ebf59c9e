package io.rowlock.broker.group.api.consumer;

import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ClientPatterns;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.coordinator.store.group.GroupType;
import io.rowlock.broker.group.CoordinatorSettings;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.group.consumer.ConsumerGroup;
import io.rowlock.protocol.ApiKey;
import java.util.function.Supplier;

/**
 * Registers consumer groups with the coordinator, and their APIs.
 *
 * @param patterns matches the patterns of subscriptions
 */
public record ConsumerGroupApis(
        GroupCoordinator coordinator,
        CoordinatorSettings settings,
        Supplier<MetadataImage> image,
        ClientPatterns patterns) {

    public void register(ApiTable.Builder apis) {
        coordinator.register(
                GroupType.CONSUMER, (stored, context) -> new ConsumerGroup(stored, context, settings.groups()));
        apis.serve(
                ApiKey.CONSUMER_GROUP_HEARTBEAT,
                ConsumerGroupAuthorization.heartbeat(),
                new ConsumerGroupHeartbeatHandler(this, new TopicPatterns(image, coordinator::topicChanges, patterns)),
                ListenerKind.CLIENT);
        apis.serve(
                ApiKey.CONSUMER_GROUP_DESCRIBE,
                ConsumerGroupAuthorization.describe(),
                new ConsumerGroupDescribeHandler(this),
                ListenerKind.CLIENT);
    }
}
