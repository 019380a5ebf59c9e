package io.rowlock.broker.access.quota;

import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.Records;
import io.rowlock.protocol.message.FetchRequest;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.ProduceRequest;
import io.rowlock.protocol.message.ShareFetchRequest;
import io.rowlock.protocol.message.ShareFetchResponse;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Charges one request to its client's quotas, and collects how long the client has to wait afterwards. Confined to the connection's
 * event loop, except for {@link #admitMutations}.
 */
public final class RequestMeter {

    private static final double NANOS_PER_PERCENT = 1e7;

    private final QuotaManager manager;
    private final ClientQuotas quotas;
    private final String user;
    private final String clientId;
    private final long startedAtNanos;
    private final AtomicLong throttledUntilNanos;
    private boolean working = true;

    RequestMeter(QuotaManager manager, ClientQuotas quotas, String user, String clientId) {
        this.manager = manager;
        this.quotas = quotas;
        this.user = user;
        this.clientId = clientId;
        this.startedAtNanos = manager.nowNanos();
        this.throttledUntilNanos = new AtomicLong(startedAtNanos);
    }

    /** Charges a produce. Limits a fetch to one second of its quota, so that the consumer is not throttled for long. */
    public void onRequest(ApiMessage request, int bytes) {
        if (request instanceof ProduceRequest) {
            charge(QuotaKey.PRODUCER_BYTE_RATE, bytes);
        } else if (request instanceof FetchRequest fetch) {
            int max = fetchBytesMax();
            if (max < fetch.maxBytes()) {
                fetch.setMaxBytes(max).setMinBytes(Math.min(fetch.minBytes(), max));
            }
        } else if (request instanceof ShareFetchRequest fetch) {
            fetch.setMaxBytes(Math.min(fetch.maxBytes(), fetchBytesMax()));
        }
    }

    private int fetchBytesMax() {
        ClientQuotas.Limit limit = quotas.forClient(QuotaKey.CONSUMER_BYTE_RATE, user, clientId);
        return limit == null ? Integer.MAX_VALUE : (int) limit.value();
    }

    /** Charges the time that the event loop has spent on the request. Only the first call counts. */
    public void onWorkDone() {
        if (working) {
            working = false;
            charge(QuotaKey.REQUEST_PERCENTAGE, (manager.nowNanos() - startedAtNanos) / NANOS_PER_PERCENT);
        }
    }

    /** Charges the records of a fetch. */
    public void onResponse(ApiMessage response) {
        onWorkDone();
        if (response instanceof FetchResponse fetch) {
            chargeRecords(fetch.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(FetchResponse.PartitionData::records));
        } else if (response instanceof ShareFetchResponse fetch) {
            chargeRecords(fetch.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(ShareFetchResponse.PartitionData::records));
        }
    }

    private void chargeRecords(Stream<@Nullable Records> sent) {
        charge(
                QuotaKey.CONSUMER_BYTE_RATE,
                sent.mapToDouble(records -> records == null ? 0 : records.sizeInBytes())
                        .sum());
    }

    /**
     * Charges created or deleted partitions (KIP-599). Any thread.
     *
     * @param strict whether the client understands {@code THROTTLING_QUOTA_EXCEEDED}; other clients are only throttled
     * @return false if the change must be rejected, because earlier ones have used up the quota
     */
    public boolean admitMutations(int partitions, boolean strict) {
        ClientQuotas.Limit limit = quotas.forClient(QuotaKey.CONTROLLER_MUTATION_RATE, user, clientId);
        if (limit == null) {
            return true;
        }
        long wait = manager.takeUnlessWaiting(limit, partitions, strict ? 0 : Long.MAX_VALUE);
        if (wait < 0 || !strict) {
            throttleFor(Math.abs(wait));
        }
        return wait >= 0;
    }

    /** The time that the client still has to wait. */
    public Duration throttleTime() {
        return Duration.ofNanos(Math.max(0, throttledUntilNanos.get() - manager.nowNanos()));
    }

    private void charge(QuotaKey key, double amount) {
        ClientQuotas.Limit limit = quotas.forClient(key, user, clientId);
        if (limit != null) {
            throttleFor(manager.take(limit, amount));
        }
    }

    private void throttleFor(long nanos) {
        throttledUntilNanos.accumulateAndGet(manager.nowNanos() + nanos, (one, other) -> one - other > 0 ? one : other);
    }
}
