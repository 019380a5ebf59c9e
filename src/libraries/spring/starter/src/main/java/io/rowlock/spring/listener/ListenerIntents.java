package io.rowlock.spring.listener;

import io.rowlock.spring.OutboxTemplate;
import io.rowlock.spring.listener.ReachableCalls.Call;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionOperations;

/** Fails the start for a listener whose code suggests another guarantee than it has, unless a property states the intent. */
final class ListenerIntents {

    private static final String OUTBOX = "rowlock.outbox";

    private final ConfigurableListableBeanFactory beans;

    ListenerIntents(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    void checkAtLeastOnce(KafkaListenerEndpoint endpoint, ListenerMethods methods) {
        if (ListenerMethods.isFalse(endpoint, ListenerMethods.SWITCH)) {
            return;
        }
        for (Call call : new ReachableCalls(beans).from(methods)) {
            if (startsTransaction(call) || call.type() == OutboxTemplate.class) {
                throw new IllegalStateException("Listener " + methods.name() + " calls " + call
                        + ", but is not @Transactional itself. " + GuaranteeLog.ADVICE);
            }
        }
    }

    void checkExactlyOnce(KafkaListenerEndpoint endpoint, ListenerMethods methods) {
        if (ListenerMethods.isFalse(endpoint, OUTBOX)) {
            return;
        }
        for (Call call : new ReachableCalls(beans).from(methods)) {
            if ((KafkaOperations.class.isAssignableFrom(call.type()) || Producer.class.isAssignableFrom(call.type()))
                    && call.method().getName().matches("send.*|executeInTransaction")) {
                throw new IllegalStateException("Listener " + methods.name() + " is exactly-once, but calls " + call
                        + ", which publishes a record even if the transaction rolls back. To send it with the commit,"
                        + " use OutboxTemplate. To send it at once, add properties = \"" + OUTBOX
                        + "=false\" to its @KafkaListener");
            }
        }
    }

    private boolean startsTransaction(Call call) {
        if (TransactionOperations.class.isAssignableFrom(call.type())) {
            return call.method().getName().startsWith("execute");
        }
        String name = call.beanName();
        TransactionAdvice advice = name != null && beans.containsSingleton(name)
                ? TransactionAdvice.of(beans.getBean(name), call.method())
                : null;
        TransactionAttribute attribute = advice != null
                ? advice.attribute()
                : ListenerMethods.ANNOTATIONS.getTransactionAttribute(call.method(), call.type());
        return attribute != null && ListenerMethods.startsWritingTransaction(attribute);
    }
}
