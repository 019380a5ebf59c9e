package io.rowlock.spring.listener;

import io.rowlock.positions.SqlFailures;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.util.ReflectionUtils;

/** Names the bad record of an at-least-once listener's batch. Spring's error handler would otherwise give up on all of its records. */
final class AtLeastOnceBatches {

    private AtLeastOnceBatches() {}

    static Object around(Object listener) {
        return ListenerProxy.of(listener, (onMessage, arguments) -> {
            try {
                ReflectionUtils.invokeMethod(onMessage, listener, arguments);
            } catch (RuntimeException e) {
                // An acknowledgment stands for the whole batch, so a part must not receive it.
                if ((arguments.length > 1 && arguments[1] instanceof Acknowledgment)
                        || FailedBatch.namedRecord(e).isPresent()
                        || SqlFailures.isTransient(e)) {
                    throw e;
                }
                retryInParts(listener, onMessage, arguments, e);
            }
        });
    }

    private static void retryInParts(Object listener, Method onMessage, Object[] arguments, RuntimeException first) {
        AtomicReference<RuntimeException> last = new AtomicReference<>(first);
        List<ConsumerRecord<Object, Object>> batch = Batches.asList(arguments[0]);
        if (batch.isEmpty()) {
            throw first;
        }
        FailedBatch.processUntilBadRecord(batch, part -> {
                    Object[] forPart = arguments.clone();
                    forPart[0] = Batches.like(arguments[0], part);
                    try {
                        ReflectionUtils.invokeMethod(onMessage, listener, forPart);
                    } catch (RuntimeException e) {
                        last.set(e);
                        throw e;
                    }
                })
                .ifPresent(bad -> {
                    throw new BatchListenerFailedException("The record fails on its own", last.get(), bad);
                });
    }
}
