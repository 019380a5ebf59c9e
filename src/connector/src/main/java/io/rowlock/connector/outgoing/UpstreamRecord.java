package io.rowlock.connector.outgoing;

import io.rowlock.client.IncomingRecord;
import io.rowlock.client.RecordHeader;
import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.compat.SmallRyeMetadata;
import io.rowlock.connector.support.ApiAccess;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * The consumed record that an outgoing message derives from, whichever connector read it.
 *
 * @param key the {@link IncomingRecord} itself if no deserializer has read the key. Its bytes are then copied, because bytes that are
 *     not UTF-8 would not survive a conversion to text
 */
public record UpstreamRecord(@Nullable Object key, List<RecordHeader> headers) {

    /** Returns null for a message that derives from no record. */
    static @Nullable UpstreamRecord of(Message<?> message) {
        IncomingKafkaRecordMetadata<?, ?> source =
                message.getMetadata(IncomingKafkaRecordMetadata.class).orElse(null);
        if (source == null) {
            return ForeignTypes.HAS_SMALLRYE_METADATA ? SmallRyeMetadata.upstream(message) : null;
        }
        return new UpstreamRecord(
                ApiAccess.get().decoderOf(source).defersKeys() ? ApiAccess.get().recordOf(source) : source.getKey(),
                source.getHeaders());
    }
}
