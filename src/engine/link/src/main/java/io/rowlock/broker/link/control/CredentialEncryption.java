package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.LinkProgressRequest;
import io.rowlock.protocol.message.LinkProgressResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Encrypts the credentials of links once every node can decrypt them, so that a key can arrive in a rolling restart. */
record CredentialEncryption(LinkEnvironment node) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private boolean isDue(LinkDefinition link) {
        boolean possible = hasConfiguredKey()
                || (node.isEnabled(Feature.SAFE_DEFAULTS)
                        && node.ports().keyring().canGenerate());
        return possible && !node.ports().keys().protects(link);
    }

    private boolean hasConfiguredKey() {
        return !node.ports().keys().currentId().isEmpty();
    }

    /** Returns the link as it is to be stored. Fails with a {@link LinkException} while the nodes have different keys. */
    CompletionStage<LinkDefinition> prepare(LinkDefinition link) {
        return isDue(link) ? keys().thenApply(keys -> keys.encrypt(link)) : CompletableFuture.completedFuture(link);
    }

    /** Returns the keys with a current one. Fails like {@link #prepare}. */
    CompletionStage<LinkKeys> keys() {
        // Each node fetches a generated key by itself.
        List<Integer> running = node.image().nodes().stream()
                .filter(each -> each.isServing() && hasConfiguredKey())
                .map(NodeInfo::id)
                .toList();
        return Stages.forEach(running, this::requireSameKey)
                .thenCompose(done -> Stages.supply(node.readers(), node.ports().keyring()::forEncryption));
    }

    private CompletionStage<Integer> requireSameKey(int peer) {
        return node.peers()
                .send(peer, ApiKey.LINK_PROGRESS, new LinkProgressRequest(), LinkProgressResponse.class, TIMEOUT)
                .handle((response, failure) -> {
                    if (failure != null) {
                        throw new LinkException(
                                ErrorCode.NOT_CONTROLLER,
                                "cannot compare the key with that of node " + peer + ": "
                                        + LinkException.describe(failure));
                    }
                    if (!response.keyId().equals(node.ports().keys().currentId())) {
                        throw LinkException.invalid("node " + peer + " is starting, or has another " + LinkKeys.SETTING
                                + " than node " + node.nodeId() + ". Give all nodes the same one");
                    }
                    return peer;
                });
    }

    /** Encrypts a link that was stored without the current key, unless it changes meanwhile. */
    CompletionStage<Void> update(LinkDefinition stored) {
        if (!isDue(stored)) {
            return CompletableFuture.completedFuture(null);
        }
        return prepare(stored)
                .thenCompose(encrypted -> node.metadata().updateEntries(entries -> {
                    if (stored.equals(entries.get(LinkDefinition.STORED).get(stored.name()))) {
                        encrypted.storeIn(entries);
                    }
                }));
    }
}
