package io.rowlock.broker.wire;

import io.netty.buffer.ByteBufUtil;
import io.rowlock.broker.config.security.SaslSettings;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.broker.security.sasl.Login;
import io.rowlock.broker.security.sasl.LoginStep;
import io.rowlock.broker.security.sasl.LoginStep.Failure;
import io.rowlock.broker.security.sasl.LoginStep.Success;
import io.rowlock.net.server.Exchange;
import io.rowlock.net.server.ServerConnection;
import io.rowlock.ports.Scheduler;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.MalformedMessageException;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import io.rowlock.protocol.message.SaslHandshakeRequest;
import io.rowlock.protocol.message.SaslHandshakeResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The SASL state of one connection, including re-authentication (KIP-368). Confined to the connection's event loop.
 *
 * <pre>
 * NEW --handshake--> LOGGING_IN --success--> AUTHENTICATED --lifetime ends--> EXPIRED
 *                        ^-------------handshake------+--------------------------+
 * </pre>
 *
 * The connection is paused while a token is evaluated, so pipelined requests wait for the outcome. After a failure it never resumes.
 */
final class SaslSession {

    /** The frame limit before authentication. Only an OAUTHBEARER token may be larger. */
    static final int MAX_FRAME_BYTES = 64 << 10;

    /** A client repeats ApiVersions only to agree on its version. */
    private static final int MAX_API_VERSIONS_REQUESTS = 5;

    private static final Duration MIN_REAUTHENTICATION_INTERVAL = Duration.ofSeconds(1);

    /** Covers the usual fetch that a client sends just before its token expires. */
    private static final Duration EXPIRY_GRACE = Duration.ofSeconds(5);

    private enum State {
        NEW,
        LOGGING_IN,
        AUTHENTICATED,
        EXPIRED,
        CLOSED
    }

    private final ClientConnection client;
    private final ServerConnection connection;
    private final Authenticator authenticator;
    private final SaslSettings settings;
    private final CredentialMonitor monitor;
    private State state = State.NEW;
    /** The deadline of the first login, and then the end of the session. */
    private Scheduler.@Nullable Timer timer;

    private @Nullable SaslMechanism mechanism;
    private @Nullable Login login;
    private boolean rawTokens;
    private int logins;
    private int apiVersionsRequests;
    private long lastLoginNanos;

    /** Responses are sent in order, so the latest fetch still waits if more requests than these are in flight. */
    private long requestsAfterFetch = Integer.MAX_VALUE;

    SaslSession(ClientConnection client, ServerConnection connection, Authenticator authenticator) {
        this.client = client;
        this.connection = connection;
        this.authenticator = authenticator;
        this.settings = authenticator.settings();
        this.monitor = new CredentialMonitor(
                connection,
                reason -> authenticator.accessEnded(
                        client.listener(), connection.remoteAddress(), client.principal(), reason));
        connection.limitFrames(Math.min(MAX_FRAME_BYTES, settings.maxReceiveBytes()));
        this.timer = connection.scheduler().schedule(settings.timeout(), this::timedOut);
    }

    /** Takes the frame if it is a token without a request header, as they follow SaslHandshake version 0. */
    boolean takeRawToken(Exchange exchange) {
        if (state != State.LOGGING_IN || !rawTokens) {
            return false;
        }
        evaluate(ByteBufUtil.getBytes(exchange.frame()), exchange, null);
        return true;
    }

    /**
     * Checks that the state allows a request of {@code api}, before the request is decoded.
     *
     * @throws MalformedMessageException if it does not
     */
    void admit(ApiKey api) {
        requestsAfterFetch = api == ApiKey.FETCH || api == ApiKey.SHARE_FETCH ? 0 : requestsAfterFetch + 1;
        if (state == State.AUTHENTICATED) {
            return;
        }
        boolean sasl = api == ApiKey.SASL_HANDSHAKE || api == ApiKey.SASL_AUTHENTICATE;
        boolean versions =
                api == ApiKey.API_VERSIONS && state == State.NEW && ++apiVersionsRequests <= MAX_API_VERSIONS_REQUESTS;
        if ((sasl && state != State.CLOSED) || versions) {
            return;
        }
        String reason = "the client sent " + api.apiName()
                + switch (state) {
                    case NEW ->
                        " without SASL authentication; it needs security.protocol="
                                + client.security().protocol() + " and one of the mechanisms " + offered();
                    case EXPIRED -> " after its SASL session expired; it must authenticate again in time";
                    default -> " before its SASL authentication was complete";
                };
        recordFailure(null, reason);
        throw new MalformedMessageException(reason);
    }

