package io.rowlock.node.config;

import static io.rowlock.node.config.ValueParser.FLAG;
import static io.rowlock.node.config.ValueParser.TEXT;
import static io.rowlock.node.config.ValueParser.bytes;
import static io.rowlock.node.config.ValueParser.duration;
import static io.rowlock.node.config.ValueParser.oneOf;
import static io.rowlock.node.config.ValueParser.wholeNumber;

import io.netty.handler.ssl.ClientAuth;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.feature.FeatureUpgrade;
import io.rowlock.broker.cluster.rollcall.FailoverMode;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.broker.partition.storage.Durability;
import io.rowlock.broker.security.SaslMechanism;
import io.rowlock.broker.security.SecurityProtocol;
import io.rowlock.http.HttpSettings;
import io.rowlock.node.bucket.BucketUrl;
import io.rowlock.ports.settings.InvalidConfigException;
import io.rowlock.sql.PasswordFile;
import io.rowlock.store.database.PasswordFilePlugin;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;

/**
 * Declares the node's own settings, as listed in {@code docs/reference/configuration.md}. {@code BrokerConfigs} declares
 * Kafka's settings, below {@link #BROKER}.
 *
 * <p>Hosts are text here, and their readers check them. That check needs {@code InetAddress}, which a static initializer
 * of a native executable must not refer to.
 */
public final class NodeKeys {

    public static final String ROOT = "rowlock.";
    public static final String BROKER = "rowlock.broker.";
    public static final String LISTENERS = "rowlock.listeners.";
    public static final String SOURCES = "rowlock.outbox.sources.";

    /** The variable of the database {@code stock-service} arrives as the property of {@code stock.service}. */
    private static final Pattern HYPHENATED_SOURCE =
            Pattern.compile(Pattern.quote(SOURCES) + "([a-z0-9]+(?:\\.[a-z0-9]+)+)\\.url");

    /** The listeners that every node has, with their default ports. */
    static final Map<String, String> DEFAULT_PORTS = Map.of("client", "9092", ListenerSettings.PEER, "9093");

