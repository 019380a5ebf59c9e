package io.rowlock.connector.converter;

import io.rowlock.connector.IncomingKafkaRecordMetadata;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;

/** Finds the arguments of an {@code @Incoming} method for a record that the runtime does not deliver itself. */
public final class MethodArguments {

    private MethodArguments() {}

    /** The first parameter takes the record, and the others take metadata. Throws if the record cannot be deserialized. */
    public static @Nullable Object[] of(Method method, Message<?> message) {
        Type[] types = method.getGenericParameterTypes();
        @Nullable Object[] arguments = new Object[types.length];
        IncomingKafkaRecordMetadata<?, ?> source =
                message.getMetadata(IncomingKafkaRecordMetadata.class).orElseThrow();
        arguments[0] = new RecordConverter().read(source, types[0]);
        for (int i = 1; i < types.length; i++) {
            arguments[i] = RecordConverter.rawClass(types[i]) == Optional.class
                    ? metadata(message, RecordConverter.typeArgument(types[i], 0))
                    : metadata(message, types[i]).orElse(null);
        }
        return arguments;
    }

    private static Optional<?> metadata(Message<?> message, @Nullable Type type) {
        return message.getMetadata(Objects.<Class<?>>requireNonNullElse(RecordConverter.rawClass(type), Object.class));
    }
}
