package io.rowlock.broker.group.api.streams;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.CreateTopicsRequest;
import io.rowlock.protocol.message.CreateTopicsResponse;
import java.util.function.Supplier;

/** Registers the APIs of streams groups. */
public final class StreamsGroupApis {

    private StreamsGroupApis() {}

    /** @param createTopics the handler of CreateTopics, without its authorization and audit */
    public static void register(
            ApiTable.Builder apis,
            GroupCoordinator coordinator,
            ApiHandler<CreateTopicsRequest, CreateTopicsResponse> createTopics,
            Supplier<MetadataImage> image) {
        apis.serve(
                ApiKey.STREAMS_GROUP_HEARTBEAT,
                StreamsGroupAuthorization.heartbeat(),
                new StreamsGroupHeartbeatHandler(coordinator, new InternalTopicCreator(createTopics)),
                ListenerKind.CLIENT);
        apis.serve(
                ApiKey.STREAMS_GROUP_DESCRIBE,
                StreamsGroupAuthorization.describe(),
                new StreamsGroupDescribeHandler(coordinator, image),
                ListenerKind.CLIENT);
    }
}