    static final NodeKey<Integer> NODE_ID = new NodeKey<>(
            "rowlock.node-id",
            "1",
            wholeNumber(0, Integer.MAX_VALUE),
            "The node's id: 0 or more, and unique in the cluster.");
    public static final NodeKey<String> DATA_DIR = new NodeKey<>(
            "rowlock.data-dir",
            "data",
            TEXT,
            "The directory for the node's data. A relative path starts at the working directory.");
    static final NodeKey<String> RACK = new NodeKey<>(
            "rowlock.rack",
            "",
            ValueParser::rack,
            "The node's failure domain, such as an availability zone. Replicas are spread"
                    + " over racks, or else over hosts. Consumers can fetch from their own rack.");
    static final NodeKey<String> LISTENER_HOST = new NodeKey<>(
            "rowlock.listeners.<name>.host",
            "127.0.0.1",
            TEXT,
            "The address to bind; 0.0.0.0 means all interfaces. The listener peer is for"
                    + " other nodes. The listener client and all others are for clients, which"
                    + " receive each node's address for the same listener name.");
    static final NodeKey<Integer> LISTENER_PORT = new NodeKey<>(
            "rowlock.listeners.<name>.port",
            "",
            wholeNumber(1, 65_535),
            "The port to bind. The default is 9092 for client and 9093 for peer.");
    static final NodeKey<String> ADVERTISED_HOST = new NodeKey<>(
            "rowlock.listeners.<name>.advertised-host",
            "",
            TEXT,
            "The host that clients and other nodes connect to. The default is the bound"
                    + " host, or the machine's name if all interfaces are bound.");
    static final NodeKey<Integer> ADVERTISED_PORT = new NodeKey<>(
            "rowlock.listeners.<name>.advertised-port",
            "",
            wholeNumber(1, 65_535),
            "The port that clients and other nodes connect to. The default is the bound port.");
    static final NodeKey<SecurityProtocol> LISTENER_PROTOCOL = new NodeKey<>(
            "rowlock.listeners.<name>.protocol",
            "PLAINTEXT",
            ListenerProtocols::parseProtocol,
            "The security protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. The listener peer takes only the first two."
                    + " If its protocol is unset and a client listener has TLS, it uses TLS with a key of its own.");
    static final NodeKey<String> TLS_CONFIGURATION_NAME = new NodeKey<>(
            "rowlock.listeners.<name>.tls-configuration-name",
            "",
            (key, value) -> value.strip(),
            "The configuration under quarkus.tls that has the listener's key and trust store. If unset,"
                    + " a TLS listener uses Quarkus' default configuration.");
    static final NodeKey<ClientAuth> CLIENT_AUTH = new NodeKey<>(
            "rowlock.listeners.<name>.client-auth",
            "none",
            ListenerProtocols::parseClientAuth,
            "Whether clients of a TLS listener present a certificate: none, requested or required.");
    static final NodeKey<TlsSettings.Engine> TLS_ENGINE = new NodeKey<>(
            "rowlock.listeners.<name>.tls-engine",
            "auto",
            oneOf(TlsSettings.Engine.class),
            "The TLS implementation: boringssl, jdk, or auto for BoringSSL with the JDK as the fallback.");
    static final NodeKey<List<SaslMechanism>> SASL_MECHANISMS = new NodeKey<>(
            "rowlock.listeners.<name>.sasl-mechanisms",
            "",
            ListenerProtocols::parseMechanisms,
            "The mechanisms of a SASL listener, separated by commas: SCRAM-SHA-256, SCRAM-SHA-512, PLAIN and OAUTHBEARER."
                    + " The default is the first three.");
    static final NodeKey<Boolean> SECURITY_OPEN = new NodeKey<>(
            "rowlock.security.open",
            "false",
            FLAG,
            "Whether a client listener beyond loopback may admit clients without a login. If false, such a listener stops the start.");
    static final NodeKey<String> ADMIN_USERNAME = new NodeKey<>(
            "rowlock.security.admin.username",
            "",
            TEXT,
            "The first administrator: a super user with both SCRAM mechanisms. It is created if it is missing, unless it was deleted.");
    public static final NodeKey<String> ADMIN_PASSWORD = new NodeKey<>(
            "rowlock.security.admin.password",
            "",
            TEXT,
            "The administrator's first password. It does not replace the password of an existing user.");
    static final NodeKey<String> SOURCE_URL = new NodeKey<>(
            "rowlock.outbox.sources.<name>.url",
            "",
            TEXT,
            "The JDBC URL of an application's database whose outbox the nodes relay. The name cluster is reserved.");
    static final NodeKey<String> SOURCE_USERNAME = new NodeKey<>(
            "rowlock.outbox.sources.<name>.username",
            "",
            TEXT,
            "The role that installed Rowlock's functions in that database.");
    static final NodeKey<String> SOURCE_PASSWORD =
            new NodeKey<>("rowlock.outbox.sources.<name>.password", "", TEXT, "That role's password.");
    static final NodeKey<PasswordFile> SOURCE_PASSWORD_FILE =
            passwordFile("rowlock.outbox.sources.<name>.password-file");
    static final NodeKey<String> SOURCE_TABLE_OWNER = new NodeKey<>(
            "rowlock.outbox.sources.<name>.table-owner",
            "",
            TEXT,
            "A second role, with whose login the nodes write the tables that it has passed to rowlock.materialize_as_owner.");
    static final NodeKey<String> SOURCE_TABLE_OWNER_PASSWORD =
            new NodeKey<>("rowlock.outbox.sources.<name>.table-owner-password", "", TEXT, "That role's password.");
    static final NodeKey<PasswordFile> SOURCE_TABLE_OWNER_PASSWORD_FILE =
            passwordFile("rowlock.outbox.sources.<name>.table-owner-password-file");
    static final NodeKey<Principal> SOURCE_PRINCIPAL = new NodeKey<>(
            "rowlock.outbox.sources.<name>.principal",
            "",
            OutboxSources::parsePrincipal,
            "The principal, such as User:shop, whose ACLs apply to all rows of the source. The default is User: and the role that called rowlock.produce.");
    static final NodeKey<Duration> LEASE_TTL = new NodeKey<>(
            "rowlock.lease.ttl",
            "6s",
            duration(Duration.ofSeconds(2), Duration.ofMinutes(5)),
            "How long the node's lease lasts without a renewal, from 2s to"
                    + " 5m. After that, other nodes fence the node.");
    static final NodeKey<FeatureUpgrade> FEATURE_UPGRADE = new NodeKey<>(
            "rowlock.feature-upgrade",
            "auto",
            oneOf(FeatureUpgrade.class),
            "auto raises the feature levels once all nodes support them. manual holds them back for the whole"
                    + " cluster, so that an upgrade can be rolled back.");
    static final NodeKey<Duration> STUCK_AFTER = new NodeKey<>(
            "rowlock.health.stuck-after",
            "60s",
            duration(Duration.ofSeconds(1), Duration.ofHours(1)),
            "How long an event loop, an owner thread or the scheduler may hang"
                    + " before the liveness check fails, from 1s to 1h.");
    static final NodeKey<Durability> DURABILITY = new NodeKey<>(
            "rowlock.log.durability",
            "fsync",
            oneOf(Durability.class),
            "Where an acknowledged record is: synced to disk (fsync), in the page cache of every"
                    + " in-sync replica (replicated), or with acks=1 only in the leader's page cache (async).");
    static final NodeKey<Long> DISK_RESERVE = new NodeKey<>(
            "rowlock.log.disk-reserve",
            "1G",
            bytes(),
            "The free space to reserve on the data directory's disk, in bytes or with K,"
                    + " M, G or T. Below it, the node rejects produce requests.");
    static final NodeKey<Long> JOURNAL_SIZE = new NodeKey<>(
            "rowlock.log.journal-size",
            "4G",
            bytes(size -> size == 0 || size >= 1 << 20, "at least 1M, or 0 for no journal"),
            "The size up to which the journal grows, at least 1M. The journal makes small appends to all"
                    + " partitions durable with one sync. With 0, each partition syncs its own file.");
    static final NodeKey<Long> JOURNAL_THRESHOLD = new NodeKey<>(
            "rowlock.log.journal-threshold",
            "256K",
            bytes(size -> size <= 1 << 20, "at most 1M"),
            "The largest write to a partition that goes to the journal, up to 1M. A larger one is"
                    + " synced in its segment file, and so is not written twice.");
    static final NodeKey<Path> JOURNAL_DIR = new NodeKey<>(
            "rowlock.log.journal-dir",
            "",
            ValueParser::absoluteDirectory,
            "The absolute path of a directory on a separate volume for the journal. After a crash, the node does not start"
                    + " without it. By default the journal is in the data directory.");
    static final NodeKey<Integer> OPEN_FILES = new NodeKey<>(
            "rowlock.log.open-files",
            "",
            wholeNumber(NodeSettings.FEWEST_OPEN_FILES, 10_000_000),
            "The maximum number of open segment files. The default is half of"
                    + " the process's open-file limit, up to 10,000.");
    static final NodeKey<BucketUrl> BUCKET_URL = new NodeKey<>(
            "rowlock.object-storage.url",
            "",
            BucketUrl::parse,
            "The bucket for backups and tiered topics: s3://bucket/prefix, or file:///directory outside"
                    + " the data directory. All nodes need the same one. If unset, there is no backup.");
    static final NodeKey<String> BUCKET_ENDPOINT = new NodeKey<>(
            "rowlock.object-storage.endpoint",
            "",
            BucketValues::parseEndpoint,
            "The URL of an S3 server other than AWS, such as https://s3.example.com:9000.");
    static final NodeKey<String> BUCKET_REGION = new NodeKey<>(
            "rowlock.object-storage.region",
            "",
            BucketValues::parseRegion,
            "The bucket's region. The default is us-east-1 with an endpoint, and otherwise the region of the AWS environment.");
    static final NodeKey<String> BUCKET_ACCESS_KEY = new NodeKey<>(
            "rowlock.object-storage.access-key",
            "",
            BucketValues::parseAccessKey,
            "The id of the access key. If unset, the node uses AWS's standard credential chain.");
    public static final NodeKey<String> BUCKET_SECRET_KEY = new NodeKey<>(
            "rowlock.object-storage.secret-key", "", BucketValues::parseSecretKey, "The secret of that access key.");
    static final NodeKey<Duration> BACKUP_INTERVAL = new NodeKey<>(
            "rowlock.object-storage.backup-interval",
            "5m",
            duration(Duration.ofSeconds(1), Duration.ofDays(1)),
            "The time between two backups, from 1s to 1d. A restore loses the records since the last one.");
    static final NodeKey<Duration> BACKUP_RETENTION = new NodeKey<>(
            "rowlock.object-storage.backup-retention",
            "7d",
            duration(Duration.ofSeconds(1), Duration.ofDays(3_650)),
            "How long an earlier backup stays in the bucket, from 1s to 3650d.");
    public static final NodeKey<String> LINK_KEY = new NodeKey<>(
            LinkKeys.SETTING,
            "",
            ValueParser::secretKey,
            "The key that encrypts the credentials of links and attached databases: 32 to 1,024 random characters, the same on all nodes."
                    + " If unset, the nodes generate keys, which only their data directories have.");
    public static final NodeKey<String> LINK_PREVIOUS_KEY = new NodeKey<>(
            "rowlock.link.previous-secret-key",
            "",
            ValueParser::secretKey,
            "The former key, while you replace it. It only decrypts.");
    public static final NodeKey<String> DATABASE_URL = new NodeKey<>(
            "quarkus.datasource.jdbc.url",
            "",
            ValueParser::databaseUrl,
            "The cluster's PostgreSQL database, such as jdbc:postgresql://host:5432/rowlock. If unset, the"
                    + " node runs an embedded PostgreSQL in its data directory, as a single-node cluster.");
    static final NodeKey<String> DATABASE_USERNAME =
            new NodeKey<>("quarkus.datasource.username", "", TEXT, "The PostgreSQL user.");
    static final NodeKey<String> DATABASE_PASSWORD =
            new NodeKey<>("quarkus.datasource.password", "", TEXT, "The PostgreSQL user's password.");
    static final NodeKey<PasswordFile> DATABASE_PASSWORD_FILE = passwordFile(PasswordFilePlugin.SETTING);
    static final NodeKey<Duration> DATABASE_START_TIMEOUT = new NodeKey<>(
            "rowlock.database.start-timeout",
            "10s",
            duration(Duration.ofSeconds(1), Duration.ofHours(1)),
            "How long a starting node waits for an external PostgreSQL"
                    + " before it exits with code 4, from 1s to 1h.");
    static final NodeKey<FailoverMode> DATABASE_FAILOVER = new NodeKey<>(
            "rowlock.database.failover",
            "auto",
            oneOf(FailoverMode.class),
            "Whether a restart or failover of PostgreSQL can lose commits, so that the cluster waits for every node after it. auto trusts"
                    + " restarts and synchronous standbys. lossless also trusts replicated storage, but no asynchronous standby. lossy trusts none.");
    static final NodeKey<Boolean> HTTP_ENABLED = new NodeKey<>(
            HttpSettings.ENABLED,
            "true",
            FLAG,
            "Whether the node serves the console, the HTTP API and the schema registry. Health checks and metrics are always served.");
    static final NodeKey<Boolean> HTTP_ALLOW_REMOTE = new NodeKey<>(
            HttpSettings.ALLOW_REMOTE,
            "false",
            FLAG,
            "Whether HTTP clients without a login may come from other addresses than loopback. With security off,"
                    + " true gives full access to every client that can reach the port.");
    static final NodeKey<String> HTTP_ALLOWED_HOSTS = new NodeKey<>(
            HttpSettings.ALLOWED_HOSTS,
            "",
            TEXT,
            "Further host names of this node in HTTP requests, separated by commas, or * for any. IP addresses,"
                    + " localhost and the advertised hosts need no entry.");
    static final NodeKey<Long> HTTP_MAX_BODY_SIZE = new NodeKey<>(
            HttpSettings.MAX_BODY_SIZE,
            "4M",
            bytes(size -> size >= 1 << 10 && size <= 32 << 20, "a size from 1K to 32M"),
            "The largest body of an HTTP request, from 1K to 32M.");
    static final NodeKey<Integer> HTTP_MAX_REQUESTS = new NodeKey<>(
            HttpSettings.MAX_REQUESTS,
            "256",
            wholeNumber(1, 100_000),
            "The limit of concurrent HTTP requests, including open streams. Each 256K of a body counts as one more request.");
    static final NodeKey<Boolean> HTTP_METRICS_LOGIN = new NodeKey<>(
            HttpSettings.METRICS_LOGIN,
            "",
            FLAG,
            "Whether /q/metrics needs the login of a user who may describe the cluster. If unset, a secured cluster requires it only"
                    + " for the names of topics, groups and users. false reveals them to every client.");
    static final NodeKey<Boolean> HTTP_TLS_PROXY = new NodeKey<>(
            HttpSettings.TLS_PROXY,
            "false",
            FLAG,
            "Whether a proxy terminates TLS in front of the HTTP port. A node with a TLS listener then accepts logins over plain"
                    + " HTTP from other hosts.");
    static final NodeKey<Duration> HTTP_SESSION_LIFETIME = new NodeKey<>(
            HttpSettings.SESSION_LIFETIME,
            "8h",
            duration(Duration.ofMinutes(1), Duration.ofDays(30)),
            "How long a login to the console lasts, from 1m to 30d.");
    static final NodeKey<String> OIDC_ISSUER = new NodeKey<>(
            "rowlock.http.oidc.issuer",
            "",
            OidcValues::parseIssuer,
            "The URL of the OpenID Connect provider at which the console's users can log in, exactly as in its tokens.");
    static final NodeKey<String> OIDC_CLIENT_ID = new NodeKey<>(
            "rowlock.http.oidc.client-id", "", OidcValues::parseWord, "The console's client id at that provider.");
    public static final NodeKey<String> OIDC_CLIENT_SECRET = new NodeKey<>(
            "rowlock.http.oidc.client-secret", "", TEXT, "That client's secret. A public client has none.");
    static final NodeKey<URI> OIDC_CONSOLE_URL = new NodeKey<>(
            "rowlock.http.oidc.console-url",
            "",
            OidcValues::parseConsoleUrl,
            "The console's address in a browser, such as https://rowlock.example.com. A login returns to it.");
    static final NodeKey<String> OIDC_USER_CLAIM = new NodeKey<>(
            "rowlock.http.oidc.user-claim", "sub", OidcValues::parseWord, "The ID token's claim with the user's name.");
    static final NodeKey<String> OIDC_USER_PREFIX = new NodeKey<>(
            "rowlock.http.oidc.user-prefix",
            "oidc/",
            OidcValues::parsePrefix,
            "The text before that name in the principal, or none. It separates the provider's users from all others.");
    static final NodeKey<List<String>> OIDC_SCOPES = new NodeKey<>(
            "rowlock.http.oidc.scopes",
            "profile,email",
            OidcValues::parseScopes,
            "The scopes that a login requests, separated by commas. It always requests openid.");
    static final NodeKey<String> OIDC_TLS = new NodeKey<>(
            "rowlock.http.oidc.tls-configuration-name",
            "",
            OidcValues::parseWord,
            "The configuration in Quarkus' TLS registry that trusts the provider. The default is the JVM's trust store.");
    static final NodeKey<Integer> HTTP_PORT = new NodeKey<>(
            "quarkus.http.port",
            "8080",
            NodeKeys::httpPort,
            "The HTTP port for health checks, metrics, the console, the HTTP API and the schema registry.");
    static final NodeKey<Integer> HTTPS_PORT = new NodeKey<>(
            "quarkus.http.ssl-port",
            "",
            NodeKeys::httpPort,
            "The HTTPS port. The default is 8443. With a listener's certificate it moves with quarkus.http.port, 363 above it.");
    static final NodeKey<String> HTTP_HOST = new NodeKey<>(
            "quarkus.http.host",
            "",
            TEXT,
            "The address that HTTP and HTTPS bind. The default is the widest address of a client listener, or 0.0.0.0 with"
                    + " rowlock.http.allow-remote.");

