package io.rowlock.broker.access.quota;

import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.ports.Clock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Enforces the client quotas on one node. As in Kafka, each node meters its own clients against the whole quota. Thread-safe. */
public final class QuotaManager {

    /** Clients choose their ids, so the buckets are bounded. Further groups of a default client id or address share one bucket for each key. */
    static final int MAX_BUCKETS = 100_000;

    /** Client ids that differ only after this many characters share a bucket. */
    private static final int MAX_ID_LENGTH = 256;

    private static final long SWEEP_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long MAX_CONNECTION_DELAY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final QuotaEntity OVERFLOW = QuotaEntity.of(Map.of());

    private record BucketId(QuotaEntity group, QuotaKey key) {}

    private final Supplier<MetadataImage> image;
    private final Clock clock;
    private final Map<BucketId, TokenBucket> buckets = new ConcurrentHashMap<>();
    private final Map<QuotaKey, LongAdder> throttles = new ConcurrentHashMap<>();
    private volatile long sweptAtNanos;

    public QuotaManager(Supplier<MetadataImage> image, Clock clock) {
        this.image = image;
        this.clock = clock;
        this.sweptAtNanos = clock.monotonicNanos();
        Arrays.stream(QuotaKey.values()).forEach(key -> throttles.put(key, new LongAdder()));
    }

    /** Starts to meter a request. Returns null, at almost no cost, if the cluster has no quotas. */
    public @Nullable RequestMeter meter(Principal principal, @Nullable String clientId) {
        ClientQuotas quotas = ClientQuotas.of(image.get());
        return quotas.byEntity().isEmpty()
                ? null
                : new RequestMeter(this, quotas, principal.name(), clientId == null ? "" : clientId);
    }

    /** Counts a new connection. Returns the nanoseconds that it has to wait, or a negative number if it is rejected. */
    public long admitConnection(InetAddress address) {
        ClientQuotas.Limit limit = ClientQuotas.of(image.get()).forAddress(address);
        return limit == null ? 0 : takeUnlessWaiting(limit, 1, MAX_CONNECTION_DELAY_NANOS);
    }

    /** Reports how often each quota has delayed or rejected a client. */
    public void readThrottles(BiConsumer<QuotaKey, Long> sink) {
        throttles.forEach((key, count) -> sink.accept(key, count.sum()));
    }

    long nowNanos() {
        return clock.monotonicNanos();
    }

    long take(ClientQuotas.Limit limit, double amount) {
        return takeUnlessWaiting(limit, amount, Long.MAX_VALUE);
    }

    /** See {@link TokenBucket#takeUnlessWaiting}. */
    long takeUnlessWaiting(ClientQuotas.Limit limit, double amount, long maxWaitNanos) {
        long now = nowNanos();
        long wait = bucket(limit, now).takeUnlessWaiting(amount, limit.value(), now, maxWaitNanos);
        if (wait != 0) {
            Objects.requireNonNull(throttles.get(limit.key())).increment();
        }
        return wait;
    }

    private TokenBucket bucket(ClientQuotas.Limit limit, long now) {
        QuotaEntity group = limit.group();
        BucketId id = new BucketId(
                new QuotaEntity(shorten(group.user()), shorten(group.clientId()), group.ip()), limit.key());
        TokenBucket bucket = buckets.get(id);
        if (bucket != null) {
            return bucket;
        }
        if (now - sweptAtNanos >= SWEEP_INTERVAL_NANOS) {
            sweptAtNanos = now;
            buckets.values().removeIf(idle -> idle.isFull(now));
        }
        return buckets.computeIfAbsent(
                !limit.chosenByClient() || buckets.size() < MAX_BUCKETS ? id : new BucketId(OVERFLOW, limit.key()),
                any -> new TokenBucket(limit.value(), limit.key().burstSeconds(), now));
    }

    private static String shorten(String name) {
        return name.length() <= MAX_ID_LENGTH ? name : name.substring(0, MAX_ID_LENGTH);
    }

    int bucketCount() {
        return buckets.size();
    }
}
