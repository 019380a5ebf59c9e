package io.rowlock.broker.replication;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.net.ConnectionLimits;
import java.time.Duration;

/**
 * What bounds the fetches of a follower.
 *
 * @param minBytes a leader waits until it has so much ({@code replica.fetch.min.bytes})
 * @param maxWait or for so long ({@code replica.fetch.wait.max.ms})
 * @param partitionMaxBytes of one partition in one answer ({@code replica.fetch.max.bytes}); a larger batch comes all the same
 * @param responseMaxBytes of records from one leader that are in memory and not confirmed by their partitions, and of one answer
 *     ({@code replica.fetch.response.max.bytes})
 * @param backoff the longest pause before something that failed is tried again ({@code replica.fetch.backoff.ms})
 * @param requestTimeout for one answer and for setting up a connection ({@code replica.socket.timeout.ms})
 */
public record FetcherLimits(
        int minBytes,
        Duration maxWait,
        int partitionMaxBytes,
        int responseMaxBytes,
        Duration backoff,
        Duration requestTimeout) {

    /** What an answer holds beside records, with much to spare. */
    private static final int FRAME_BYTES = 16 << 20;
    /** Other nodes may take longer requests, and so have longer batches, than this one. */
    private static final int RESPONSE_BYTES_MIN = 256 << 20;

    /**
     * The longest answer that a leader may give under these settings: as many records as are asked for at once, or one batch that is
     * longer, which is as long as the request that brought it at most.
     */
    public static int responseBytesMax(BrokerSettings settings) {
        long records = Math.max(settings.replication().fetchResponseMaxBytes(), settings.socketRequestMaxBytes());
        return (int) Math.min(ConnectionLimits.FRAME_BYTES_LIMIT, Math.max(RESPONSE_BYTES_MIN, records + FRAME_BYTES));
    }

    /** As the node's settings have them, but that no answer becomes longer than a frame can be. */
    public static FetcherLimits of(BrokerSettings.ReplicationValues settings) {
        return new FetcherLimits(
                settings.fetchMinBytes(),
                settings.fetchWaitMax(),
                settings.fetchMaxBytes(),
                Math.min(settings.fetchResponseMaxBytes(), ConnectionLimits.FRAME_BYTES_LIMIT - FRAME_BYTES),
                settings.fetchBackoff(),
                settings.socketTimeout());
    }
}
