package io.rowlock.spring.listener;

import io.rowlock.positions.GroupLimit;
import io.rowlock.positions.InboxWakeUps;
import io.rowlock.positions.JvmExit;
import io.rowlock.spring.health.ServiceHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.Assert;

/**
 * Gives the container of each transactional listener a {@link PositionedConsumer} and an {@link ExactlyOnceListener}, or an
 * {@link InboxListener}. The other containers receive only the starter's defaults.
 */
public final class ExactlyOnceRegistry extends KafkaListenerEndpointRegistry {

    private final ConfigurableListableBeanFactory beans;
    private final GuaranteeLog guarantees;
    private final ServiceHealth health;
    private final ListenerIntents intents;
    private final Map<DataSource, InboxWakeUps> wakeUps = new ConcurrentHashMap<>();
    private final SharedGroups groups = new SharedGroups();
    private final AdminClients admins = new AdminClients();
    private final OpenTransactionLog openTransactions = new OpenTransactionLog(admins);
    private final RedriveContainers redrives = new RedriveContainers(admins);

    ExactlyOnceRegistry(ConfigurableListableBeanFactory beans, GuaranteeLog guarantees, ServiceHealth health) {
        this.beans = beans;
        this.guarantees = guarantees;
        this.health = health;
        this.intents = new ListenerIntents(beans);
    }

    @Override
    protected MessageListenerContainer createListenerContainer(
            KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory) {
        ListenerMethods methods = ListenerMethods.of(endpoint);
        TransactionAttribute attribute =
                ListenerMethods.isFalse(endpoint, ListenerMethods.SWITCH) ? null : methods.transaction();
        Assert.state(
                !InboxListener.isWanted(endpoint) || attribute != null,
                () -> "Listener " + endpoint.getId() + " has an inbox, so it needs @Transactional, without "
                        + ListenerMethods.SWITCH + "=false");
        GroupingRules.require(
                GroupingRules.recordsPerTransaction(endpoint, methods) == 1
                        || (attribute != null && !InboxListener.isWanted(endpoint)),
                methods,
                "only an exactly-once listener without an inbox can group its records");
        MessageListenerContainer container = attribute == null
                ? atLeastOnce(endpoint, factory, methods)
                : exactlyOnce(endpoint, factory, methods, attribute);
        if (container instanceof AbstractMessageListenerContainer<?, ?> && endpoint.getMainListenerId() == null) {
            Properties own = container.getContainerProperties().getKafkaConsumerProperties();
            Map<String, Object> settings = factory instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> containers
                    ? ConsumerWrapper.settings(Objects.requireNonNull(containers.getConsumerFactory()), own)
                    : Map.of();
            groups.add(endpoint, methods, container, settings, getListenerContainerIds());
            if (!settings.isEmpty()) {
                openTransactions.watch(container, settings);
            }
            if (!settings.isEmpty() && mayWriteDeadLetters(container)) {
                redrives.follow(
                        endpoint,
                        container,
                        settings,
                        () -> attribute == null
                                ? atLeastOnce(endpoint, factory, methods)
                                : exactlyOnce(endpoint, factory, methods, attribute));
            }
        }
        return container;
    }

    private static boolean mayWriteDeadLetters(MessageListenerContainer container) {
        CommonErrorHandler handler = ((AbstractMessageListenerContainer<?, ?>) container).getCommonErrorHandler();
        return handler instanceof InboxListener inbox
                ? inbox.inbox().deadLetterTopic() != null
                : handler != null && !(handler instanceof RetryForever.Handler);
    }

    @Override
    public void stop() {
        super.stop();
        redrives.stop();
    }

    @Override
    public void stop(Runnable callback) {
        super.stop(callback);
        redrives.stop();
    }

    @Override
    public void destroy() {
        redrives.close();
        openTransactions.close();
        admins.close();
        super.destroy();
    }

    private MessageListenerContainer atLeastOnce(
            KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory, ListenerMethods methods) {
        intents.checkAtLeastOnce(endpoint, methods);
        MessageListenerContainer created = createWrapped(endpoint, factory, null);
        if (RetryTopics.areUsedBy(factory)) {
            String original = endpoint.getMainListenerId();
            if (original == null) {
                RetryTopics.nameOwnGroup(created);
            } else {
                RetryTopics.skipOtherGroups(created, Objects.requireNonNull(getListenerContainer(original)));
            }
        } else if (created instanceof AbstractMessageListenerContainer<?, ?> container) {
            ContainerProperties properties = container.getContainerProperties();
            if (ListenerMethods.hasTransactionManager(container)) {
                RetryForever.replaceDefaultProcessor(container);
            } else if (container.getCommonErrorHandler() == null) {
                container.setCommonErrorHandler(RetryForever.handler());
            } else if (container.getCommonErrorHandler() instanceof DefaultErrorHandler
                    && properties.getMessageListener() instanceof BatchMessageListener<?, ?> batches) {
                properties.setMessageListener(AtLeastOnceBatches.around(batches));
            }
        }
        guarantees.atLeastOnce(endpoint, methods, created);
        return created;
    }

