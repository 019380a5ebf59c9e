package io.rowlock.spring.listener;

import io.rowlock.positions.JvmExit;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/** Gives the container of each transactional listener a {@link PositionedConsumer} and an {@link ExactlyOnceListener}, or an {@link InboxListener}. */
public final class ExactlyOnceRegistry extends KafkaListenerEndpointRegistry {

    private final BeanFactory beans;
    private final GuaranteeLog guarantees;

    ExactlyOnceRegistry(BeanFactory beans, GuaranteeLog guarantees) {
        this.beans = beans;
        this.guarantees = guarantees;
    }

    @Override
    protected MessageListenerContainer createListenerContainer(
            KafkaListenerEndpoint endpoint, KafkaListenerContainerFactory<?> factory) {
        ListenerMethods methods = ListenerMethods.of(endpoint);
        TransactionAttribute transaction = ListenerMethods.isSwitchedOff(endpoint) ? null : methods.transaction();
        boolean hasInbox = InboxListener.isWanted(endpoint);
        if (transaction == null) {
            Assert.state(
                    !hasInbox,
                    () -> "Listener " + endpoint.getId() + " has an inbox, so it needs @Transactional, without "
                            + ListenerMethods.SWITCH + "=false");
            MessageListenerContainer plain = super.createListenerContainer(endpoint, factory);
            guarantees.atLeastOnce(endpoint, methods, plain);
            return plain;
        }
        if (!(factory instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> containers)) {
            throw methods.rejection("it has retry topics, a share consumer or a custom container factory");
        }
        PositionStore store = new PositionStore(
                beans.getBean(DataSource.class), new TransactionTemplate(manager(transaction), transaction));
        InboxListener inbox = hasInbox ? new InboxListener(store) : null;
        AbstractMessageListenerContainer<?, ?> container = createWrapped(
                endpoint,
                containers,
                inbox == null
                        ? (consumers, consumer, settings) -> new PositionedConsumer<>(consumer, store, settings)
                        : inbox::consumer);
        ContainerProperties properties = container.getContainerProperties();
        methods.checkContainer(container, Boolean.TRUE.equals(endpoint.getBatchListener()));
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
            guarantees.inbox(endpoint, methods);
            return container;
        }
        // The default handler never gives up on a record, so it can retry a batch as a whole.
        boolean hasOwnHandler = container.getCommonErrorHandler() != null;
        properties.setMessageListener(ExactlyOnceListener.around(
                Objects.requireNonNull(properties.getMessageListener()), store, hasOwnHandler, isStopping));
        if (!hasOwnHandler) {
            container.setCommonErrorHandler(RetryForever.handler());
        }
        guarantees.exactlyOnce(endpoint, methods);
        return container;
    }

    private PlatformTransactionManager manager(TransactionAttribute transaction) {
        String qualifier = transaction.getQualifier();
        return qualifier != null && StringUtils.hasText(qualifier)
                ? BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, PlatformTransactionManager.class, qualifier)
                : beans.getBean(PlatformTransactionManager.class);
    }

    /**
     * A container keeps the consumer factory that its container factory had when it was created. Other listeners share that container
     * factory, so it gets its own consumer factory back. The registry creates one container at a time.
     */
    private <K, V> AbstractMessageListenerContainer<?, ?> createWrapped(
            KafkaListenerEndpoint endpoint,
            AbstractKafkaListenerContainerFactory<?, K, V> containers,
            ConsumerWrapper wrapper) {
        ConsumerFactory<? super K, ? super V> consumers = Objects.requireNonNull(containers.getConsumerFactory());
        containers.setConsumerFactory(wrapper.around(consumers));
        try {
            return (AbstractMessageListenerContainer<?, ?>) super.createListenerContainer(endpoint, containers);
        } finally {
            containers.setConsumerFactory(consumers);
        }
    }
}
