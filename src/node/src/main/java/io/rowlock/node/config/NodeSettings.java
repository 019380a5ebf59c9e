package io.rowlock.node.config;

import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.rollcall.FailoverMode;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.http.HttpSettings;
import io.rowlock.log.journal.JournalConfig;
import io.rowlock.node.bucket.BucketSettings;
import io.rowlock.ports.SystemLimits;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.sql.SourceSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of a node.
 *
 * @param nodeId 0 or more
 * @param dataDir as written, relative to the working directory
 * @param listeners in order of their names
 * @param open whether listeners beyond loopback may admit clients without a login
 * @param leaseTtl 2 seconds to 5 minutes
 * @param stuckAfter how long a critical thread may hang, 1 second to 1 hour
 * @param openFiles how many files of segments may be open at once, 16 or more
 * @param diskReserveBytes the disk space that records must leave free
 * @param journal the limits of the journal
 * @param journalDir absolute; null if the journal is in the data directory
 * @param bucket null if the node has none
 * @param broker Kafka's settings
 * @param administrator the first administrator, if one is configured
 * @param outboxSources the applications' databases, in order of their names
 * @param http the settings of the console, the HTTP API and the schema registry
 * @param oidc null unless the console logs in by OpenID Connect
 * @param databaseUrl null for the embedded PostgreSQL
 * @param databaseStartTimeout how long a start waits for PostgreSQL, 1 second to 1 hour
 */
