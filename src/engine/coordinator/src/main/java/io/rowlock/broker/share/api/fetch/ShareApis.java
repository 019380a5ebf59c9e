package io.rowlock.broker.share.api.fetch;

import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.share.SharePartitions;
import io.rowlock.protocol.ApiKey;
import java.util.function.Supplier;

/**
 * Registers the APIs with which members of share groups receive and acknowledge records.
 *
 * @param fetchMaxBytes {@code fetch.max.bytes}
 */
public record ShareApis(
        SharePartitions partitions, ShareSessions sessions, Supplier<MetadataImage> image, int fetchMaxBytes) {

    /** The handlers check the rights, because a session has topics that a request omits. */
    public void register(ApiTable.Builder apis) {
        ShareRequests requests = new ShareRequests(partitions, image);
        apis.serve(
                ApiKey.SHARE_FETCH,
                AuthorizationRule.inHandler(),
                new ShareFetchHandler(requests, sessions, fetchMaxBytes),
                ListenerKind.CLIENT);
        apis.serve(
                ApiKey.SHARE_ACKNOWLEDGE,
                AuthorizationRule.inHandler(),
                new ShareAcknowledgeHandler(requests, sessions),
                ListenerKind.CLIENT);
    }

    public void read(MetricSink sink) {
        partitions.read(sink);
        sessions.read(sink);
    }
}
