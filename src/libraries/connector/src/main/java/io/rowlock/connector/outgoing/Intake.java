package io.rowlock.connector.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.client.OutgoingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.ScheduledDelivery;
import io.rowlock.connector.config.TopicSelection;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Redirects the record of a message with {@link ScheduledDelivery} to its topic's intake. */
final class Intake {

    private Intake() {}

    static String of(String topic) {
        return TopicSelection.schedulingTopic(topic);
    }

    /** @param partition null to partition by the key */
    static OutgoingRecord cancellation(String topic, @Nullable Integer partition, byte @Nullable [] key, String id) {
        return new OutgoingRecord(
                of(topic), partition, null, key, null, List.of(new RecordHeader("rowlock-cancel", id.getBytes(UTF_8))));
    }

    /**
     * Returns the record to send. The serializers have already run, so their schemas are those of the final topic.
     *
     * @throws IllegalArgumentException if the record has a field that the intake would lose
     */
    static OutgoingRecord route(Message<?> message, OutgoingRecord record) {
        ScheduledDelivery delivery =
                message.getMetadata(ScheduledDelivery.class).orElse(null);
        if (delivery == null) {
            return record;
        }
        if (record.partition() != null || record.timestampMillis() != null) {
            throw new IllegalArgumentException(
                    "A scheduled record for topic " + record.topic()
                            + " sets a partition or a timestamp, which the intake cannot keep. Remove it, and use a channel without partitioner.class");
        }
        List<RecordHeader> headers = new ArrayList<>(record.headers());
        headers.add(new RecordHeader("rowlock-due", delivery.getDue().toString().getBytes(UTF_8)));
        String id = delivery.getId();
        if (id != null) {
            headers.add(new RecordHeader("rowlock-schedule-id", id.getBytes(UTF_8)));
        }
        return new OutgoingRecord(of(record.topic()), null, null, record.key(), record.value(), headers);
    }
}
