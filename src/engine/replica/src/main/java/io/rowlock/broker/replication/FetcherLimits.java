package io.rowlock.broker.replication;

import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.replication.ReplicationValues;
import io.rowlock.net.ConnectionLimits;
import java.time.Duration;

/**
 * The size and time limits of a follower's fetches.
 *
 * @param minBytes the leader waits for this many bytes ({@code replica.fetch.min.bytes})
 * @param maxWait the leader waits at most this long ({@code replica.fetch.wait.max.ms})
 * @param partitionMaxBytes per partition and response ({@code replica.fetch.max.bytes}); a larger batch is still
 *     returned
 * @param responseMaxBytes per response, and for all unconfirmed records from one leader
 *     ({@code replica.fetch.response.max.bytes})
 * @param backoff the longest delay before a retry ({@code replica.fetch.backoff.ms})
 * @param requestTimeout for a response ({@code replica.socket.timeout.ms})
 */
public record FetcherLimits(
        int minBytes,
        Duration maxWait,
        int partitionMaxBytes,
        int responseMaxBytes,
        Duration backoff,
        Duration requestTimeout) {

    /** A generous allowance for the parts of a response other than records. */
    private static final int FRAME_BYTES = 16 << 20;
    /** Other nodes may accept larger requests than this one, and so have larger batches. */
    private static final int RESPONSE_BYTES_MIN = 256 << 20;

    /**
     * The size of the largest valid response. It holds either the requested bytes, or one larger batch that fit into a
     * produce request.
     */
    public static int responseBytesMax(BrokerSettings settings) {
        long records = Math.max(settings.replication().fetchResponseMaxBytes(), settings.socketRequestMaxBytes());
        return (int) Math.min(ConnectionLimits.FRAME_BYTES_LIMIT, Math.max(RESPONSE_BYTES_MIN, records + FRAME_BYTES));
    }

    /** Takes the limits from the node's settings, and caps the response size so that it fits into a frame. */
    public static FetcherLimits of(ReplicationValues settings) {
        return new FetcherLimits(
                settings.fetchMinBytes(),
                settings.fetchWaitMax(),
                settings.fetchMaxBytes(),
                Math.min(settings.fetchResponseMaxBytes(), ConnectionLimits.FRAME_BYTES_LIMIT - FRAME_BYTES),
                settings.fetchBackoff(),
                settings.socketTimeout());
    }
}
