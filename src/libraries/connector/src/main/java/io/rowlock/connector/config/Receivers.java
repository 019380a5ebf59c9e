package io.rowlock.connector.config;

import io.rowlock.connector.KafkaTransactions;
import io.rowlock.connector.support.KeyedStreams;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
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
            Pattern.compile("[\\w.]*[.$](\\w*Multi|MultiSplitter|(Publisher|Processor|Subscriber)(Builder)?)(<.*)?");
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

    /** @throws IllegalArgumentException if {@link KeyedStreams} cannot tell for which method a payload waits, so that a crash would lose it */
    public void checkKeyedStreams() {
        List<Method> keyed = methods.stream()
                .filter(method -> KeyedStreams.areTakenBy(method) && !isMessage(method.getGenericParameterTypes()[0]))
                .toList();
        if (keyed.size() > 1 && keyed.stream().anyMatch(Receivers::acknowledgesEarly)) {
            throw new IllegalArgumentException(
                    "Channel " + channel + " feeds several methods that take a KeyedMulti of payloads: "
                            + keyed.stream().map(Method::getName).sorted().toList()
                            + ". A crash would lose the records that wait for a stream. Give each method its own channel, or take and"
                            + " return messages. To accept that loss, annotate each with @Acknowledgment(PRE_PROCESSING)");
        }
    }

    /** The default for a method that returns a stream, unless it both takes and returns messages. */
    static boolean acknowledgesEarly(Method method) {
        Type returned = method.getGenericReturnType();
        if (method.isAnnotationPresent(Acknowledgment.class)
                || MethodChannels.outgoing(method).isEmpty()
                || !isStream(returned)
                || ResultShapes.isCollected(method)) {
            return false;
        }
        if (method.getParameterCount() == 0) {
            return !(returned instanceof ParameterizedType processor
                    && isMessage(processor.getActualTypeArguments()[0]));
        }
        Type input = method.getGenericParameterTypes()[0];
        return !isMessage(input) || (isStream(input) && !isMessage(returned));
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
                .filter(method -> hasStrategy(method, Acknowledgment.Strategy.PRE_PROCESSING))
                .map(Method::getName)
                .toList();
    }

    /**
     * The channels that carry results of early acknowledged records. A nack there does not reach the record.
     *
     * @param isEachMethodEarly whether the runtime acknowledges a record when any method returns
     */
    public Set<String> resultChannels(boolean isEachMethodEarly) {
        return methods.stream()
                .filter(method -> isEachMethodEarly || acknowledgesEarly(method))
                .flatMap(method -> MethodChannels.outgoing(method).stream())
                .flatMap(first -> Stream.concat(
                        Stream.of(first),
                        signatures.downstreamMethods(first).stream()
                                .flatMap(method -> MethodChannels.outgoing(method).stream())))
                .filter(name -> signatures.downstreamMethods(name).stream()
                        .noneMatch(method -> hasStrategy(method, Acknowledgment.Strategy.NONE)))
                .collect(Collectors.toSet());
    }

    /** Those of the given channels from which results reach no further method's stream. Empty if an injected stream takes payloads. */
    public Set<String> lastOf(Set<String> channels) {
        return channels.stream()
                .filter(name -> !hasInjectedPayloads()
                        && signatures.incomingMethods(name).stream()
                                .allMatch(method ->
                                        MethodChannels.outgoing(method).isEmpty()))
                .collect(Collectors.toSet());
    }

    private static boolean hasStrategy(Method method, Acknowledgment.Strategy strategy) {
        Acknowledgment annotation = method.getAnnotation(Acknowledgment.class);
        return annotation != null && annotation.value() == strategy;
    }

    /** Whether the runtime acknowledges every message by itself, so that no ack waits for later records. */
    public boolean settleEachMessage() {
        return !methods.isEmpty()
                && injectedStreams().findAny().isEmpty()
                && methods.stream()
                        .allMatch(method -> method.getParameterCount() > 0
                                && !method.isAnnotationPresent(Acknowledgment.class)
                                && !isStream(method.getGenericParameterTypes()[0])
                                && !isMessage(method.getGenericParameterTypes()[0]));
    }

    /** Whether a method takes messages, and the application has {@link KafkaTransactions}, which commit their offsets. */
    public boolean commitInTransactions() {
        return methods.stream()
                        .anyMatch(method ->
                                method.getParameterCount() > 0 && isMessage(method.getGenericParameterTypes()[0]))
                && signatures.injectedTypes().stream()
                        .anyMatch(type -> type.getTypeName().startsWith(KafkaTransactions.class.getName()));
    }

    static boolean isStream(Type type) {
        return STREAM.matcher(type.getTypeName()).matches();
    }

    private static boolean isMessage(Type type) {
        return MESSAGE.matcher(type.getTypeName()).find();
    }
}
