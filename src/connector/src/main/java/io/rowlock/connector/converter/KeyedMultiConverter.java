package io.rowlock.connector.converter;

import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.inject.Instance;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Makes of records what a {@link KeyedMulti} can take. The runtime makes its streams behind the converters, where one record that has no
 * readable key, or no payload, would end those of all keys, whatever {@code failure-strategy} says. So the extractor that the runtime will
 * ask is asked here first, where that record alone fails. Thread-safe.
 */
final class KeyedMultiConverter {

    private static final System.Logger LOG = System.getLogger(KeyedMultiConverter.class.getName());

    private final RecordConverter records;
    private final ChannelSignatures signatures;
    private final Instance<KeyValueExtractor> extractors;
    private final Map<String, ChannelGroups> channels = new ConcurrentHashMap<>();

    KeyedMultiConverter(RecordConverter records, ChannelSignatures signatures, Instance<KeyValueExtractor> extractors) {
        this.records = records;
        this.signatures = signatures;
        this.extractors = extractors;
    }

    /**
     * The message with its payload as the method has it; null if that is null, which no stream can take.
     *
     * @param wanted the method's {@code KeyedMulti<K, V>}
     * @throws RuntimeException of any kind if key or payload cannot be read
     */
    @Nullable
    Message<?> convert(Message<?> in, IncomingKafkaRecordMetadata<?, ?> source, Type wanted) {
        Type keyType = RecordConverter.typeArgument(wanted, 0);
        Type valueType = RecordConverter.typeArgument(wanted, 1);
        Message<?> readable = in.withPayload(records.value(source, valueType));
        ChannelGroups streams = channels.get(source.getChannel());
        KeyValueExtractor extractor =
                streams == null ? extractor(source.getChannel(), readable, keyType, valueType) : streams.extractor;
        if (extractor == null) {
            // The runtime finds none either and says so, or the method is one whose types only the runtime knows.
            return readable;
        }
        Object key = extractor.extractKey(readable, keyType);
        if (extractor.extractValue(readable, valueType) == null) {
            return null;
        }
        // As the runtime does, the first record that gets there decides for all.
        channels.computeIfAbsent(source.getChannel(), any -> new ChannelGroups(extractor))
                .trackKey(source.getChannel(), key);
        return readable;
    }

    private @Nullable KeyValueExtractor extractor(
            String channel, Message<?> first, @Nullable Type keyType, @Nullable Type valueType) {
        if (keyType == null || valueType == null) {
            return null;
        }
        Class<? extends KeyValueExtractor> named = signatures.extractor(channel);
        return named != null
                ? extractors.select(named).get()
                : extractors.stream()
                        .sorted(Comparator.comparingInt(KeyValueExtractor::getPriority))
                        .filter(any -> any.canExtract(first, keyType, valueType))
                        .findFirst()
                        .orElse(null);
    }

    /** Those of one channel. */
    private static final class ChannelGroups {

        private final KeyValueExtractor extractor;
        /** Null once there were more than the runtime reads at a time. */
        private @Nullable Set<@Nullable Object> keys = new HashSet<>();

        ChannelGroups(KeyValueExtractor extractor) {
            this.extractor = extractor;
        }

        /** The runtime stops without a word when it has too many streams, so that somebody has to say it. */
        synchronized void trackKey(String channel, @Nullable Object key) {
            int most = Infrastructure.getBufferSizeS();
            if (keys != null && keys.add(key) && keys.size() > most) {
                keys = null;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Channel {0} has had more than {1} keys: it stops if as many of its KeyedMulti do not end. The"
                                + " system property mutiny.buffer-size.s allows more",
                        channel,
                        most);
            }
        }
    }
}