    private MessageListenerContainer exactlyOnce(
            KafkaListenerEndpoint endpoint,
            KafkaListenerContainerFactory<?> factory,
            ListenerMethods methods,
            TransactionAttribute attribute) {
        if (!(factory instanceof AbstractKafkaListenerContainerFactory<?, ?, ?>)) {
            throw methods.rejection("it has retry topics, a share consumer or a custom container factory");
        }
        intents.checkExactlyOnce(endpoint, methods);
        ListenerTransaction transaction = new ListenerTransaction(beans, methods, attribute);
        PositionStore store = transaction.store();
        InboxListener inbox =
                InboxListener.isWanted(endpoint) ? new InboxListener(transaction, wakeUpsOf(store.dataSource())) : null;
        int records = GroupingRules.recordsPerTransaction(endpoint, methods);
        GroupLimit limit =
                records == 1 ? null : new GroupLimit("Listener " + methods.name(), records, System::nanoTime);
        AbstractMessageListenerContainer<?, ?> container = (AbstractMessageListenerContainer<?, ?>) createWrapped(
                endpoint,
                factory,
                inbox == null
                        ? (consumers, consumer, settings) ->
                                new PositionedConsumer<>(consumer, transaction, limit, settings)
                        : inbox::consumer);
        ContainerProperties properties = container.getContainerProperties();
        methods.checkContainer(container, Boolean.TRUE.equals(endpoint.getBatchListener()));
        if (limit != null) {
            GroupingRules.check(methods, transaction, container);
        }
        store.checkIfReachable(methods);

        properties.getKafkaConsumerProperties().setProperty(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        // The container must commit before its next poll. A later commit could pass records that were fetched again.
        properties.setAckMode(ContainerProperties.AckMode.BATCH);
        properties.setSyncCommits(true);
        properties.setAsyncAcks(false);
        // This would commit the fetch position, and so pass records that are fetched but not processed.
        properties.setFixTxOffsets(false);
        // This would keep records across a rewind. An error handler could then seek behind one, beyond the position.
        properties.setPauseImmediate(false);
        properties.setAssignmentCommitOption(ContainerProperties.AssignmentCommitOption.NEVER);
        BooleanSupplier isStopping = () -> !container.isRunning() || JvmExit.hasBegun();
        if (inbox != null) {
            inbox.install(container, methods, isStopping);
            health.watchInbox(inbox.inbox(), store.dataSource());
            guarantees.inbox(endpoint, methods);
            return container;
        }
        // The default handler never gives up on a record, so it can retry a batch as a whole.
        boolean hasOwnHandler = container.getCommonErrorHandler() != null;
        properties.setMessageListener(ExactlyOnceListener.around(
                Objects.requireNonNull(properties.getMessageListener()), transaction, hasOwnHandler, isStopping));
        if (!hasOwnHandler) {
            container.setCommonErrorHandler(RetryForever.handler());
        }
        guarantees.exactlyOnce(endpoint, methods);
        return container;
    }

    /** A {@code SingleConnectionDataSource} has no connection to spare. */
    private InboxWakeUps wakeUpsOf(DataSource source) {
        return wakeUps.computeIfAbsent(source, any -> {
            SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("rowlock-inbox-");
            threads.setDaemon(true);
            return new InboxWakeUps(source, source instanceof SmartDataSource ? never -> {} : threads);
        });
    }

    /**
     * A container keeps the consumer factory that its container factory had when it was created. Other listeners share that container
     * factory, so it gets its own consumer factory back. Only one container is created at a time.
     */
    private synchronized MessageListenerContainer createWrapped(
            KafkaListenerEndpoint endpoint,
            KafkaListenerContainerFactory<?> factory,
            @Nullable ConsumerWrapper wrapper) {
        List<Runnable> restorations = new ArrayList<>();
        try {
            if (factory instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> containers) {
                restorations.add(wrapConsumers(containers, wrapper));
            } else {
                // A decorator, such as that for retry topics, does not reveal which of these it calls.
                for (AbstractKafkaListenerContainerFactory<?, ?, ?> each : beans.getBeansOfType(
                                AbstractKafkaListenerContainerFactory.class, false, false)
                        .values()) {
                    restorations.add(0, wrapConsumers(each, wrapper));
                }
            }
            return super.createListenerContainer(endpoint, factory);
        } finally {
            restorations.forEach(Runnable::run);
        }
    }

    /** Returns the action that undoes it. */
    private static <K, V> Runnable wrapConsumers(
            AbstractKafkaListenerContainerFactory<?, K, V> containers, @Nullable ConsumerWrapper wrapper) {
        ConsumerFactory<? super K, ? super V> consumers = containers.getConsumerFactory();
        if (consumers == null) {
            return () -> {};
        }
        containers.setConsumerFactory(ConsumerWrapper.around(consumers, wrapper));
        return () -> containers.setConsumerFactory(consumers);
    }
}
