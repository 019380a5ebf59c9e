package io.rowlock.embedded;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.config.topic.TieringConfigs;
import io.rowlock.broker.security.sasl.InitialUser;
import io.rowlock.ports.schema.RecordSchemas;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.sql.SourceSettings;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Configures and starts an {@link EmbeddedBroker}. One builder can start several brokers in turn. Not thread-safe. */
public final class EmbeddedBrokerBuilder {

    /** Kafka's default would delay each group's first rebalance in a test by 3 seconds. */
    private static final Map<String, String> DEFAULTS =
            Map.of("group.initial.rebalance.delay.ms", "0", "group.streams.initial.rebalance.delay.ms", "0");

    private final Map<String, String> settings = new HashMap<>(DEFAULTS);
    private final List<TopicToCreate> topics = new ArrayList<>();
    private final Map<String, InitialUser> users = new HashMap<>();
    private final List<String> superUsers = new ArrayList<>();
    private final List<Acl> acls = new ArrayList<>();
    private final List<SourceSettings> outboxSources = new ArrayList<>();
    private @Nullable ListenerKey key;
    private RecordSchemas schemas = RecordSchemas.NONE;
    private int port;
    private boolean closesAtExit = true;
    private @Nullable Path dataDirectory;

    EmbeddedBrokerBuilder() {}

    /** Sets the port to listen on at 127.0.0.1. The default, 0, selects a free port. */
    public EmbeddedBrokerBuilder port(int number) {
        if (number < 0 || number > 65_535) {
            throw new IllegalArgumentException("port must be 0 to 65535, not " + number);
        }
        port = number;
        return this;
    }

    /**
     * Persists records, topics, settings and committed offsets in a directory, which is created if necessary. Without a
     * directory, the data is temporary.
     *
     * <p>The next broker that starts with the directory continues from this data, even if the process was killed. After
     * a crash of the machine, the latest writes may be missing.
     */
    public EmbeddedBrokerBuilder dataDirectory(Path directory) {
        dataDirectory = directory;
        return this;
    }

    /**
     * Registers no shutdown hook, so the caller must close the broker. Use this if the application's own shutdown hook
     * still needs the broker, for example to commit offsets.
     */
    public EmbeddedBrokerBuilder withoutShutdownHook() {
        closesAtExit = false;
        return this;
    }

    /** Gives the broker the schemas of a registry, as the Dev Service does. Without one, the broker knows no schema id. */
    public EmbeddedBrokerBuilder schemas(RecordSchemas registered) {
        schemas = registered;
        return this;
    }

    /** Sets one of Kafka's broker settings, such as {@code num.partitions}. {@link #start()} validates it. */
    public EmbeddedBrokerBuilder setting(String name, String value) {
        settings.put(name, value);
        return this;
    }

    /**
     * Declares a topic. It is created at the start unless it exists, and again by each {@link EmbeddedBroker#reset()}.
     */
    public EmbeddedBrokerBuilder topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /** Like {@link #topic(String, int)}, with topic settings under Kafka's names, such as {@code cleanup.policy}. */
    public EmbeddedBrokerBuilder topic(String name, int partitions, Map<String, String> configs) {
        topics.add(new TopicToCreate(name, partitions, configs));
        return this;
    }

    /** Relays the outbox of a PostgreSQL database, as {@link EmbeddedBroker#attachOutbox} does. */
    public EmbeddedBrokerBuilder outboxSource(
            String name, String jdbcUrl, @Nullable String username, @Nullable String password) {
        outboxSources.add(new SourceSettings(name, jdbcUrl, username, password, null));
        return this;
    }

    /**
     * Declares a user for PLAIN and SCRAM. The listener then requires a login and enforces ACLs, so the user has only the
     * permissions from {@link #allow}. The setting {@code allow.everyone.if.no.acl.found} opens the other resources.
     */
    public EmbeddedBrokerBuilder user(String name, String password) {
        if (name.equals(AdminListener.USER)) {
            throw new IllegalArgumentException("The user name " + name + " is reserved");
        }
        users.put(name, new InitialUser(name, password));
        return this;
    }

    /** Like {@link #user}, for a user that no ACL restricts. */
    public EmbeddedBrokerBuilder superUser(String name, String password) {
        if (name.contains(";")) {
            throw new IllegalArgumentException("The name of a super user cannot contain a semicolon: " + name);
        }
        user(name, password);
        superUsers.add(name);
        return this;
    }

