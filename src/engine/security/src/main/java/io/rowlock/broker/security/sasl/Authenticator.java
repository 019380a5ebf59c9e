package io.rowlock.broker.security.sasl;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.config.security.SaslSettings;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.peer.PeerAuthenticator;
import io.rowlock.ports.Clock;
import io.rowlock.protocol.sasl.ScramAlgorithm;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Starts the SASL logins of all listeners of a node, and records their outcomes. Thread-safe. */
public final class Authenticator {

    /** Names the mechanism of a client that chose none of the known ones. */
    private static final String NO_MECHANISM = "none";

    private final PeerAuthenticator peers;
    private final DelegationTokenLogins delegationTokens;
    private final SaslSettings settings;
    private final Supplier<MetadataImage> image;
    private final Clock clock;
    private final LoginPool firstLogins;

    /** Has its own bound, so that a flood of new connections does not end established sessions. */
    private final LoginPool reauthentications;

    private final Executor jwksFetches;
    private final AuditLog audit;
    /** By the values of the metric's labels. */
    private final Map<List<String>, LongAdder> outcomes = new ConcurrentHashMap<>();

    private volatile @Nullable JwtValidator tokens;

    /**
     * @param logins derives keys and verifies signatures
     * @param jwksFetches waits for the identity provider
     */
    public Authenticator(
            PeerAuthenticator peers,
            DelegationTokenLogins delegationTokens,
            SaslSettings settings,
            Supplier<MetadataImage> image,
            Clock clock,
            Executor logins,
            Executor jwksFetches) {
        this.peers = peers;
        this.delegationTokens = delegationTokens;
        this.settings = settings;
        this.image = image;
        this.clock = clock;
        this.firstLogins = new LoginPool(logins);
        this.reauthentications = new LoginPool(logins);
        this.jwksFetches = jwksFetches;
        this.audit = new AuditLog(clock);
        for (SaslMechanism mechanism : SaslMechanism.values()) {
            counter(mechanism.mechanismName(), "success");
            counter(mechanism.mechanismName(), "failure");
        }
        counter(NO_MECHANISM, "failure");
    }

    /**
     * Prepares a listener's mechanisms before it opens. Only OAUTHBEARER loads jose4j, which is an optional dependency.
     *
     * @throws io.rowlock.broker.config.InvalidSettingException if a mechanism lacks a setting
     */
    public synchronized void enable(List<SaslMechanism> mechanisms) {
        if (tokens == null && mechanisms.contains(SaslMechanism.OAUTHBEARER)) {
            settings.oauth().requireComplete();
            try {
                tokens = new JwtValidator(settings.oauth(), clock, jwksFetches);
            } catch (NoClassDefFoundError e) {
                throw new IllegalStateException("OAUTHBEARER needs org.bitbucket.b_c:jose4j on the class path", e);
            }
        }
    }

    /** Whether a listener has enabled OAUTHBEARER. */
    public boolean acceptsTokens() {
        return tokens != null;
    }

    public SaslSettings settings() {
        return settings;
    }

    /** The authenticator of the peer listener, whose logins need no SASL mechanism. */
    public PeerAuthenticator peers() {
        return peers;
    }

    public Clock clock() {
        return clock;
    }

    public Login start(SaslMechanism mechanism, boolean reauthentication) {
        LoginPool pool = reauthentication ? reauthentications : firstLogins;
        return switch (mechanism) {
            case PLAIN -> new PlainLogin(image, pool);
            case SCRAM_SHA_256 -> new ScramLogin(ScramAlgorithm.SHA_256, image, delegationTokens, pool);
            case SCRAM_SHA_512 -> new ScramLogin(ScramAlgorithm.SHA_512, image, delegationTokens, pool);
            case OAUTHBEARER ->
                new OAuthBearerLogin(token -> Objects.requireNonNull(tokens).validate(token, pool));
        };
    }

    public void succeeded(SaslMechanism mechanism) {
        counter(mechanism.mechanismName(), "success").increment();
    }

    public void failed(
            String listener,
            @Nullable InetSocketAddress client,
            @Nullable SaslMechanism mechanism,
            @Nullable String user,
            String reason) {
        String name = mechanism == null ? NO_MECHANISM : mechanism.mechanismName();
        counter(name, "failure").increment();
        audit.loginFailed(listener, client, name, user, reason);
    }

    public void accessEnded(String listener, @Nullable InetSocketAddress client, Principal principal, String reason) {
        audit.accessEnded(listener, client, principal, reason);
    }

    private LongAdder counter(String mechanism, String result) {
        return outcomes.computeIfAbsent(List.of(mechanism, result), any -> new LongAdder());
    }

    public void read(MetricSink sink) {
        outcomes.forEach(
                (labels, count) -> sink.value(BrokerMetrics.LOGINS, count.sum(), labels.get(0), labels.get(1)));
    }
}
