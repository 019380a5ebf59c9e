package io.rowlock.spring.listener;

import io.rowlock.positions.GroupLimit;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Properties;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.kafka.config.KafkaListenerEndpoint;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.transaction.TransactionDefinition;

/** Reads {@code rowlock.records-per-transaction}, and rejects a listener whose records could not share a transaction safely. */
final class GroupingRules {

    private static final String PROPERTY = "rowlock.records-per-transaction";

    private GroupingRules() {}

    /** @throws IllegalStateException if the value is invalid */
    static int recordsPerTransaction(KafkaListenerEndpoint endpoint, ListenerMethods methods) {
        Properties properties = endpoint.getConsumerProperties();
        String text =
                properties == null ? "1" : properties.getProperty(PROPERTY, "1").strip();
        int records = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        require(
                records >= 1 && records <= GroupLimit.RECORDS_MAX,
                methods,
                "give a number from 1 to " + GroupLimit.RECORDS_MAX + ", not '" + text + "'");
        return records;
    }

    static void check(
            ListenerMethods methods,
            ListenerTransaction transaction,
            AbstractMessageListenerContainer<?, ?> container) {
        require(
                !(container.getContainerProperties().getMessageListener() instanceof BatchMessageListener),
                methods,
                "a batch already has one transaction. Set max.poll.records instead");
        require(
                Objects.requireNonNull(methods.transaction()).getPropagationBehavior()
                        == TransactionDefinition.PROPAGATION_REQUIRED,
                methods,
                "its transaction needs the propagation REQUIRED");
        require(
                !methods.namesAnErrorHandler(),
                methods,
                "its errorHandler would run inside the failed transaction. Use a CommonErrorHandler");
        require(
                !transaction.store().isRouted(),
                methods,
                "its data source may select another database for each record");
        require(
                new DirectFieldAccessor(container).getPropertyValue("recordInterceptor") == null,
                methods,
                "its container's RecordInterceptor would run inside the transaction of earlier records");
        for (Method method : methods.methods()) {
            TransactionAdvice.before(methods.bean(), method).findFirst().ifPresent(advice -> {
                throw rejection(
                        methods,
                        "an aspect or a retry precedes its transaction, and would run inside that of earlier records: "
                                + advice);
            });
        }
    }

    static void require(boolean holds, ListenerMethods methods, String otherwise) {
        if (!holds) {
            throw rejection(methods, otherwise);
        }
    }

    private static IllegalStateException rejection(ListenerMethods methods, String reason) {
        return new IllegalStateException("Listener " + methods.name() + " cannot use " + PROPERTY + ": " + reason);
    }
}