    /** All settings, in the order of the documentation. */
    public static final List<NodeKey<?>> ALL = List.of(
            NODE_ID,
            DATA_DIR,
            RACK,
            LISTENER_HOST,
            LISTENER_PORT,
            ADVERTISED_HOST,
            ADVERTISED_PORT,
            LISTENER_PROTOCOL,
            TLS_CONFIGURATION_NAME,
            CLIENT_AUTH,
            TLS_ENGINE,
            SASL_MECHANISMS,
            SECURITY_OPEN,
            ADMIN_USERNAME,
            ADMIN_PASSWORD,
            SOURCE_URL,
            SOURCE_USERNAME,
            SOURCE_PASSWORD,
            SOURCE_PASSWORD_FILE,
            SOURCE_TABLE_OWNER,
            SOURCE_TABLE_OWNER_PASSWORD,
            SOURCE_TABLE_OWNER_PASSWORD_FILE,
            SOURCE_PRINCIPAL,
            LEASE_TTL,
            FEATURE_UPGRADE,
            STUCK_AFTER,
            DURABILITY,
            DISK_RESERVE,
            JOURNAL_SIZE,
            JOURNAL_THRESHOLD,
            JOURNAL_DIR,
            OPEN_FILES,
            BUCKET_URL,
            BUCKET_ENDPOINT,
            BUCKET_REGION,
            BUCKET_ACCESS_KEY,
            BUCKET_SECRET_KEY,
            BACKUP_INTERVAL,
            BACKUP_RETENTION,
            LINK_KEY,
            LINK_PREVIOUS_KEY,
            DATABASE_URL,
            DATABASE_USERNAME,
            DATABASE_PASSWORD,
            DATABASE_PASSWORD_FILE,
            DATABASE_START_TIMEOUT,
            DATABASE_FAILOVER,
            HTTP_ENABLED,
            HTTP_ALLOW_REMOTE,
            HTTP_ALLOWED_HOSTS,
            HTTP_MAX_BODY_SIZE,
            HTTP_MAX_REQUESTS,
            HTTP_METRICS_LOGIN,
            HTTP_TLS_PROXY,
            HTTP_SESSION_LIFETIME,
            OIDC_ISSUER,
            OIDC_CLIENT_ID,
            OIDC_CLIENT_SECRET,
            OIDC_CONSOLE_URL,
            OIDC_USER_CLAIM,
            OIDC_USER_PREFIX,
            OIDC_SCOPES,
            OIDC_TLS,
            HTTP_PORT,
            HTTPS_PORT,
            HTTP_HOST);

