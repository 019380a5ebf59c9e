package io.rowlock.connector.reply;

import io.rowlock.connector.KafkaRequestReply;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.Attribute;
import io.rowlock.connector.config.AttributeSources;
import io.rowlock.connector.config.ClientConfigMapper;
import io.rowlock.connector.config.ResolvedConfig;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.serde.ChannelJson;
import io.rowlock.connector.serde.Decoder;
import io.rowlock.connector.serde.SerdeWorker;
import io.smallrye.reactive.messaging.ChannelRegistry;
import io.smallrye.reactive.messaging.EmitterConfiguration;
import io.smallrye.reactive.messaging.EmitterFactory;
import io.smallrye.reactive.messaging.annotations.EmitterFactoryFor;
import io.smallrye.reactive.messaging.providers.connectors.ExecutionHolder;
import io.smallrye.reactive.messaging.providers.extension.ChannelProducer;
import io.smallrye.reactive.messaging.providers.impl.ConnectorConfig;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Inject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/** Creates a {@link KafkaRequestReply} for each channel that is injected as one. */
@EmitterFactoryFor(KafkaRequestReply.class)
@ApplicationScoped
public class RequestReplyFactory implements EmitterFactory<RequestReplyEmitter<Object, Object>> {

    private static final System.Logger LOG = System.getLogger(RequestReplyFactory.class.getName());

    private static final int TIMEOUT_MS = 5_000;
    private static final Duration SERDE_CLOSE_LIMIT = Duration.ofSeconds(1);

    private final List<ReplyConsumer> all = new CopyOnWriteArrayList<>();
    private final Map<String, ChannelJson> jsonOfChannels = new ConcurrentHashMap<>();
    private final List<SerdeWorker> workers = new CopyOnWriteArrayList<>();

    @Inject
    ChannelRegistry registry;

    @Inject
    ExecutionHolder execution;

    @Inject
    Config config;

    @Inject
    ApplicationBeans applicationBeans;

    /** A channel's configuration, as the runtime gives it to connectors. */
    private static final class ChannelConfig extends ConnectorConfig {
        ChannelConfig(Config all, String channel) {
            super(ConnectorFactory.OUTGOING_PREFIX, all, channel);
        }
    }

    @Override
    public RequestReplyEmitter<Object, Object> createEmitter(EmitterConfiguration emitter, long defaultBufferSize) {
        Config own = new ChannelConfig(config, emitter.name());
        // The connector checks the same attributes when it opens the outgoing channel.
        Map<String, Attribute> attributes = AttributeSources.collect(emitter.name(), own, config, applicationBeans);
        ResolvedConfig resolved = ResolvedConfig.of(own, attributes.values());
        Config channel = resolved.config();
        ConnectorAttributesOutgoingConfiguration settings = new ConnectorAttributesOutgoingConfiguration(channel);
        ReplyConsumer replies = new ReplyConsumer(
                ClientConfigMapper.createClient(
                        execution.vertx().getDelegate(), settings, resolved.attributes(), applicationBeans),
                TopicSelection.target(settings),
                TopicSelection.replyTopic(settings),
                channel.getOptionalValue("reply.partition", Integer.class).orElse(-1));
        all.add(replies);
        Duration limit = Duration.ofMillis(
                channel.getOptionalValue("reply.timeout", Integer.class).orElse(TIMEOUT_MS));
        SerdeWorker worker = new SerdeWorker(emitter.name() + "-replies");
        workers.add(worker);
        ChannelJson json = applicationBeans.json(resolved.attributes());
        jsonOfChannels.put(emitter.name(), json);
        Decoder decoder = settings.getReplyValueDeserializer()
                .map(className -> Decoder.of(className, false, resolved.attributes(), worker, json))
                .orElse(null);
        Attribute shared = attributes.get("value.deserializer");
        if (decoder == null && shared != null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Channel {0}: {1} does not apply to replies. Set reply.value.deserializer to use it for them",
                    emitter.name(),
                    shared);
        }
        return new RequestReplyEmitter<>(emitter, defaultBufferSize, replies, limit, worker, decoder);
    }

    /** The channel's name is a non-binding member of the qualifier, so this producer serves all channels. */
    @Produces
    @Typed(KafkaRequestReply.class)
    @Channel("")
    <Q, A> KafkaRequestReply<Q, A> emitter(InjectionPoint where) {
        RequestReplyEmitter<Q, A> emitter =
                registry.getEmitter(ChannelProducer.getChannelName(where), KafkaRequestReply.class);
        Type replyType = ((ParameterizedType) where.getType()).getActualTypeArguments()[1];
        ChannelJson json = Objects.requireNonNull(jsonOfChannels.get(ChannelProducer.getChannelName(where)));
        emitter.setReplyReader(bytes -> json.readByType(bytes, replyType));
        return emitter;
    }

    /** Runs after the channels have closed, because they may send requests until then. */
    void close(
            @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(60) @BeforeDestroyed(ApplicationScoped.class)
                    Object applicationEnds) {
        all.forEach(replies -> replies.close().await().indefinitely());
        workers.forEach(worker -> worker.close(SERDE_CLOSE_LIMIT).await().indefinitely());
    }
}
