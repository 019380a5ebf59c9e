package io.rowlock.broker.partition.maintenance;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.log.producer.ProducerStateConfig;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Removes expired producers from every partition, and keeps all producers of the node within a share of the heap. At that limit, the
 * longest-idle ones expire early. If all may still retry, leaders reject new producers instead. Runs one round at a time.
 */
public final class ProducerExpiryTask {

    private static final System.Logger LOG = System.getLogger(ProducerExpiryTask.class.getName());
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    /** As long as librdkafka retries a batch by default. Kafka's Java client stops after 2 minutes. */
    private static final Duration IDLE_MIN = Duration.ofMinutes(5);

    /** Expires the producers of all partitions. */
    @FunctionalInterface
    public interface Expiry {
        /**
         * Completes with the heap of the remaining ones.
         *
         * @param copyIdleMax applies to linked partitions and to replicas that catch up. Their producers count as active from the time of the copy
         */
        CompletionStage<Long> run(Duration idleMax, Duration copyIdleMax);
    }

    private final Expiry expiry;
    private final ProducerStateConfig config;
    private final long bytesMax;
    private final Scheduler scheduler;
    private final AtomicBoolean due = new AtomicBoolean();
    private long measuredBytes;
    private long addedBytesAtRound;
    /** The idle time after which the last round that met the limit has removed producers. */
    private volatile @Nullable Duration shortenedTo;

    /** The same for copied producers, if it was shorter than clients retry. */
    private volatile @Nullable Duration copiesShortenedTo;

    private volatile boolean stopped;

    public ProducerExpiryTask(Expiry expiry, ProducerStateConfig config, long bytesMax, Scheduler scheduler) {
        this.expiry = expiry;
        this.config = config;
        this.bytesMax = bytesMax;
        this.scheduler = scheduler;
    }

    public static Expiry expiryOf(ReplicaManager partitions) {
        return (idleMax, copyIdleMax) -> {
            LongAdder bytes = new LongAdder();
            List<CompletableFuture<?>> tasks = new ArrayList<>();
            partitions
                    .all()
                    .forEach(each -> tasks.add(each.owner()
                            .run(
                                    each,
                                    () -> bytes.add(each.maintenance()
                                            .expireProducers(
                                                    each.lag() > 0
                                                                    || each.linkedLog()
                                                                            .isReadOnly()
                                                            ? copyIdleMax
                                                            : idleMax)))
                            .toCompletableFuture()));
            return CompletableFuture.allOf(tasks.toArray(CompletableFuture[]::new))
                    .thenApply(done -> bytes.sum());
        };
    }

    public void start() {
        scheduleExpiry();
        scheduleTick();
    }

    private void scheduleExpiry() {
        scheduler.schedule(INTERVAL, () -> {
            if (!stopped) {
                due.set(true);
                scheduleExpiry();
            }
        });
    }

    private void scheduleTick() {
        scheduler.scheduleAligned(TICK, this::tick);
    }

    /** Starts no further round. */
    public void stop() {
        stopped = true;
    }

    private void tick() {
        if (stopped) {
            return;
        }
        long addedBytes = config.memory().addedBytes();
        if (!due.getAndSet(false) && measuredBytes + addedBytes - addedBytesAtRound <= bytesMax) {
            scheduleTick();
            return;
        }

        addedBytesAtRound = addedBytes;
        Duration idleMax = config.memory().isFull()
                ? IDLE_MIN
                : Duration.ofMillis(config.expiration().getAsLong());
        shrink(idleMax, idleMax, bytesMax).whenComplete((bytes, failure) -> {
            if (failure == null) {
                onMeasured(bytes);
            } else if (!stopped) {
                LOG.log(System.Logger.Level.WARNING, "Cannot expire producers", failure);
            }
            scheduleTick();
        });
    }

    /** Halves the idle time until the producers fit, with room to spare, so that rounds stay rare. */
    private CompletionStage<Long> shrink(Duration idleMax, Duration copyIdleMax, long targetBytes) {
        return expiry.run(idleMax, copyIdleMax).thenCompose(bytes -> {
            boolean allMayRetry = idleMax.compareTo(IDLE_MIN) <= 0;
            if (allMayRetry && bytes > bytesMax && copyIdleMax.compareTo(TICK) > 0) {
                copiesShortenedTo = copyIdleMax.dividedBy(2);
                return shrink(idleMax, copyIdleMax.dividedBy(2), targetBytes);
            }
            // Followers cannot reject producers, so the node would otherwise run out of memory.
            boolean farAbove = bytes > bytesMax + bytesMax / 2 && idleMax.compareTo(TICK) > 0;
            if (allMayRetry ? !farAbove : bytes <= targetBytes) {
                return CompletableFuture.completedFuture(bytes);
            }
            Duration half = idleMax.dividedBy(2);
            Duration next = allMayRetry || half.compareTo(IDLE_MIN) > 0 ? half : IDLE_MIN;
            if (allMayRetry) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Forgetting the producers that have been idle for " + next.toSeconds()
                                + " s, because the heap is too small for those of this node's replicas. A later retry can be written twice.");
            }
            shortenedTo = next;
            return shrink(next, allMayRetry ? copyIdleMax : next, bytesMax - bytesMax / 8);
        });
    }

    private void onMeasured(long bytes) {
        measuredBytes = bytes;
        if (bytes < bytesMax / 4) {
            shortenedTo = null;
            copiesShortenedTo = null;
        }
        if (bytes > bytesMax && !config.memory().isFull()) {
            LOG.log(System.Logger.Level.WARNING, describeFull());
        }
        config.memory().setFull(bytes > bytesMax);
    }

    private String describeFull() {
        return "New producers have to wait, because recent ones use all of their " + (bytesMax >> 20) + " MiB of heap.";
    }

    /** Any thread. */
    public void report(AlertSink alerts) {
        Duration idleMax = shortenedTo;
        if (config.memory().isFull()) {
            alerts.report(AlertKind.TOO_MANY_PRODUCERS, "", describeFull());
        }
        Duration copyIdleMax = copiesShortenedTo;
        if (copyIdleMax != null) {
            alerts.report(
                    AlertKind.RISKY_SETTING,
                    "",
                    "A node has so many producers that any linked partitions, and replicas that catch up, forget them "
                            + Math.max(1, copyIdleMax.toSeconds())
                            + " s after the copy. After a failover, a retry could be written twice. Reuse producers, or enlarge the heap.");
        }
        if (idleMax != null) {
            alerts.report(
                    idleMax.compareTo(IDLE_MIN) < 0 ? AlertKind.TOO_MANY_PRODUCERS : AlertKind.RISKY_SETTING,
                    "",
                    "A node has so many producers that it forgets those that have been idle for " + idleMax.toSeconds()
                            + " s, and would write a later retry twice. Reuse producers, or enlarge the heap.");
        }
    }
}
