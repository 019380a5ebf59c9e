package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.database.DatabaseDefinition;
import io.rowlock.broker.cluster.feature.Feature;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.source.LinkKeyring;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.OutageLogger;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.LinkKeysRequest;
import io.rowlock.protocol.message.LinkKeysResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Both ends of the peer API LinkKeys. Each node fetches the generated keys that the stored links and databases need, whether or not it
 * uses them, so a key lasts as long as any data directory. Thread-safe and non-blocking.
 */
public final class KeyExchange {

    private static final System.Logger LOG = System.getLogger(KeyExchange.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final LinkEnvironment node;
    private final LinkKeyring keyring;
    private final OutageLogger failures;
    private final AtomicBoolean fetching = new AtomicBoolean();
    private volatile boolean stopped;

    public KeyExchange(LinkEnvironment node) {
        this.node = node;
        this.keyring = node.ports().keyring();
        this.failures =
                new OutageLogger(node.clock(), LOG, "Fetching the keys of links and databases from other nodes");
    }

    /** Serves LinkKeys. */
    public CompletionStage<LinkKeysResponse> serve(LinkKeysRequest request) {
        return CompletableFuture.completedFuture(
                new LinkKeysResponse().setKeys(keyring.generatedKeys(request.keyIds())));
    }

    /** Call it after each change of the links or the databases. It repeats itself while a key is missing. */
    public void fetchMissing() {
        if (stopped || missing().isEmpty() || !fetching.compareAndSet(false, true)) {
            return;
        }
        List<Integer> others = node.image().nodes().stream()
                .filter(NodeInfo::isServing)
                .map(NodeInfo::id)
                .filter(id -> id != node.nodeId())
                .toList();
        Stages.forEach(others, this::fetchFrom)
                .handle((done, failure) -> {
                    if (failure == null) {
                        failures.succeeded();
                    } else {
                        failures.failed(failure);
                    }
                    return missing().isEmpty() ? Duration.ZERO : RETRY;
                })
                .thenCompose(node::pause)
                .thenRun(() -> {
                    fetching.set(false);
                    fetchMissing();
                });
    }

    private List<String> missing() {
        return node.isEnabled(Feature.SAFE_DEFAULTS) && keyring.canGenerate()
                ? keyring.keys()
                        .missingIds(storedValues(node.image()))
                        .distinct()
                        .toList()
                : List.of();
    }

    private static Stream<String> storedValues(MetadataImage image) {
        return Stream.concat(
                LinkDefinition.in(image).values().stream().flatMap(link -> link.settings().values().stream()),
                DatabaseDefinition.in(image).values().stream().map(DatabaseDefinition::credentials));
    }

    private CompletionStage<Void> fetchFrom(int peer) {
        return node.peers()
                .send(
                        peer,
                        ApiKey.LINK_KEYS,
                        new LinkKeysRequest().setKeyIds(missing()),
                        LinkKeysResponse.class,
                        TIMEOUT)
                .thenCompose(response -> Stages.run(node.readers(), () -> keyring.add(response.keys())));
    }

    public void stop() {
        stopped = true;
    }
}
