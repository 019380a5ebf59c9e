package io.rowlock.connector.config;

import io.rowlock.client.RebalanceListener;
import io.rowlock.client.TlsConfig;
import io.rowlock.connector.CheckpointStore;
import io.rowlock.connector.CommitHandler;
import io.rowlock.connector.DeserializationFailureHandler;
import io.rowlock.connector.FailureHandler;
import io.rowlock.connector.SerializationFailureHandler;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.commit.CheckpointCommitHandler;
import io.rowlock.connector.commit.FileCheckpointStore;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.security.QuarkusTls;
import io.rowlock.connector.serde.ChannelJson;
import io.rowlock.connector.serde.RecordDecoder;
import io.rowlock.connector.serde.SerdeWorker;
import io.rowlock.connector.serde.UnknownTypes;
import io.rowlock.connector.serde.UserClasses;
import io.rowlock.connector.support.ChannelSupervisor;
import io.rowlock.connector.support.KeyedStreams;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up the application's beans that channel attributes name by their {@link Identifier}. */
@Dependent
public class ApplicationBeans {

    @Inject
    @Any
    Instance<RebalanceListener> listeners;

    @Inject
    @Any
    Instance<CommitHandler.Factory> commitHandlers;

    @Inject
    @Any
    Instance<FailureHandler.Factory> failureHandlers;

    @Inject
    @Any
    Instance<CheckpointStore.Factory> stores;

    @Inject
    Instance<DatabaseCheckpoints> databaseStores;

    @Inject
    @Any
    Instance<DeserializationFailureHandler<?>> deserializationFailures;

    @Inject
    @Any
    Instance<SerializationFailureHandler<?>> serializationFailures;

    @Inject
    @Any
    Instance<Map<String, Object>> configurations;

    @Inject
    Instance<ChannelDefaults> defaults;

    @Inject
    Instance<ChannelSupervisor> supervisors;

    @Inject
    KeyedStreams keyedStreams;

    @Inject
    BeanManager manager;

    private @Nullable ChannelSignatures signatures;

    public ChannelSupervisor supervisor() {
        return supervisors.isResolvable() ? supervisors.get() : ChannelSupervisor.NONE;
    }

    public KeyedStreams keyedStreams() {
        return keyedStreams;
    }

    public String defaultGroupProtocol() {
        return defaults.isResolvable() ? defaults.get().groupProtocol() : "classic";
    }

    /** @throws IllegalArgumentException if the channel's JSON library is unknown or missing */
    public ChannelJson json(Map<String, String> attributes) {
        return new ChannelJson(
                attributes,
                type -> manager.createInstance().select(type).stream().findFirst());
    }

    public synchronized ChannelSignatures signatures() {
        if (signatures == null) {
            signatures = new ChannelSignatures(manager);
        }
        return signatures;
    }

    /** @throws IllegalArgumentException if an attribute is invalid */
    public RecordDecoder decoder(
            ConnectorAttributesIncomingConfiguration config, Map<String, String> attributes, SerdeWorker worker) {
        ChannelJson json = json(attributes);
        List<Type> payloads = DeclaredTypes.incoming(signatures(), config.getChannel(), config.getBatch())
                .readAsJson(false, attributes);
        return new RecordDecoder(
                config,
                attributes,
                this::deserializationFailures,
                worker,
                json,
                UnknownTypes.of(config.getChannel(), config.getUnknownTypes(), payloads, json),
                supervisor());
    }

    /** @throws IllegalArgumentException if Quarkus' TLS registry is missing, or has no such configuration */
    TlsConfig tlsConfiguration(String name) {
        if (!ForeignTypes.HAS_TLS_REGISTRY) {
            throw new IllegalArgumentException(QuarkusTls.MISSING);
        }
        return QuarkusTls.lookUp(manager, name);
    }

    /** The map bean with this {@link Identifier}, or null. The default map may also be {@code @Named}. */
    @Nullable
    Map<String, Object> configuration(String name) {
        return named(configurations, name)
                .or(() -> name.equals(AttributeSources.DEFAULT_MAP)
                        ? configurations.select(NamedLiteral.of(name)).stream().findFirst()
                        : Optional.empty())
                .orElse(null);
    }

    public Optional<RebalanceListener> listener(String name) {
        return named(listeners, name);
    }

    /** @throws IllegalArgumentException if no bean has this identifier */
    public CommitHandler.Factory commitHandlers(String name) {
        return name.equals("checkpoint")
                ? this::checkpoints
                : named(commitHandlers, name)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "commit-strategy must be throttled, latest, ignore, checkpoint or the"
                                        + " @Identifier of a CommitHandler.Factory, not " + name));
    }

    private CommitHandler checkpoints(String channel, String group, Map<String, String> attributes) {
        String type = attributes.get("checkpoint.state-type");
        if (type == null) {
            throw new IllegalArgumentException("commit-strategy=checkpoint needs checkpoint.state-type");
        }
        String name = attributes.getOrDefault("checkpoint.state-store", "file");
        CheckpointStore.Factory store = name.equals("file")
                ? (id, all) -> new FileCheckpointStore(id, all, UserClasses.load(type))
                : named(stores, name).orElseGet(() -> databaseStore(channel, name));
        return new CheckpointCommitHandler<>(store.create(group, attributes), UserClasses.load(type));
    }

    private CheckpointStore.Factory databaseStore(String channel, String name) {
        if (!name.equals("database")) {
            throw new IllegalArgumentException("checkpoint.state-store must be file, database or the"
                    + " @Identifier of a CheckpointStore.Factory, not " + name
                    + (name.startsWith("quarkus-hibernate")
                            ? ". Copy its states to the store database, as docs/develop/connector.md describes"
                            : ""));
        }
        return (group, attributes) -> databaseStores.get().create(channel, group, attributes);
    }

    /** @throws IllegalArgumentException if no bean has this identifier */
    public FailureHandler.Factory failureHandlers(String name) {
        return named(failureHandlers, name)
                .orElseThrow(
                        () -> new IllegalArgumentException("failure-strategy must be fail, ignore, dead-letter-queue,"
                                + " delayed-retry-topic or the @Identifier of a FailureHandler.Factory, not " + name));
    }

    /**
     * Returns null if {@code name} is null.
     *
     * @throws IllegalArgumentException if no bean has this identifier
     */
    public @Nullable DeserializationFailureHandler<?> deserializationFailures(@Nullable String name) {
        return name == null ? null : named(deserializationFailures, name).orElseThrow(() -> missing(name));
    }

    /**
     * Returns null if {@code name} is null.
     *
     * @throws IllegalArgumentException if no bean has this identifier
     */
    @SuppressWarnings("unchecked")
    public @Nullable SerializationFailureHandler<Object> serializationFailures(@Nullable String name) {
        return name == null
                ? null
                : (SerializationFailureHandler<Object>)
                        named(serializationFailures, name).orElseThrow(() -> missing(name));
    }

    private static IllegalArgumentException missing(String name) {
        return new IllegalArgumentException(
                "no serialization or deserialization failure handler of the required type has @Identifier(\"" + name
                        + "\"). Add the bean, or correct the attribute");
    }

    private static <T> Optional<T> named(Instance<T> all, String name) {
        return all.select(Identifier.Literal.of(name)).stream().findFirst();
    }
}
