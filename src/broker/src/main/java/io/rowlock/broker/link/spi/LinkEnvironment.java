package io.rowlock.broker.link.spi;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.partition.LogStartOffsetManager;
import io.rowlock.broker.partition.ReplicaManager;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.Clock;
import io.rowlock.ports.RandomSource;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * The parts of a node that links use. Thread-safe.
 *
 * @param catchUp completes when the image has every change that was committed before the call
 * @param applied completes when the image has that version, and the open partitions have its settings
 * @param readers a pool that may block on the disk
 */
public record LinkEnvironment(
        int nodeId,
        Supplier<MetadataImage> images,
        Supplier<CompletionStage<Void>> catchUp,
        LongFunction<CompletionStage<Void>> applied,
        MetadataStore store,
        Supplier<BrokerSettings> settings,
        ReplicaManager partitions,
        LogStartOffsetManager logStarts,
        GroupCoordinator groups,
        PeerRequests peers,
        Executor readers,
        Clock clock,
        Scheduler scheduler,
        RandomSource random,
        LinkPorts ports) {

    public MetadataImage image() {
        return images.get();
    }

    public boolean isEnabled(Feature feature) {
        return FeatureLevels.finalizedIn(image()).isEnabled(feature);
    }

    /** Runs a rule on the metadata entries, and completes when this node has applied the result. */
    public CompletionStage<Void> updateEntries(Consumer<EntryEditor> rule) {
        return Stages.call(() -> store.updateEntries(entries -> {
                    rule.accept(entries);
                    return true;
                }))
                .thenCompose(committed -> applied.apply(committed.version()));
    }

    /** Completes after {@code delay}. */
    public CompletionStage<Void> pause(Duration delay) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        scheduler.schedule(delay, () -> over.complete(null));
        return over;
    }
}
