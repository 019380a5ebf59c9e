package io.rowlock.spring.listener;

import io.rowlock.positions.Positions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.FailedRecordProcessor;
import org.springframework.kafka.listener.RetryListener;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.ExponentialBackOff;

/** The error handling of a container without its own handler. Spring's default would skip a record after ten attempts. */
final class RetryForever implements RetryListener {

    private static final Log LOG = LogFactory.getLog(RetryForever.class);

    private RetryForever() {}

    /** Its class tells it from an application's handler. */
    static final class Handler extends DefaultErrorHandler {
        private Handler(BackOff backOff) {
            super(backOff);
        }
    }

    static DefaultErrorHandler handler() {
        return withoutLimit(Handler::new);
    }

    /** With Kafka transactions, a processor has the handler's job. The container does not reveal whether the application has set it. */
    static void replaceDefaultProcessor(AbstractMessageListenerContainer<?, ?> container) {
        Object processor = container.getAfterRollbackProcessor();
        if (processor.getClass() == DefaultAfterRollbackProcessor.class
                && settings(processor).equals(settings(new DefaultAfterRollbackProcessor<>()))) {
            container.setAfterRollbackProcessor(withoutLimit(DefaultAfterRollbackProcessor<Object, Object>::new));
        }
    }

    /** Returns the backoff and the recoverer's class. If Spring renames their fields, the result equals no other. */
    private static List<?> settings(Object processor) {
        DirectFieldAccessor fields = new DirectFieldAccessor(processor);
        String recoverer = "failureTracker.recoverer";
        if (!fields.isReadableProperty("backOff") || !fields.isReadableProperty(recoverer)) {
            return List.of(processor);
        }
        return Arrays.asList(
                fields.getPropertyValue("backOff"),
                Objects.requireNonNull(fields.getPropertyValue(recoverer)).getClass());
    }

    private static <P extends FailedRecordProcessor> P withoutLimit(Function<BackOff, P> constructor) {
        ExponentialBackOff backOff = new ExponentialBackOff(Positions.BACKOFF_MIN_MILLIS, 2);
        backOff.setMaxInterval(Positions.BACKOFF_MAX_MILLIS);
        P processor = constructor.apply(backOff);
        processor.setClassifications(Map.of(), true);
        processor.setRetryListeners(new RetryForever());
        return processor;
    }

    @Override
    public void failedDelivery(ConsumerRecord<?, ?> record, @Nullable Exception failure, int attempt) {
        LOG.warn(
                "Attempt " + attempt + " for offset " + record.offset() + " of " + record.topic() + "-"
                        + record.partition() + " failed, and is retried",
                failure);
    }

    @Override
    public void failedDelivery(ConsumerRecords<?, ?> records, Exception failure, int attempt) {
        LOG.warn("Attempt " + attempt + " for a batch of " + records.partitions() + " failed, and is retried", failure);
    }
}
