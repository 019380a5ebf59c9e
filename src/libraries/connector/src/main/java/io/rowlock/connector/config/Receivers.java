package io.rowlock.connector.config;

import io.rowlock.connector.KafkaTransactions;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;

/** What the signatures of a channel's methods and injection points say about its acks. */
public final class Receivers {

    private static final Pattern STREAM =
            Pattern.compile("[\\w.]*[.$](\\w*Multi|(Publisher|Processor|Subscriber)(Builder)?)(<.*)?");
    private static final Pattern MESSAGE = Pattern.compile("\\b(messaging\\.Message|\\w*KafkaRecord(Batch)?)\\b");

    private final String channel;
    private final ChannelSignatures signatures;

    /** The channel's methods, and those that their results reach. */
    private final List<Method> methods;

    public Receivers(String channel, ChannelSignatures signatures) {
        this.channel = TopicSelection.baseChannelName(channel);
        this.signatures = signatures;
        this.methods = signatures.downstreamMethods(channel);
    }

    /** Whether the runtime acknowledges payloads as they enter a stream, although the application has not requested that. */
    public boolean acknowledgeEarly() {
        return methods.stream().anyMatch(Receivers::acknowledgesEarly) || hasInjectedPayloads();
    }

    /** The standard's default for a method that turns payloads into a stream. */
    static boolean acknowledgesEarly(Method method) {
        Type input =
                method.getParameterCount() > 0 ? method.getGenericParameterTypes()[0] : method.getGenericReturnType();
        return !method.isAnnotationPresent(Acknowledgment.class)
                && !MethodChannels.outgoing(method).isEmpty()
                && isStream(method.getGenericReturnType())
                && !isMessage(input);
    }

    private boolean hasInjectedPayloads() {
        return injectedStreams().anyMatch(type -> !isMessage(type));
    }

    private Stream<Type> injectedStreams() {
        return Stream.concat(Stream.of(channel), outgoing())
                .flatMap(name -> signatures.injectedTypes(name).stream())
                .filter(Receivers::isStream);
    }

    private Stream<String> outgoing() {
        return methods.stream().flatMap(method -> MethodChannels.outgoing(method).stream());
    }

    /** The methods whose annotation accepts the loss of records in a crash. */
    public List<String> atMostOnceMethods() {
        return methods.stream()
                .filter(method -> method.isAnnotationPresent(Acknowledgment.class)
                        && method.getAnnotation(Acknowledgment.class).value() == Acknowledgment.Strategy.PRE_PROCESSING)
                .map(Method::getName)
                .toList();
    }

    /** The last channels that the results pass. Empty if results also leave through an injected stream, where nobody acknowledges them. */
    public Set<String> lastChannels() {
        return hasInjectedPayloads()
                ? Set.of()
                : outgoing()
                        .filter(name -> signatures.incomingMethods(name).stream()
                                        .anyMatch(method ->
                                                MethodChannels.outgoing(method).isEmpty())
                                || signatures.incomingMethods(name).isEmpty())
                        .collect(Collectors.toSet());
    }

    /** Whether the runtime acknowledges every message by itself, so that no ack waits for later records. */
    public boolean settleEachMessage() {
        return injectedStreams().findAny().isEmpty()
                && methods.stream()
                        .allMatch(method -> method.getParameterCount() > 0
                                && !method.isAnnotationPresent(Acknowledgment.class)
                                && !isStream(method.getGenericParameterTypes()[0])
                                && !isMessage(method.getGenericParameterTypes()[0]));
    }

    /** Whether a method takes messages in a bean that has {@link KafkaTransactions}, which commit their offsets. */
    public boolean commitInTransactions() {
        return methods.stream()
                .filter(method ->
                        isMessage(method.getParameterCount() == 0 ? void.class : method.getGenericParameterTypes()[0]))
                .flatMap(method -> ChannelSignatures.members(method.getDeclaringClass()::getDeclaredFields))
                .anyMatch(field -> field.getType() == KafkaTransactions.class);
    }

    private static boolean isStream(Type type) {
        return STREAM.matcher(type.getTypeName()).matches();
    }

    private static boolean isMessage(Type type) {
        return MESSAGE.matcher(type.getTypeName()).find();
    }
}
