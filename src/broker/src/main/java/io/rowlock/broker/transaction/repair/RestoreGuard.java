package io.rowlock.broker.transaction.repair;

import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.cluster.store.SeenMarks;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.TransactionEvidenceRequest;
import io.rowlock.protocol.message.TransactionEvidenceResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Prevents decisions that are based on a restored store. Any node's metadata poll detects the restore, so this class only
 * makes nodes poll. Thread-safe.
 *
 * @param catchUp polls, and completes when the image has every change that was committed before the call
 */
public record RestoreGuard(
        int nodeId,
        Supplier<MetadataImage> image,
        Supplier<CompletionStage<?>> catchUp,
        PeerRequests peers,
        SeenMarks marks) {

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

    /** See {@link ProducerIdFloor}. */
    public long floor() {
        return ProducerIdFloor.of(image.get());
    }

    /** Whether the producer id belongs to an earlier timeline. */
    public boolean isRetired(long producerId) {
        return producerId < floor();
    }

    /**
     * Call it after reading rows. Once it completes, {@link #isRetired} is true for them if a reachable node has seen a
     * write that they lack. Fails if this node cannot reach the store.
     */
    public CompletionStage<?> confirm() {
        List<Integer> others = image.get().nodes().stream()
                .filter(NodeInfo::isServing)
                .map(NodeInfo::id)
                .filter(id -> id != nodeId)
                .sorted()
                .toList();
        // A node that is down must not stop the takeover of its slots.
        return Stages.forEach(
                        others,
                        id -> peers.send(
                                        id,
                                        ApiKey.TRANSACTION_EVIDENCE,
                                        new TransactionEvidenceRequest(),
                                        TransactionEvidenceResponse.class,
                                        PEER_TIMEOUT)
                                .handle((response, unreachable) -> id))
                .thenCompose(polled -> catchUp.get());
    }
}
