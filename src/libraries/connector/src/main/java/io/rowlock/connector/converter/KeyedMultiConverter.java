package io.rowlock.connector.converter;

import io.rowlock.connector.IncomingKafkaRecordMetadata;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.support.KeyedStreams;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import io.smallrye.reactive.messaging.keyed.Keyed;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.inject.Instance;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/**
 * Prepares records for a {@link KeyedMulti}. The runtime groups messages by key after the converters have run. There,
 * one record with a bad key or no payload would fail the streams of all keys, regardless of {@code failure-strategy}.
 * This class calls the same extractor earlier, so that only that record fails. Thread-safe.
 */
final class KeyedMultiConverter {

    /**
     * The first method that takes a channel's payloads as keyed streams.
     *
     * @param method null if only the runtime knows it
     * @param isChained whether it takes the results of another method, and not the records' values
     * @param isAlone whether it is the only one. A converter does not learn for which of several methods it is called
     */
    private record Receiver(@Nullable Method method, boolean isChained, boolean isAlone) {}

    private final RecordConverter records;
    private final ChannelSignatures signatures;
    private final Instance<KeyValueExtractor> extractors;
    private final KeyedStreams streams;
    private final Map<String, Receiver> receivers = new ConcurrentHashMap<>();
    private final Map<String, KeyValueExtractor> selected = new ConcurrentHashMap<>();

    KeyedMultiConverter(
            RecordConverter records,
            ChannelSignatures signatures,
            Instance<KeyValueExtractor> extractors,
            KeyedStreams streams) {
        this.records = records;
        this.signatures = signatures;
        this.extractors = extractors;
        this.streams = streams;
    }

    /**
     * Returns the message with its payload converted, or null if the extracted value is null, which a stream cannot
     * emit.
     *
     * @throws RuntimeException of any kind if the key or the payload cannot be deserialized
     */
    @Nullable
    Message<?> convert(Message<?> in, IncomingKafkaRecordMetadata<?, ?> source) {
        String channel = source.getChannel();
        Receiver receiver = receivers.computeIfAbsent(channel, this::findReceiver);
        Method method = receiver.method();
        if (method == null) {
            return in;
        }
        Type keyType = typeArgument(method, 0);
        Type valueType = typeArgument(method, 1);
        Message<?> readable = receiver.isChained() ? in : in.withPayload(records.value(source, valueType));
        KeyValueExtractor known = selected.get(channel);
        KeyValueExtractor extractor = known == null ? extractor(method, readable, keyType, valueType) : known;
        if (extractor == null) {
            // The runtime finds no extractor either, and reports that.
            return readable;
        }
        Object key = extractor.extractKey(readable, keyType);
        if (extractor.extractValue(readable, valueType) == null) {
            return null;
        }
        // As in the runtime, the first record selects the extractor for the channel.
        selected.putIfAbsent(channel, extractor);
        if (receiver.isAlone()) {
            streams.arrived(method, channel, key, Objects.equals(key, extractor.extractKey(readable, keyType)));
        }
        return readable;
    }

    private Receiver findReceiver(String channel) {
        List<Method> keyed = signatures.downstreamMethods(channel).stream()
                .filter(method -> KeyedStreams.areTakenBy(method)
                        && RecordConverter.rawClass(typeArgument(method, 1)) != Message.class)
                .toList();
        return keyed.isEmpty()
                ? new Receiver(null, false, false)
                : new Receiver(
                        keyed.get(0), !signatures.incomingMethods(channel).contains(keyed.get(0)), keyed.size() == 1);
    }

    private static @Nullable Type typeArgument(Method method, int index) {
        return RecordConverter.typeArgument(method.getGenericParameterTypes()[0], index);
    }

    private @Nullable KeyValueExtractor extractor(
            Method method, Message<?> first, @Nullable Type keyType, @Nullable Type valueType) {
        if (keyType == null || valueType == null) {
            return null;
        }
        Keyed named = method.getParameters()[0].getAnnotation(Keyed.class);
        return named != null
                ? extractors.select(named.value()).get()
                : extractors.stream()
                        .sorted(Comparator.comparingInt(KeyValueExtractor::getPriority))
                        .filter(any -> any.canExtract(first, keyType, valueType))
                        .findFirst()
                        .orElse(null);
    }
}
