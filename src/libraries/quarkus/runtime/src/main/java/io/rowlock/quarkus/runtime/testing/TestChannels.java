package io.rowlock.quarkus.runtime.testing;

import io.quarkus.runtime.ShutdownEvent;
import io.rowlock.client.IncomingRecord;
import io.rowlock.client.TopicPartition;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.support.ChannelSupervisor;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Collects the failures of the incoming channels, and lets them drop the records of earlier tests. Thread-safe. */
@Singleton
public class TestChannels implements ChannelSupervisor {

    private static final System.Logger LOG = System.getLogger(TestChannels.class.getName());
    private static final int FAILURES_MAX = 100;

    /** One record in one channel. */
    public record Delivery(String channel, TopicPartition partition, long offset) {

        private static Delivery of(String channel, IncomingRecord record) {
            return new Delivery(TopicSelection.baseChannelName(channel), record.topicPartition(), record.offset());
        }
    }

    /** The number of records in process, by channel. */
    private final Map<String, Integer> inProcess = new HashMap<>();

    /** The last failure of each record, in the order of their first failures. */
    private final Map<Delivery, Throwable> failures = new LinkedHashMap<>();

    private final Map<String, Throwable> stopped = new HashMap<>();
    private CompletableFuture<Void> nextReset = new CompletableFuture<>();

    /** The first offsets of the current test, or null during a reset. */
    private volatile @Nullable Map<TopicPartition, Long> starts = Map.of();

    @Override
    public boolean drops(IncomingRecord record) {
        Map<TopicPartition, Long> current = starts;
        return current == null || record.offset() < current.getOrDefault(record.topicPartition(), 0L);
    }

    @Override
    public synchronized void started(String channel) {
        inProcess.merge(channel, 1, Integer::sum);
    }

    @Override
    public synchronized void ended(String channel, IncomingRecord record, @Nullable Throwable failure) {
        Delivery delivery = Delivery.of(channel, record);
        inProcess.computeIfPresent(channel, (any, count) -> count == 1 ? null : count - 1);
        if (failure != null && !drops(record) && (failures.size() < FAILURES_MAX || failures.containsKey(delivery))) {
            failures.put(delivery, failure);
        }
    }

    @Override
    public synchronized Uni<Void> stopped(String channel, Throwable failure) {
        if (starts == null) {
            return Uni.createFrom().voidItem();
        }
        LOG.log(System.Logger.Level.ERROR, "Channel " + channel + " failed and has stopped consuming", failure);
        stopped.put(TopicSelection.baseChannelName(channel), failure);
        return Uni.createFrom().completionStage(nextReset.copy()).onFailure().transform(shutdown -> failure);
    }

    @Override
    public synchronized Map<String, Throwable> stoppedChannels() {
        return Map.copyOf(stopped);
    }

    /** A stopped channel would otherwise wait for its failed record when it closes. */
    void stop(@Observes @Priority(0) ShutdownEvent event) {
        CompletableFuture<Void> reset;
        synchronized (this) {
            reset = nextReset;
        }
        reset.cancel(false);
    }

    /** Drops all records from now on, and lets the stopped channels continue. */
    public void beginReset() {
        CompletableFuture<Void> reset;
        synchronized (this) {
            starts = null;
            failures.clear();
            stopped.clear();
            reset = nextReset;
            nextReset = new CompletableFuture<>();
        }
        reset.complete(null);
    }

    /** Drops only the records before these offsets from now on. */
    public synchronized void endReset(Map<TopicPartition, Long> ends) {
        inProcess.clear();
        starts = Map.copyOf(ends);
    }

    /** Returns the channels that have records in process. */
    public synchronized Set<String> busyChannels() {
        return Set.copyOf(inProcess.keySet());
    }

    /** Returns the last failure of each record that has failed since the reset. */
    public synchronized Map<Delivery, Throwable> failures() {
        return new LinkedHashMap<>(failures);
    }
}
