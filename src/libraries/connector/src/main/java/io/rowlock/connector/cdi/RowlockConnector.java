package io.rowlock.connector.cdi;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.rowlock.connector.attribute.ConnectorAttributes;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.Attribute;
import io.rowlock.connector.config.AttributeCheck;
import io.rowlock.connector.config.AttributeSources;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.config.GroupAttributeCheck;
import io.rowlock.connector.config.GroupAttributes;
import io.rowlock.connector.config.KafkaCustomizations;
import io.rowlock.connector.config.Receivers;
import io.rowlock.connector.config.ResolvedConfig;
import io.rowlock.connector.config.SharedGroupCheck;
import io.rowlock.connector.config.TopicSelection;
import io.rowlock.connector.converter.EarlyConversion;
import io.rowlock.connector.converter.MethodArguments;
import io.rowlock.connector.inbox.InboxChannel;
import io.rowlock.connector.incoming.Broadcast;
import io.rowlock.connector.incoming.EarlyAcks;
import io.rowlock.connector.incoming.Inbound;
import io.rowlock.connector.incoming.IncomingChannel;
import io.rowlock.connector.observability.Blockage;
import io.rowlock.connector.observability.ChannelHealth;
import io.rowlock.connector.outgoing.OutboxChannel;
import io.rowlock.connector.outgoing.OutboxInterceptor;
import io.rowlock.connector.outgoing.OutgoingChannel;
import io.rowlock.connector.queue.QueueChannel;
import io.rowlock.connector.redrive.RedriveSettings;
import io.rowlock.connector.redrive.RedrivenChannel;
import io.rowlock.connector.sql.Database;
import io.rowlock.connector.sql.ExactlyOnce;
import io.rowlock.connector.sql.JdbcDatabase;
import io.rowlock.connector.sql.OutboxDatabases;
import io.rowlock.connector.sql.ReactiveDatabase;
import io.rowlock.connector.sql.SqlIntents;
import io.rowlock.connector.sql.SqlMethods;
import io.rowlock.connector.sql.SqlModes;
import io.rowlock.connector.sql.SqlRuntime;
import io.rowlock.connector.support.StrictStreams;
import io.rowlock.connector.transaction.ChannelTransactions;
import io.rowlock.positions.InboxWakeUps;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import io.smallrye.reactive.messaging.connector.InboundConnector;
import io.smallrye.reactive.messaging.connector.OutboundConnector;
import io.smallrye.reactive.messaging.health.HealthReport;
import io.smallrye.reactive.messaging.health.HealthReport.HealthReportBuilder;
import io.smallrye.reactive.messaging.health.HealthReporter;
import io.smallrye.reactive.messaging.providers.connectors.ExecutionHolder;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;
import org.jspecify.annotations.Nullable;

/**
 * The connector {@code rowlock}: creates the channels that read and write topics of Rowlock or Apache Kafka, and
 * reports their health. See {@code docs/develop/connector.md}.
 */
@ApplicationScoped
@Connector(ConnectorAttributes.NAME)
public class RowlockConnector implements InboundConnector, OutboundConnector, HealthReporter {

    private static final Duration BROADCAST_SUBSCRIBE_TIMEOUT = Duration.ofSeconds(10);

    private final List<Inbound> incoming = new CopyOnWriteArrayList<>();
    private final List<OutgoingChannel> outgoing = new CopyOnWriteArrayList<>();
    private final List<OutboxChannel> outboxes = new CopyOnWriteArrayList<>();
    private final Map<Direction, List<ResolvedConfig>> configs =
            Map.of(Direction.INCOMING, new CopyOnWriteArrayList<>(), Direction.OUTGOING, new CopyOnWriteArrayList<>());
    private final SqlMethods sqlMethods = new SqlMethods(MethodArguments::of);

    /** By datasource. */
    private final Map<Optional<String>, InboxWakeUps> inboxWakeUps = new ConcurrentHashMap<>();

    private final EarlyAcks earlyAcks = new EarlyAcks();
    private final SharedGroupCheck sharedGroups = new SharedGroupCheck();
    private final SqlIntents intents = new SqlIntents();
    private final AtomicBoolean hasClosedIncoming = new AtomicBoolean();

    @Inject
    ExecutionHolder execution;

    @Inject
    ApplicationBeans beans;

    @Inject
    BeanManager beanManager;

    @Inject
    Instance<OpenTelemetry> telemetries;

    @Inject
    Instance<SqlRuntime> sqlRuntime;

    @Inject
    Instance<ReactiveDatabase> reactiveDatabase;

