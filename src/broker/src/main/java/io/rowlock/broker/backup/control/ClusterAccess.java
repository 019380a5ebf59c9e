package io.rowlock.broker.backup.control;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.ports.async.Stages;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * The coordinator's access to the cluster.
 *
 * @param catchUp completes when the image has every change that was committed before the call
 * @param applied completes when the image has that version
 */
public record ClusterAccess(
        int nodeId,
        MetadataStore store,
        PeerRequests peers,
        Supplier<CompletionStage<Void>> catchUp,
        LongFunction<CompletionStage<Void>> applied) {

    /** Runs a rule on the metadata entries, and returns its result when this node has applied the change. */
    <T> CompletionStage<T> update(Function<EntryEditor, T> rule) {
        return Stages.call(() -> store.updateEntries(rule))
                .thenCompose(committed -> applied.apply(committed.version()).thenApply(done -> committed.result()));
    }
}