    /** Takes the request if it is SaslHandshake or SaslAuthenticate. */
    boolean take(Exchange exchange, ClientRequest request, ApiMessage body) {
        if (body instanceof SaslHandshakeRequest handshake) {
            handshake(request, handshake.mechanism());
        } else if (!(body instanceof SaslAuthenticateRequest authenticate)) {
            return false;
        } else if (state == State.LOGGING_IN) {
            evaluate(authenticate.authBytes(), exchange, request);
        } else {
            String reason = "SaslAuthenticate must follow SaslHandshake";
            fail(null, reason, now(), () -> request.accept(error(ErrorCode.ILLEGAL_SASL_STATE, reason)));
        }
        return true;
    }

    private void handshake(ClientRequest request, String name) {
        SaslMechanism chosen = SaslMechanism.named(name).orElse(null);
        boolean raw = request.apiVersion() == 0;
        if (state == State.LOGGING_IN || (logins > 0 && raw)) {
            reject(request, ErrorCode.ILLEGAL_SASL_STATE, "SaslHandshake is not allowed at this point");
        } else if (chosen == null || !client.security().saslMechanisms().contains(chosen)) {
            reject(
                    request,
                    ErrorCode.UNSUPPORTED_SASL_MECHANISM,
                    "the listener offers " + offered() + ", but the client chose " + name);
        } else if (logins > 0 && chosen != mechanism) {
            reject(request, ErrorCode.ILLEGAL_SASL_STATE, "re-authentication cannot change the mechanism to " + name);
        } else {
            state = State.LOGGING_IN;
            mechanism = chosen;
            rawTokens = raw;
            login = authenticator.start(chosen, logins > 0);
            if (chosen == SaslMechanism.OAUTHBEARER) {
                connection.limitFrames(settings.maxReceiveBytes());
            }
            Duration wait = MIN_REAUTHENTICATION_INTERVAL.minusNanos(now() - lastLoginNanos);
            if (logins > 1 && !wait.isNegative()) {
                connection.mute(wait);
            }
            request.accept(new SaslHandshakeResponse().setMechanisms(offered()));
        }
    }

    private void reject(ClientRequest request, ErrorCode error, String reason) {
        SaslHandshakeResponse response =
                new SaslHandshakeResponse().setErrorCode(error.code()).setMechanisms(offered());
        fail(null, reason, now(), () -> request.accept(response));
    }

    /** @param request null for a raw token */
    private void evaluate(byte[] token, Exchange exchange, @Nullable ClientRequest request) {
        long received = now();
        connection.pause();
        if (token.length > settings.maxReceiveBytes()) {
            proceed(Failure.of(null, "the token exceeds sasl.server.max.receive.size"), received, exchange, request);
            return;
        }
        Objects.requireNonNull(login)
                .evaluate(token)
                .thenAcceptAsync(step -> proceed(step, received, exchange, request), connection.loop())
                .exceptionallyAsync(
                        failure -> {
                            // Clients retry after a disconnect, but take an authentication error as final.
                            Throwable cause = Stages.cause(failure);
                            fail(null, "the login could not be checked: " + cause, received, connection::close);
                            exchange.completeWithoutResponse();
                            return null;
                        },
                        connection.loop());
    }