    private NodeKeys() {}

    /** 0 or -1 selects a free port. */
    private static int httpPort(String key, String value) {
        return value.equals("-1") ? 0 : wholeNumber(0, 65_535).parse(key, value);
    }

    private static NodeKey<PasswordFile> passwordFile(String name) {
        return new NodeKey<>(
                name,
                "",
                ValueParser::passwordFile,
                "A file with that password, which is read for each new connection. It takes precedence.");
    }

    /** Returns the defaults of the keys below {@link #ROOT}, with {@code *} for any name. References can use them too. */
    public static Map<String, String> defaults() {
        Map<String, String> defaults = new HashMap<>();
        ALL.stream()
                .filter(NodeKey::hasOwnDefault)
                .forEach(key -> defaults.put(key.of("*").name(), key.defaultValue()));
        DEFAULT_PORTS.forEach(
                (listener, port) -> defaults.put(LISTENER_PORT.of(listener).name(), port));
        return defaults;
    }

    /** Returns all settings, with those of each listener and each outbox source under its name. */
    public static List<NodeKey<?>> inUse(Config config) {
        List<NodeKey<?>> keys = new ArrayList<>(ALL);
        for (String prefix : List.of(LISTENERS, SOURCES)) {
            List<NodeKey<?>> named =
                    ALL.stream().filter(key -> key.name().startsWith(prefix)).toList();
            keys.removeAll(named);
            namesBelow(prefix, config).values().forEach(segment -> named.forEach(key -> keys.add(key.of(segment))));
        }
        return keys;
    }