    /**
     * Declares ACLs, for example {@code allow("alice", "TOPIC", "orders", "READ", "WRITE")}.
     *
     * @param resourceType {@code TOPIC}, {@code GROUP}, {@code CLUSTER} or {@code TRANSACTIONAL_ID}
     * @param resourceName a name, a prefix that is followed by {@code *}, or {@code *} for all resources
     * @param operations the names in Kafka's {@code AclOperation}
     */
    public EmbeddedBrokerBuilder allow(String user, String resourceType, String resourceName, String... operations) {
        if (operations.length == 0) {
            throw new IllegalArgumentException("An ACL needs an operation, such as READ or ALL");
        }
        boolean isPrefix = resourceName.length() > 1 && resourceName.endsWith(Acl.WILDCARD);
        for (String operation : operations) {
            Acl acl = new Acl(
                    named(ResourceType.class, resourceType),
                    isPrefix ? PatternType.PREFIXED : PatternType.LITERAL,
                    isPrefix ? resourceName.substring(0, resourceName.length() - 1) : resourceName,
                    "User:" + user,
                    Acl.WILDCARD,
                    named(AclOperation.class, operation),
                    Permission.ALLOW);
            String problem = acl.problem();
            if (problem != null) {
                throw new IllegalArgumentException(problem);
            }
            acls.add(acl);
        }
        return this;
    }

    private static <E extends Enum<E>> E named(Class<E> type, String name) {
        List<E> all = List.of(type.getEnumConstants());
        return all.stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + name + "' is not one of " + all));
    }

    /** Encrypts the listener with the key in a store. Its certificate must name 127.0.0.1. */
    public EmbeddedBrokerBuilder tls(KeyStore keys, String keyPassword) {
        key = ListenerKey.of(keys, keyPassword, null);
        return this;
    }

    /**
     * Like {@link #tls}, and requires a client certificate that {@code clientTrust} accepts. ACLs are enforced. Without
     * a declared {@link #user}, a client's user name is its certificate's distinguished name.
     */
    public EmbeddedBrokerBuilder mutualTls(KeyStore keys, String keyPassword, KeyStore clientTrust) {
        key = ListenerKey.of(keys, keyPassword, clientTrust);
        return this;
    }

    /**
     * Starts the broker, and returns when it serves clients.
     *
     * @throws EmbeddedBrokerException if a setting is unknown or invalid, the port is in use, or the data cannot be
     *     written
     */
    public EmbeddedBroker start() {
        BrokerSecurity security =
                new BrokerSecurity(users, acls, key, settings.containsKey("sasl.oauthbearer.jwks.endpoint.url"));
        boolean authenticates = security.listener().authenticates();
        if (!authenticates && !acls.isEmpty()) {
            throw new EmbeddedBrokerException("ACLs need authentication: declare a user, or call mutualTls", null);
        }
        BrokerRuntime runtime = BrokerRuntime.start(port, dataDirectory, checked(authenticates), security, schemas);
        EmbeddedBroker broker = new EmbeddedBroker(runtime, List.copyOf(topics), closesAtExit);
        try {
            broker.createDeclared();
            outboxSources.forEach(runtime::attachOutbox);
        } catch (RuntimeException e) {
            broker.close();
            throw e;
        }
        return broker;
    }

    private BrokerSettings checked(boolean authenticates) {
        Map<String, String> all = new HashMap<>(settings);
        if (authenticates) {
            StringBuilder principals = new StringBuilder("User:" + AdminListener.USER);
            superUsers.forEach(name -> principals.append(";User:").append(name));
            all.merge(
                    "super.users",
                    principals.toString(),
                    (set, declared) -> set.isBlank() ? declared : declared + ";" + set);
        }
        try {
            BrokerSettings checked = BrokerSettings.of(all);
            if (checked.hasBucket()) {
                throw new InvalidSettingException(
                        TieringConfigs.SYSTEM_ENABLE.name(),
                        "an embedded broker has no bucket; leave it out, or write false");
            }
            return checked;
        } catch (InvalidSettingException e) {
            throw new EmbeddedBrokerException(e.settingName() + ": " + e.getMessage(), e);
        }
    }
}
