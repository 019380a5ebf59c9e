package io.rowlock.client.internal.transaction;

import io.rowlock.client.Acks;
import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.ProducerConfig;
import io.rowlock.client.TopicPartition;
import io.rowlock.client.TransactionConfig;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.client.internal.producer.ProducerIdAndEpoch;
import io.rowlock.client.internal.producer.ProducerSession;
import io.rowlock.client.internal.producer.Sender;
import io.rowlock.ports.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Runs the transactions of one producer in sequence, and connects them to its sender. Confined to the client's event loop. */
public final class TransactionManager implements ProducerSession {

    private static final System.Logger LOG = System.getLogger(TransactionManager.class.getName());

    private final ClientLoop loop;
    private final TransactionRequests requests;
    private final Sender sender;

    /** The latest transaction, which may have ended. */
    private @Nullable OngoingTransaction transaction;

    private CompletableFuture<Void> initializing = CompletableFuture.completedFuture(null);
    private boolean isBeginning;
    private boolean isClosing;

    /** May be called on any thread. */
    public TransactionManager(
            ProducerConfig producer,
            TransactionConfig config,
            ClientConfig client,
            ClientMetadata cluster,
            ClientLoop loop) {
        if (producer.acks() != Acks.ALL) {
            throw new IllegalArgumentException("a transactional producer needs acks=all, not " + producer.acks());
        }
        this.loop = loop;
        this.requests = new TransactionRequests(config, client, cluster, loop);
        this.sender = new Sender(producer, client, cluster, loop, this);
    }

    /** Ends the previous transaction, and obtains an epoch if necessary. Does nothing while a transaction is open. */
    public CompletionStage<Void> init() {
        loop.assertOwned();
        ClientException fatal = requests.fatalError();
        if (fatal != null) {
            return CompletableFuture.failedFuture(fatal);
        }
        if (initializing.isDone() && !isOpen()) {
            CompletionStage<Void> previous =
                    transaction == null ? CompletableFuture.completedFuture(null) : transaction.end();
            initializing =
                    previous.thenCompose(ended -> requests.initIfNeeded()).toCompletableFuture();
        }
        return initializing;
    }

    private boolean isOpen() {
        return transaction != null && transaction.isOpen();
    }

    public CompletionStage<OngoingTransaction> begin() {
        loop.assertOwned();
        if (isBeginning || isOpen()) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    "a transaction is in progress: commit or abort it first, or use another producer"));
        }
        isBeginning = true;
        return init().whenComplete((done, failure) -> isBeginning = false).thenApply(ready -> {
            if (isClosing) {
                throw ApiAccess.get().failure("the producer is closed");
            }
            transaction = new OngoingTransaction(requests, sender, loop);
            return transaction;
        });
    }

    /** Never fails. The coordinator aborts a transaction that is left open when its timeout expires. */
    public CompletionStage<Void> close(Duration limit) {
        isClosing = true;
        CompletableFuture<Void> ended = new CompletableFuture<>();
        if (transaction == null || requests.fatalError() != null) {
            ended.complete(null);
        } else {
            Scheduler.Timer late = loop.schedule(limit, () -> ended.complete(null));
            ClientLoop.whenDone(transaction.isOpen() ? transaction.abort() : transaction.end(), (done, failure) -> {
                if (failure != null) {
                    LOG.log(System.Logger.Level.WARNING, "Failed to end the last transaction: {0}", failure);
                }
                late.cancel();
                ended.complete(null);
            });
        }
        return ended.thenCompose(done -> sender.close(Duration.ZERO));
    }

    @Override
    public ProducerIdAndEpoch current() {
        return requests.producer();
    }

    @Override
    public @Nullable ClientException takeError() {
        return transaction == null ? null : transaction.failure();
    }

    @Override
    public void invalidate(@Nullable ProducerIdAndEpoch spent, ClientException why) {
        if (transaction != null) {
            transaction.failIf(why);
        }
    }

    @Override
    public boolean admits(String topic, int partition) {
        loop.assertOwned();
        return transaction != null && transaction.admits(new TopicPartition(topic, partition));
    }

    @Override
    public ClientApi produceApi() {
        return requests.isV2() ? ClientApi.PRODUCE : ClientApi.PRODUCE_TXN_V1;
    }

    @Override
    public void close() {
        requests.close();
    }
}