    /** Rejects an empty value where there is a default. The parser of the start timeout has a message of its own. */
    static void rejectEmptyValues(Config config) {
        for (NodeKey<?> key : inUse(config)) {
            if (key.hasOwnDefault()
                    && !key.equals(DATABASE_START_TIMEOUT)
                    && key.text(config).isEmpty()) {
                throw new InvalidConfigException(ConfigFailures.emptyValue(key.name()));
            }
        }
    }

    /**
     * Finds the listeners or the outbox sources that have at least one setting.
     *
     * @return the names in order, each with its segment in keys, which may have quotes
     */
    static SortedMap<String, String> namesBelow(String prefix, Config config) {
        SortedMap<String, String> names = new TreeMap<>();
        for (String property : config.getPropertyNames()) {
            if (property.startsWith(prefix)) {
                ALL.stream()
                        .flatMap(key -> key.segmentIn(property).stream())
                        .forEach(segment -> names.putIfAbsent(segment.replace("\"", ""), segment));
            }
        }
        if (prefix.equals(SOURCES)) {
            config.getPropertyNames().forEach(property -> {
                Matcher url = HYPHENATED_SOURCE.matcher(property);
                if (url.matches()) {
                    String name = url.group(1).replace('.', '-');
                    names.putIfAbsent(name, name);
                }
            });
        }
        return names;
    }
}