    private void proceed(LoginStep step, long received, Exchange exchange, @Nullable ClientRequest request) {
        if (step instanceof Failure failure) {
            fail(failure.user(), failure.reason(), received, () -> {
                if (request == null) {
                    exchange.completeWithoutResponse();
                } else {
                    request.accept(error(ErrorCode.SASL_AUTHENTICATION_FAILED, failure.message()));
                }
            });
        } else if (state == State.CLOSED) {
            exchange.completeWithoutResponse();
        } else if (step instanceof LoginStep.Challenge challenge) {
            respond(challenge.token(), 0, exchange, request);
        } else if (step instanceof Success success) {
            if (logins > 0 && !success.principal().equals(client.principal())) {
                String reason = "re-authentication cannot change the principal " + client.principal();
                proceed(Failure.of(success.principal().name(), reason), received, exchange, request);
            } else {
                respond(success.token(), authenticated(success), exchange, request);
            }
        }
    }

    /** Starts the session, and returns its lifetime in milliseconds, or 0 if it has no limit. */
    private long authenticated(Success success) {
        state = State.AUTHENTICATED;
        login = null;
        logins++;
        lastLoginNanos = now();
        if (success.delegated()) {
            client.usedDelegationToken();
        } else if (mechanism != SaslMechanism.OAUTHBEARER) {
            client.markStoredPassword();
        }
        client.authenticated(success.principal());
        authenticator.succeeded(Objects.requireNonNull(mechanism));
        connection.limitFrames(Integer.MAX_VALUE);
        cancelTimer();
        monitor(success);
        long limit = settings.maxSessionMillis();
        long lifetime = limit > 0 ? Math.min(limit, success.validForMillis()) : success.validForMillis();
        if (lifetime == Success.NO_EXPIRY) {
            return 0;
        }
        timer = connection.scheduler().schedule(Duration.ofMillis(lifetime), () -> {
            if (state == State.AUTHENTICATED) {
                state = State.EXPIRED;
            }
        });
        return lifetime;
    }

    private void monitor(Success success) {
        if (mechanism == SaslMechanism.OAUTHBEARER) {
            // An expired session admits no request, so only a waiting fetch could still receive records. Any other
            // connection stays open, because a client cannot log in again while it waits, as for a JoinGroup.
            monitor.checkAfter(
                    Duration.ofMillis(success.validForMillis()).plus(EXPIRY_GRACE),
                    () -> connection.inFlight() <= requestsAfterFetch,
                    "the token has expired");
        } else {
            monitor.monitor(
                    success.credential(),
                    success.delegated()
                            ? "the delegation token has expired or was deleted"
                            : "the password was changed or deleted");
        }
    }

    private void respond(byte[] token, long lifetime, Exchange exchange, @Nullable ClientRequest request) {
        if (request == null) {
            exchange.respond(new RawToken(token));
        } else {
            request.accept(new SaslAuthenticateResponse()
                    .setErrorMessage(null)
                    .setAuthBytes(token)
                    .setSessionLifetimeMs(lifetime));
        }
        connection.resume();
    }

    /** Responds and closes after the delay. The delay starts at the request's arrival, so it hides how long the check took. */
    private void fail(@Nullable String user, String reason, long received, Runnable respond) {
        recordFailure(user, reason);
        connection.scheduler().schedule(settings.failureDelay().minusNanos(now() - received), () -> {
            respond.run();
            connection.drain();
        });
    }

    private void recordFailure(@Nullable String user, String reason) {
        state = State.CLOSED;
        connection.pause();
        authenticator.failed(client.listener(), connection.remoteAddress(), mechanism, user, reason);
    }

    private void timedOut() {
        if (state != State.CLOSED) {
            recordFailure(
                    null,
                    "authentication did not complete within "
                            + settings.timeout().toMillis() + " ms");
        }
        connection.close();
    }

    void closed() {
        state = State.CLOSED;
        cancelTimer();
        monitor.closed();
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private List<String> offered() {
        return client.security().saslMechanisms().stream()
                .map(SaslMechanism::mechanismName)
                .toList();
    }

    private long now() {
        return authenticator.clock().monotonicNanos();
    }

    private static SaslAuthenticateResponse error(ErrorCode error, String message) {
        return new SaslAuthenticateResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