    /** @throws IllegalArgumentException if an attribute is invalid, which fails the application's start */
    @Override
    public Flow.Publisher<? extends Message<?>> getPublisher(Config config) {
        ResolvedConfig resolved = resolve(config, Direction.INCOMING);
        ConnectorAttributesIncomingConfiguration settings =
                new ConnectorAttributesIncomingConfiguration(resolved.config());
        MigrationCheck migration = new MigrationCheck(beanManager);
        migration.checkIncoming(settings.getChannel());
        new JsonCheck(beanManager)
                .checkIncoming(settings.getChannel(), resolved.attributes(), beans.json(resolved.attributes()));
        SqlModes sql = sqlModes();
        ExactlyOnce exactlyOnce = sql.exactlyOnce(
                settings,
                resolved.attributes(),
                ChannelGroup.of(settings, resolved.attributes()).isPresent());
        boolean addsSmallRyeMetadata = migration.addsSmallRyeMetadata(settings.getChannel());
        GroupAttributes group = new GroupAttributes(resolved.attributes());
        String name = TopicSelection.baseChannelName(settings.getChannel());
        if (exactlyOnce != null) {
            intents.addExactlyOnce(name);
            if (exactlyOnce.groupLimit() != null) {
                GroupingCheck.check(name, beanManager);
            }
        } else if (!group.isQueue() && (sql.feedsOutbox(name) || sql.emitsToOutbox(name))) {
            SqlIntents.checkFeeding(name, resolved.attributes());
        }
        Receivers receivers = new Receivers(settings.getChannel(), new ChannelSignatures(beanManager));
        receivers.checkKeyedStreams();
        Inbound channel = newChannel(resolved, exactlyOnce, receivers, addsSmallRyeMetadata);
        if (exactlyOnce != null && group.isInbox()) {
            GuaranteeLog.inbox(settings);
        } else {
            GuaranteeLog.incoming(settings, resolved.attributes(), receivers);
        }
        // The commits of a stream of payloads trail the results of one consumer.
        if (RedriveSettings.applyTo(settings, resolved.attributes())
                && !earlyAcks.appliesTo(settings.getChannel(), receivers)) {
            channel = new RedrivenChannel(
                    vertx(),
                    channel,
                    resolved,
                    own -> newChannel(
                            own,
                            exactlyOnce == null ? null : exactlyOnce.forRedrives(),
                            receivers,
                            addsSmallRyeMetadata));
        }
        incoming.add(channel);
        Multi<? extends Message<?>> messages = exactlyOnce != null || sql.feedsOutbox(settings.getChannel())
                ? channel.messages().invoke(sqlMethods.binder(name, settings.getBroadcast()))
                : channel.messages();
        messages = EarlyConversion.apply(messages, settings.getChannel(), beanManager);
        if (!settings.getBroadcast()) {
            return messages;
        }
        int methods = new ChannelSignatures(beanManager)
                .incomingMethods(settings.getChannel())
                .size();
        return Broadcast.of(messages, methods, BROADCAST_SUBSCRIBE_TIMEOUT);
    }

    private Inbound newChannel(
            ResolvedConfig resolved,
            @Nullable ExactlyOnce exactlyOnce,
            Receivers receivers,
            boolean addsSmallRyeMetadata) {
        ConnectorAttributesIncomingConfiguration settings =
                new ConnectorAttributesIncomingConfiguration(resolved.config());
        GroupAttributes group = new GroupAttributes(resolved.attributes());
        if (exactlyOnce != null && group.isInbox()) {
            return new InboxChannel(
                    vertx(),
                    settings,
                    resolved.attributes(),
                    telemetry(),
                    beans,
                    addsSmallRyeMetadata,
                    exactlyOnce,
                    exactlyOnce.database() instanceof JdbcDatabase jdbc
                            ? inboxWakeUps.computeIfAbsent(settings.getDatasource(), any -> jdbc.newInboxWakeUps())
                            : null);
        }
        return group.isQueue()
                ? new QueueChannel(
                        vertx(),
                        settings,
                        resolved.attributes(),
                        telemetry(),
                        beans,
                        addsSmallRyeMetadata,
                        earlyAcks.appliesTo(settings.getChannel(), receivers))
                : new IncomingChannel(
                        vertx(),
                        settings,
                        resolved.attributes(),
                        telemetry(),
                        beans,
                        addsSmallRyeMetadata,
                        exactlyOnce,
                        receivers,
                        earlyAcks);
    }

    /** @throws IllegalArgumentException if an attribute is invalid, which fails the application's start */
    @Override
    public Flow.Subscriber<? extends Message<?>> getSubscriber(Config config) {
        ResolvedConfig resolved = resolve(config, Direction.OUTGOING);
        ConnectorAttributesOutgoingConfiguration settings =
                new ConnectorAttributesOutgoingConfiguration(resolved.config());
        new MigrationCheck(beanManager).checkOutgoing(settings.getChannel());
        new JsonCheck(beanManager)
                .checkOutgoing(settings.getChannel(), resolved.attributes(), beans.json(resolved.attributes()));
        intents.addOutgoing(settings.getChannel(), resolved.attributes());
        GuaranteeLog.outgoing(settings);
        if (settings.getOutbox()) {
            OutboxDatabases databases = sqlModes().outbox(settings);
            OutboxChannel outbox = new OutboxChannel(
                    databases,
                    settings,
                    resolved.attributes(),
                    telemetry(),
                    beans,
                    OutboxInterceptor.of(settings.getChannel(), beanManager));
            outboxes.add(outbox);
            sqlMethods.addOutbox(settings.getChannel(), outbox::write, databases);
            sqlMethods.reactive().addOutbox(settings.getChannel(), outbox::send);
            return StrictStreams.subscriber(outbox.subscriber());
        }
        OutgoingChannel channel = new OutgoingChannel(vertx(), settings, resolved.attributes(), telemetry(), beans);
        outgoing.add(channel);
        return StrictStreams.subscriber(channel.subscriber());
    }