public record NodeSettings(
        int nodeId,
        Path dataDir,
        @Nullable String rack,
        List<ListenerSettings> listeners,
        boolean open,
        Duration leaseTtl,
        FailoverMode databaseFailover,
        FeatureUpgrade featureUpgrade,
        Duration stuckAfter,
        Durability durability,
        int openFiles,
        long diskReserveBytes,
        JournalConfig journal,
        @Nullable Path journalDir,
        @Nullable BucketSettings bucket,
        BrokerSettings broker,
        @Nullable InitialUser administrator,
        List<SourceSettings> outboxSources,
        LinkKeys linkKeys,
        HttpSettings http,
        HttpServerSettings httpServer,
        @Nullable OidcSettings oidc,
        List<PemKeyStore> pemKeyStores,
        @Nullable String databaseUrl,
        Duration databaseStartTimeout) {

    static final int FEWEST_OPEN_FILES = 16;
    private static final int OPEN_FILES_ENOUGH = 10_000;

    public NodeSettings {
        listeners = List.copyOf(listeners);
    }

    /** Returns the peer listeners or the client listeners. */
    public List<ListenerSettings> listeners(boolean forPeers) {
        return listeners.stream().filter(one -> one.isForPeers() == forPeers).toList();
    }

    /** Whether a client listener has TLS, so that the node's other traffic must be encrypted too. */
    public boolean encryptsClients() {
        return encryptsClients(listeners);
    }

    private static boolean encryptsClients(List<ListenerSettings> listeners) {
        return listeners.stream()
                .anyMatch(one -> !one.isForPeers() && one.protocol().usesTls());
    }

    /**
     * Only a node's start checks this, because commands read the same settings and open no port.
     *
     * @throws InvalidConfigException if other machines can connect without a login, and the operator has not chosen that
     */
    public void checkLogins() {
        for (ListenerSettings listener : listeners(false)) {
            if (!open && listener.isOpen()) {
                String prefix = NodeKeys.LISTENERS + listener.name();
                throw new InvalidConfigException("Listener " + listener.name() + " would admit everyone who can reach "
                        + listener.host() + ":" + listener.port() + " without a login. To require a login, set "
                        + prefix + ".protocol=SASL_SSL"
                        + (listener.tls() == null ? "" : " or " + prefix + ".client-auth=required")
                        + " (see docs/security/secure-a-cluster.md). To serve only this machine, set " + prefix
                        + ".host=127.0.0.1. To admit everyone, set " + NodeKeys.SECURITY_OPEN.name()
                        + "=true, or the variable ROWLOCK_SECURITY_OPEN=true.");
            }
        }
    }

    /**
     * @param diskBytes the size of the data directory's file system; 0 if it reports none
     * @throws InvalidConfigException if the disk reserve leaves no room for any record
     */
    public void checkDiskSize(long diskBytes) {
        if (diskBytes > 0 && diskReserveBytes >= diskBytes) {
            throw new InvalidConfigException(NodeKeys.DISK_RESERVE.name() + " is " + diskReserveBytes
                    + " bytes, but the disk of the data directory has only " + diskBytes
                    + ", so no record could be stored: write a smaller reserve.");
        }
    }

    /**
     * @param config with {@link NodeKeys#defaults}
     * @param dataDirectory finds the directory that the value of {@code rowlock.data-dir} means
     * @throws InvalidConfigException for the first value that is wrong
     */
    public static NodeSettings read(Config config, Function<String, Path> dataDirectory, Remarks remarks) {
        NodeKeys.rejectEmptyValues(config);
        List<ListenerSettings> listeners = Listeners.read(config);
        HttpServerSettings httpServer = HttpServerSettings.read(config, listeners);
        Optional<String> url = NodeKeys.DATABASE_URL.text(config).filter(text -> !text.isBlank());
        InitialUser administrator = Administrator.read(config);
        Path dataDir = dataDirectory.apply(NodeKeys.DATA_DIR.read(config));
        BucketSettings bucket = BucketValues.read(config, dataDir, remarks);
        BrokerSettings broker = BrokerValues.read(config, url.isEmpty(), bucket != null, administrator, remarks);
        String databaseUrl = url.map(NodeKeys.DATABASE_URL::parse).orElse(null);
        NodeSettings settings = new NodeSettings(
                NodeKeys.NODE_ID.read(config),
                dataDir,
                NodeKeys.RACK.find(config).filter(rack -> !rack.isEmpty()).orElse(null),
                listeners,
                NodeKeys.SECURITY_OPEN.read(config),
                NodeKeys.LEASE_TTL.read(config),
                NodeKeys.DATABASE_FAILOVER.read(config),
                NodeKeys.FEATURE_UPGRADE.read(config),
                NodeKeys.STUCK_AFTER.read(config),
                NodeKeys.DURABILITY.read(config),
                NodeKeys.OPEN_FILES.find(config).orElseGet(() -> openFilesWithin(SystemLimits.openFilesMax())),
                NodeKeys.DISK_RESERVE.read(config),
                new JournalConfig(NodeKeys.JOURNAL_SIZE.read(config), NodeKeys.JOURNAL_THRESHOLD.read(config)),
                NodeKeys.JOURNAL_DIR.find(config).orElse(null),
                bucket,
                broker,
                administrator,
                OutboxSources.read(config, encryptsClients(listeners)),
                new LinkKeys(
                        NodeKeys.LINK_KEY.find(config).orElse(null),
                        NodeKeys.LINK_PREVIOUS_KEY.find(config).orElse(null)),
                HttpSettingsParser.parse(config, listeners, httpServer),
                httpServer,
                OidcValues.read(config, remarks),
                PemKeyStore.readAll(config),
                databaseUrl,
                NodeKeys.DATABASE_START_TIMEOUT.read(config));
        if (listeners.stream().anyMatch(listener -> listener.saslMechanisms().contains(SaslMechanism.OAUTHBEARER))) {
            BrokerValues.requireOAuth(broker);
        }
        if (NodeKeys.DATABASE_PASSWORD_FILE.find(config).isPresent() && url.isEmpty()) {
            throw new InvalidConfigException(NodeKeys.DATABASE_PASSWORD_FILE.name()
                    + " is not for the embedded PostgreSQL: remove it, or set " + NodeKeys.DATABASE_URL.name() + ".");
        }
        if (url.isEmpty() && NodeKeys.DATABASE_USERNAME.text(config).isPresent()) {
            remarks.unused(NodeKeys.DATABASE_USERNAME.name() + " would be ignored: " + NodeKeys.DATABASE_URL.name()
                    + " is not set, so the node runs the embedded PostgreSQL");
        }
        return settings;
    }

    /**
     * Half of the process's limit. The other half is for connections, and for partition files that are open only
     * briefly. The cap is enough because unused files are closed soon.
     */
    public static int openFilesWithin(long processLimit) {
        return (int) Math.max(FEWEST_OPEN_FILES, Math.min(OPEN_FILES_ENOUGH, processLimit / 2));
    }
}
