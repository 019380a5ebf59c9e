package io.rowlock.quarkus.deployment;

import java.util.List;
import java.util.Set;
import org.jboss.jandex.DotName;
import org.jboss.jandex.PrimitiveType;
import org.jboss.jandex.Type;
import org.jspecify.annotations.Nullable;

/**
 * The key and value types in the signature of a method or an injection point.
 *
 * @param key null if the signature does not declare it
 * @param value null if the signature does not declare it
 */
record RecordType(@Nullable Type key, @Nullable Type value, boolean isBatch) {

    private static final String OWN = "io.rowlock.connector.";
    private static final String MESSAGING = "org.eclipse.microprofile.reactive.messaging.";
    private static final String OPERATORS = "org.eclipse.microprofile.reactive.streams.operators.";
    private static final String SMALLRYE = "io.smallrye.reactive.messaging.";
    private static final String KAFKA = "org.apache.kafka.clients.";

    /** Types whose first argument is the payload, or another wrapper. */
    private static final Set<String> WRAPPERS = Set.of(
            MESSAGING + "Message",
            SMALLRYE + "GenericPayload",
            "io.smallrye.mutiny.Uni",
            "io.smallrye.mutiny.Multi",
            "io.smallrye.mutiny.operators.multi.split.MultiSplitter",
            "java.util.concurrent.CompletionStage",
            "java.util.concurrent.CompletableFuture",
            "java.util.concurrent.Flow$Publisher",
            "java.util.concurrent.Flow$Subscriber",
            "org.reactivestreams.Publisher",
            "org.reactivestreams.Subscriber",
            OPERATORS + "PublisherBuilder",
            OPERATORS + "SubscriberBuilder",
            "kotlin.coroutines.Continuation",
            "kotlinx.coroutines.flow.Flow");

    /** Types whose arguments are the incoming and the outgoing type. */
    private static final Set<String> PROCESSORS = Set.of(
            "java.util.concurrent.Flow$Processor", "org.reactivestreams.Processor", OPERATORS + "ProcessorBuilder");

    private static final Set<String> RECORDS = Set.of(
            OWN + "Record",
            OWN + "ConsumerRecord",
            OWN + "ProducerRecord",
            OWN + "IncomingKafkaRecord",
            SMALLRYE + "keyed.KeyedMulti",
            SMALLRYE + "kafka.Record",
            SMALLRYE + "kafka.KafkaRecord",
            SMALLRYE + "kafka.OutgoingKafkaRecord",
            KAFKA + "consumer.ConsumerRecord",
            KAFKA + "producer.ProducerRecord");

    private static final Set<String> BATCHES = Set.of(OWN + "ConsumerRecords", KAFKA + "consumer.ConsumerRecords");
    private static final Set<String> UNTYPED =
            Set.of(SMALLRYE + "Targeted", SMALLRYE + "TargetedMessages", "java.lang.Void", "void");
    private static final RecordType UNKNOWN = new RecordType(null, null, false);

    /** @param listIsBatch whether a {@code List}, or another container in a result, holds the payloads of several records, and is not one payload */
    static RecordType of(Type declared, boolean isIncoming, boolean listIsBatch) {
        Type type = declared.kind() == Type.Kind.WILDCARD_TYPE ? bound(declared) : declared;
        String name = type.name().toString();
        List<Type> arguments = arguments(type);
        if (WRAPPERS.contains(name) || PROCESSORS.contains(name)) {
            int index = PROCESSORS.contains(name) && !isIncoming ? 1 : 0;
            return arguments.isEmpty() ? UNKNOWN : of(arguments.get(index), isIncoming, listIsBatch);
        }
        if (RECORDS.contains(name) || BATCHES.contains(name)) {
            return arguments.isEmpty()
                    ? new RecordType(null, null, BATCHES.contains(name))
                    : new RecordType(known(arguments.get(0)), known(arguments.get(1)), BATCHES.contains(name));
        }
        // The generic types of java.util with one argument are its collections and Optional.
        boolean hasElements = isIncoming ? name.equals(List.class.getName()) : name.matches("java\\.util\\.\\w+");
        if (listIsBatch && hasElements && arguments.size() == 1) {
            RecordType element = of(arguments.get(0), isIncoming, false);
            return new RecordType(element.key(), element.value(), true);
        }
        return new RecordType(null, known(type), false);
    }

    static boolean isStream(Type type) {
        return type.name()
                .toString()
                .matches(".*[.$](\\w*Multi|MultiSplitter|Flow|(Publisher|Processor|Subscriber)(Builder)?)");
    }

    static List<Type> arguments(Type type) {
        return type.kind() == Type.Kind.PARAMETERIZED_TYPE
                ? type.asParameterizedType().arguments()
                : List.of();
    }

    /** Returns the wildcard itself if it has no bound. */
    private static Type bound(Type wildcard) {
        Type lower = wildcard.asWildcardType().superBound();
        Type upper = wildcard.asWildcardType().extendsBound();
        if (lower != null) {
            return lower;
        }
        return upper.name().equals(DotName.OBJECT_NAME) ? wildcard : upper;
    }

    private static @Nullable Type known(Type type) {
        return switch (type.kind()) {
            case PRIMITIVE -> PrimitiveType.box(type.asPrimitiveType());
            case CLASS, ARRAY, PARAMETERIZED_TYPE ->
                UNTYPED.contains(type.name().toString()) ? null : type;
            default -> null;
        };
    }
}