    /** @throws IllegalArgumentException unless this connector has such an outgoing channel with a {@code transactional.id} */
    ChannelTransactions transactions(String channel) {
        return outgoingChannel(channel)
                .flatMap(OutgoingChannel::transactions)
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "Channel " + channel
                                        + ": io.rowlock.connector.KafkaTransactions needs an outgoing channel with connector=rowlock and a transactional.id"));
    }

    Optional<OutgoingChannel> outgoingChannel(String name) {
        return outgoing.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    Optional<OutboxChannel> outboxChannel(String name) {
        return outboxes.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** For the runtime that connects the methods. */
    public EarlyAcks earlyAcks() {
        return earlyAcks;
    }

    /** For the interceptor and the emitters of the Quarkus extension. */
    public SqlMethods sqlMethods() {
        return sqlMethods;
    }

    /** For the Quarkus extension's tests. */
    public List<Blockage> blockages() {
        return incoming.stream()
                .flatMap(channel -> channel.blockages().stream())
                .toList();
    }

    /** For the Quarkus extension's tests. */
    public Database database(Optional<String> datasource) {
        return sqlModes().checkpoints(ConnectorAttributes.NAME, datasource);
    }

    SqlModes sqlModes() {
        return new SqlModes(
                sqlRuntime.isResolvable() ? sqlRuntime.get() : null,
                reactiveDatabase.isResolvable() ? reactiveDatabase.get() : null,
                new ChannelSignatures(beanManager),
                ConfigProvider.getConfig(),
                vertx());
    }

    private ResolvedConfig resolve(Config config, Direction direction) {
        Config root = ConfigProvider.getConfig();

        String channel = config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class);
        Map<String, Attribute> attributes = AttributeSources.collect(channel, config, root, beans);
        KafkaCustomizations customizations = new KafkaCustomizations(channel, direction, attributes);
        customizations.checkProperties(root);
        List<Attribute> effective = AttributeCheck.check(channel, direction, attributes, root);
        if (direction == Direction.INCOMING) {
            GroupAttributeCheck.check(channel, effective, beans.defaultGroupProtocol());
        }
        ResolvedConfig resolved = ResolvedConfig.of(config, effective);
        new MigrationCheck(beanManager).checkBeans(resolved, direction, customizations, root);
        if (direction == Direction.INCOMING) {
            sharedGroups.add(resolved, effective);
        }
        Objects.requireNonNull(configs.get(direction)).add(resolved);
        return resolved;
    }

    /** Returns the configuration of each channel with this direction, for the Quarkus extension. */
    public List<ResolvedConfig> configs(Direction direction) {
        return List.copyOf(configs.getOrDefault(direction, List.of()));
    }

    private OpenTelemetry telemetry() {
        return telemetries.isResolvable() ? telemetries.get() : GlobalOpenTelemetry.get();
    }

    private Vertx vertx() {
        return execution.vertx().getDelegate();
    }

    @Override
    public HealthReport getStartup() {
        return report(ChannelHealth::reportStartup).build();
    }

    @Override
    public HealthReport getReadiness() {
        return report(ChannelHealth::reportReadiness).build();
    }

    @Override
    public HealthReport getLiveness() {
        HealthReportBuilder report = report(ChannelHealth::reportLiveness);
        beans.supervisor().stoppedChannels().forEach((channel, why) -> report.add(channel, false, why.toString()));
        return report.build();
    }

    private HealthReportBuilder report(BiConsumer<ChannelHealth, HealthReportBuilder> what) {
        HealthReportBuilder report = HealthReport.builder();
        incoming.forEach(channel -> what.accept(channel.health(), report));
        outgoing.forEach(channel -> what.accept(channel.health(), report));
        outboxes.forEach(channel -> what.accept(channel.health(), report));
        return report;
    }

    /** Closes incoming channels first, because their messages in process may still write to outgoing channels. */
    void close(
            @Observes(notifyObserver = Reception.IF_EXISTS) @Priority(50) @BeforeDestroyed(ApplicationScoped.class)
                    Object applicationEnds) {
        closeIncoming();
        closeAll(outgoing, OutgoingChannel::close);
        closeAll(outboxes, OutboxChannel::close);
    }

    /** Waits for the messages in process. A second call does nothing. */
    public void closeIncoming() {
        if (!hasClosedIncoming.getAndSet(true)) {
            closeAll(incoming, Inbound::close);
        }
    }

    /** Closes the channels concurrently. Each applies its own timeout. */
    private static <T> void closeAll(Collection<T> channels, Function<T, Uni<Void>> close) {
        Multi.createFrom()
                .iterable(channels)
                .onItem()
                .transformToUni(close::apply)
                .merge(Math.max(1, channels.size()))
                .collect()
                .last()
                .await()
                .indefinitely();
    }
}
