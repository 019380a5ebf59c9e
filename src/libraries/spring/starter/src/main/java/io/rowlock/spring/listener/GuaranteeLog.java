package io.rowlock.spring.listener;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Logs each listener's guarantee, and stops an at-least-once listener that would commit a database transaction. That concerns the calls
 * that {@link ListenerIntents} cannot see at the start, such as those of event listeners. Thread-safe.
 */
public final class GuaranteeLog implements BeanPostProcessor {

    private static final Log LOG = LogFactory.getLog(GuaranteeLog.class);

    static final String ADVICE = "After a crash or a rebalance, its SQL and its outbox records can repeat."
            + " Put @Transactional on the listener's own method. To accept repeats, add properties = \""
            + ListenerMethods.SWITCH + "=false\" to its @KafkaListener";

    private record Watched(String name, ListenerMethods methods, MessageListenerContainer container) {}

    /** Unlike an exception, it stops the consumer and fails the liveness. An error handler would give up each record in turn. */
    private static final class UnclearIntentError extends Error {

        private static final long serialVersionUID = 1L;

        UnclearIntentError(String message) {
            super(message);
        }
    }

    private final Set<Watched> watched = ConcurrentHashMap.newKeySet();

    void exactlyOnce(KafkaListenerEndpoint endpoint, ListenerMethods methods) {
        LOG.info(name(endpoint, methods) + " is exactly-once: its position commits with its SQL");
    }

    void inbox(KafkaListenerEndpoint endpoint, ListenerMethods methods) {
        LOG.info(name(endpoint, methods) + " is exactly-once: each transaction takes a record from its inbox");
    }

    void atLeastOnce(KafkaListenerEndpoint endpoint, ListenerMethods methods, MessageListenerContainer container) {
        String name = name(endpoint, methods);
        if (ListenerMethods.isFalse(endpoint, ListenerMethods.SWITCH)) {
            LOG.info(name + " is at-least-once: it has " + ListenerMethods.SWITCH + "=false");
            return;
        }
        LOG.info(name + " is at-least-once: it has no @Transactional");
        // Only these containers mark their threads with the group.
        if (container instanceof AbstractMessageListenerContainer
                && !methods.methods().isEmpty()) {
            watched.add(new Watched(name, methods, container));
        }
    }

    private static String name(KafkaListenerEndpoint endpoint, ListenerMethods methods) {
        return "Listener "
                + (methods.methods().isEmpty() ? endpoint.getId() : methods.name() + " (" + endpoint.getId() + ")");
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        if (bean instanceof AbstractPlatformTransactionManager manager) {
            // The application may have set an immutable list.
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.add(new TransactionExecutionListener() {
                /** The manager rolls back if this throws. Before the begin, nothing tells that the transaction is a database's. */
                @Override
                public void beforeCommit(TransactionExecution transaction) {
                    if (!transaction.isReadOnly()) {
                        rejectCallingListener();
                    }
                }
            });
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    private void rejectCallingListener() {
        String group = KafkaUtils.getConsumerGroupId();
        if (group == null
                || TransactionSynchronizationManager.getResourceMap().keySet().stream()
                        .noneMatch(DataSource.class::isInstance)) {
            return;
        }
        for (Watched listener : watched) {
            if (group.equals(listener.container().getGroupId())
                    && listener.methods().isOnTheStack()) {
                throw new UnclearIntentError(
                        listener.name() + " starts a database transaction, but is not exactly-once. " + ADVICE);
            }
        }
    }
}
