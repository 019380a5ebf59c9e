package io.rowlock.broker.security.sasl;

import io.rowlock.broker.BrokerConfig;
import io.rowlock.broker.BrokerStores;
import io.rowlock.broker.RunningBroker;
import io.rowlock.broker.api.MapLogLevels;
import io.rowlock.broker.assembly.BrokerPorts;
import io.rowlock.broker.cluster.MetadataCache;
import io.rowlock.broker.cluster.image.Endpoint;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.membership.Membership;
import io.rowlock.broker.cluster.memory.InMemoryMetadataStore;
import io.rowlock.broker.cluster.security.NodeSecurity;
import io.rowlock.broker.cluster.store.Committed;
import io.rowlock.broker.cluster.store.NodeRegistration;
import io.rowlock.broker.cluster.store.RegistrationResult;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.coordinator.memory.InMemoryCoordinatorStore;
import io.rowlock.broker.metrics.BrokerMetrics;
import io.rowlock.broker.metrics.LatencyHistogram;
import io.rowlock.broker.metrics.Metric;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.ListenerSecurity;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.broker.wire.ListenerAddress;
import io.rowlock.log.LogEnvironment;
import io.rowlock.log.directory.LogDirectory;
import io.rowlock.log.journal.JournalConfig;
import io.rowlock.ports.RealDisk;
import io.rowlock.ports.SystemClock;
import io.rowlock.ports.SystemRandom;
import io.rowlock.ports.SystemScheduler;
import io.rowlock.protocol.ApiKey;
import io.rowlock.testkit.port.FreePorts;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A broker in this JVM with a SASL_PLAINTEXT listener and a PLAINTEXT one. Each user's password is {@link #password}. */
public final class SaslBroker implements AutoCloseable {

    public static final List<SaslMechanism> PASSWORD_MECHANISMS =
            List.of(SaslMechanism.PLAIN, SaslMechanism.SCRAM_SHA_256, SaslMechanism.SCRAM_SHA_512);

    /** The APIs that the tests of this package send in every version. */
    public static final Set<ApiKey> TESTED_APIS = Set.of(
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.CREATE_DELEGATION_TOKEN,
            ApiKey.RENEW_DELEGATION_TOKEN,
            ApiKey.EXPIRE_DELEGATION_TOKEN,
            ApiKey.DESCRIBE_DELEGATION_TOKEN,
            ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiKey.ALTER_USER_SCRAM_CREDENTIALS);

    private static final String HOST = "127.0.0.1";

    private final List<Object> problems = new CopyOnWriteArrayList<>();
    private final Vertx vertx = Vertx.vertx();
    private final SystemScheduler scheduler = new SystemScheduler("timers", problems::add);
    private final int port = FreePorts.take();
    private final int plaintextPort = FreePorts.take();
    private final LogDirectory directory;
    private final InMemoryMetadataStore store;
    private final MetadataCache metadata;
    private final Membership membership;
    private final RunningBroker broker;

    public SaslBroker(Path data, List<SaslMechanism> mechanisms, Map<String, String> settings, String... users)
            throws Exception {
        SystemClock clock = new SystemClock();
        SystemRandom random = new SystemRandom();
        store = new InMemoryMetadataStore(clock, random);
        directory = LogDirectory.open(new LogEnvironment(new RealDisk(), clock, random), data);
        Map<String, Endpoint> endpoints = Map.of(
                "client", new Endpoint(HOST, port, "SASL_PLAINTEXT"),
                "open", new Endpoint(HOST, plaintextPort, "PLAINTEXT"));
        membership = new Membership(
                store,
                clock,
                scheduler,
                new NodeRegistration(1, directory.id(), null, endpoints, Duration.ofMinutes(10))
                        .with(new NodeSecurity(true, null)),
                new Unexpected());
        Wait.result(membership.join());
        metadata = new MetadataCache(store, clock, scheduler, Duration.ofMillis(20));
        metadata.start();
        broker = RunningBroker.start(
                new BrokerConfig(
                        1,
                        Durability.ASYNC,
                        0,
                        BrokerSettings.of(withoutRestrictions(settings)),
                        2,
                        List.of(users).stream()
                                .map(user -> new InitialUser(user, password(user)))
                                .toList(),
                        JournalConfig.OFF),
                new BrokerPorts(clock, scheduler, random, new MapLogLevels()),
                new RunningBroker.Dependencies(
                        vertx,
                        directory,
                        new BrokerStores(store, new InMemoryCoordinatorStore(store, clock), store),
                        membership,
                        metadata),
                List.of(),
                List.of(
                        new ListenerAddress(
                                "client",
                                HOST,
                                port,
                                new ListenerSecurity(SecurityProtocol.SASL_PLAINTEXT, mechanisms)),
                        new ListenerAddress("open", HOST, plaintextPort)));
    }

    private static Map<String, String> withoutRestrictions(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("allow.everyone.if.no.acl.found", "true");
        return all;
    }

    public static String password(String user) {
        return "pässword of " + user;
    }

    public long metadataVersion() {
        return Wait.result(store.updateEntries(entries -> true)).version();
    }

    /** Changes the store, and waits until the broker has the change. */
    public <T> T update(Function<EntryEditor, T> rule) {
        Committed<T> done = Wait.result(store.updateEntries(rule));
        Wait.result(metadata.awaitVersion(done.version()));
        return done.result();
    }

    public int port() {
        return port;
    }

    public int plaintextPort() {
        return plaintextPort;
    }

    public RunningBroker running() {
        return broker;
    }

    /** The settings of a stock client that logs in with PLAIN or SCRAM. */
    public Map<String, Object> clientSettings(String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", HOST + ":" + port);
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", mechanism);
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                        .formatted(module, user, password));
        return settings;
    }

    /** The value of {@code rowlock_logins_total}. */
    long logins(String mechanism, String result) {
        long[] count = {-1};
        broker.read(new MetricSink() {
            @Override
            public void value(Metric metric, double value, String... labels) {
                if (metric.equals(BrokerMetrics.LOGINS) && List.of(labels).equals(List.of(mechanism, result))) {
                    count[0] = (long) value;
                }
            }

            @Override
            public void histogram(Metric metric, LatencyHistogram durations, String... labels) {}
        });
        return count[0];
    }

    @Override
    public void close() throws Exception {
        broker.stop();
        metadata.close();
        membership.close();
        scheduler.close();
        directory.close();
        Wait.result(vertx.close().toCompletionStage());
        if (!problems.isEmpty()) {
            throw new AssertionError("The broker had problems: " + problems);
        }
    }

    private final class Unexpected implements Membership.Listener {
        @Override
        public void onLeaseExpired(@Nullable Throwable lastFailure) {
            problems.add("lease expired");
        }

        @Override
        public void onLeaseRestored(Duration outage) {}

        @Override
        public void onFenced(long brokerEpoch) {
            problems.add("fenced");
        }

        @Override
        public void onRejoined(RegistrationResult.Registered registered, Duration absence) {}

        @Override
        public void onReplaced() {
            problems.add("replaced");
        }
    }
}
