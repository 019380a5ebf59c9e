package io.rowlock.client.internal.producer;

import io.rowlock.client.AuthenticationException;
import io.rowlock.client.ClientConfig;
import io.rowlock.client.ClientException;
import io.rowlock.client.RefusedException;
import io.rowlock.client.internal.ApiAccess;
import io.rowlock.client.internal.ClientLoop;
import io.rowlock.client.internal.metadata.ClientMetadata;
import io.rowlock.client.internal.network.BrokerConnection;
import io.rowlock.client.internal.network.ClientApi;
import io.rowlock.ports.Backoff;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.InitProducerIdResponse;
import org.jspecify.annotations.Nullable;

/**
 * Obtains a producer id, and a new one when the old id's sequence can no longer be continued. Confined to the client's
 * event loop.
 */
final class ProducerIdManager implements ProducerSession {

    private static final long NONE = -1;

    private final ClientConfig config;
    private final ClientMetadata cluster;
    private final ClientLoop loop;
    private final Backoff backoff;
    private final Runnable onChange;
    private @Nullable ProducerIdAndEpoch current;
    private @Nullable ClientException fatalError;
    private boolean requestInFlight;
    private int failures;
    private boolean closed;

    /** @param onChange runs when an id or a fatal error arrives */
    ProducerIdManager(ClientConfig config, ClientMetadata cluster, ClientLoop loop, Runnable onChange) {
        this.config = config;
        this.cluster = cluster;
        this.loop = loop;
        this.backoff = new Backoff(config.retryBackoff(), config.retryBackoffMax());
        this.onChange = onChange;
    }

    /** Returns the current id. If there is none, requests one and returns null. */
    @Override
    public @Nullable ProducerIdAndEpoch current() {
        if (current == null && fatalError == null && !requestInFlight) {
            requestInFlight = true;
            requestProducerId();
        }
        return current;
    }

    /** Returns the error with which the cluster denied an id, or null. A failed login or a missing right is returned once, and then tried again. */
    @Override
    public @Nullable ClientException takeError() {
        ClientException error = fatalError;
        if (error instanceof AuthenticationException
                || (error instanceof RefusedException refused
                        && refused.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED)) {
            fatalError = null;
        }
        return error;
    }

    /** Stops using {@code spent} for new batches, because the outcome of its last batch is unknown. */
    @Override
    public void invalidate(@Nullable ProducerIdAndEpoch spent, ClientException why) {
        if (spent != null && spent.equals(current)) {
            current = null;
        }
    }

    private void requestProducerId() {
        if (closed) {
            return;
        }
        InitProducerIdRequest request = new InitProducerIdRequest()
                .setTransactionalId(null)
                .setTransactionTimeoutMs(Integer.MAX_VALUE)
                .setProducerId(NONE)
                .setProducerEpoch((short) NONE);
        BrokerConnection broker = cluster.anyNode();
        ClientLoop.whenDone(
                broker.send(ClientApi.INIT_PRODUCER_ID, request, InitProducerIdResponse.class, config.requestTimeout()),
                (response, failure) -> {
                    ErrorCode error = failure == null ? ErrorCode.forCode(response.errorCode()) : ErrorCode.NONE;
                    if (failure instanceof AuthenticationException rejection) {
                        requestInFlight = false;
                        fatalError = rejection;
                        cluster.avoid(broker);
                        onChange.run();
                    } else if (failure != null || error.isRetriable()) {
                        failures++;
                        cluster.avoid(broker);
                        loop.schedule(backoff.pause(failures, loop.random()), this::requestProducerId);
                    } else {
                        handleResponse(response, error);
                    }
                });
    }

    private void handleResponse(InitProducerIdResponse response, ErrorCode error) {
        requestInFlight = false;
        failures = 0;
        if (error == ErrorCode.NONE) {
            current = new ProducerIdAndEpoch(response.producerId(), response.producerEpoch());
        } else if (error == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
            fatalError = ApiAccess.get()
                    .refused(error, "the user may not write to any topic. Grant it Write on the topic: " + error);
        } else {
            fatalError = ApiAccess.get()
                    .refused(error, "cannot obtain a producer id: " + error + ", " + error.defaultMessage());
        }
        onChange.run();
    }

    /** Stops retrying. */
    @Override
    public void close() {
        closed = true;
    }
}
