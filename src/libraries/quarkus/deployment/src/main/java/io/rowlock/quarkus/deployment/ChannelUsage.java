package io.rowlock.quarkus.deployment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;
import org.jspecify.annotations.Nullable;

/**
 * A method or an injection point that uses a channel.
 *
 * @param type the declared type that holds the payload, such as {@code Multi<Message<Order>>}
 * @param reply the type of the replies to a request, or null
 * @param isOneResult whether a method returns the type, and that is no stream
 */
record ChannelUsage(
        ClassInfo declaringClass, Type type, @Nullable Type reply, boolean isTransactional, boolean isOneResult) {

    private static final String SMALLRYE = "io.smallrye.reactive.messaging.";
    private static final Set<String> LOOKUPS = Set.of(
            "jakarta.enterprise.inject.Instance", "jakarta.inject.Provider", "io.quarkus.arc.InjectableInstance");

    /** Returns the usages of one channel. */
    static List<ChannelUsage> find(IndexView index, RowlockChannelBuildItem channel) {
        List<ChannelUsage> usages = new ArrayList<>();
        for (AnnotationInstance annotation :
                annotations(index, channel.isIncoming() ? Incoming.class : Outgoing.class, channel)) {
            MethodInfo method = annotation.target().asMethod();
            if (!method.isSynthetic()) {
                usages.add(new ChannelUsage(
                        method.declaringClass(),
                        channel.isIncoming() ? consumed(method) : produced(method),
                        null,
                        false,
                        !channel.isIncoming() && !RecordType.isStream(method.returnType())));
            }
        }
        for (AnnotationInstance annotation : annotations(index, Channel.class, channel)) {
            AnnotationTarget target = annotation.target();
            if (target.kind() == AnnotationTarget.Kind.FIELD) {
                addInjection(
                        usages,
                        channel,
                        target.asField().declaringClass(),
                        target.asField().type());
            } else if (target.kind() == AnnotationTarget.Kind.METHOD_PARAMETER) {
                addInjection(
                        usages,
                        channel,
                        target.asMethodParameter().method().declaringClass(),
                        target.asMethodParameter().type());
            }
        }
        return usages;
    }

    private static List<AnnotationInstance> annotations(
            IndexView index, Class<?> type, RowlockChannelBuildItem channel) {
        Stream<AnnotationInstance> repeated =
                index.getAnnotations(SMALLRYE + "annotations." + type.getSimpleName() + "s").stream()
                        .flatMap(container -> Arrays.stream(container.value().asNestedArray())
                                .map(each ->
                                        AnnotationInstance.create(each.name(), container.target(), each.values())));
        return Stream.concat(index.getAnnotations(type).stream(), repeated)
                .filter(each -> each.value().asString().equals(channel.name()))
                .toList();
    }

    /** A method without parameters returns a subscriber or a processor. */
    private static Type consumed(MethodInfo method) {
        return method.parametersCount() == 0 ? method.returnType() : method.parameterType(0);
    }

    /** The result type of a suspending Kotlin function is in its last parameter. */
    private static Type produced(MethodInfo method) {
        return method.parameterTypes().stream()
                .filter(type -> type.name().toString().equals("kotlin.coroutines.Continuation"))
                .findAny()
                .orElse(method.returnType());
    }

    private static void addInjection(
            List<ChannelUsage> usages, RowlockChannelBuildItem channel, ClassInfo owner, Type type) {
        List<Type> arguments = RecordType.arguments(type);
        if (arguments.isEmpty()) {
            return;
        }
        String name = type.name().toString();
        boolean isRequest = name.endsWith("RequestReply");
        boolean isTransactional = name.endsWith(".KafkaTransactions");
        boolean isEmitter = isRequest || isTransactional || name.endsWith("Emitter");
        if (LOOKUPS.contains(name)) {
            addInjection(usages, channel, owner, arguments.get(0));
        } else if (isEmitter != channel.isIncoming()) {
            usages.add(new ChannelUsage(
                    owner,
                    isEmitter ? arguments.get(0) : type,
                    isRequest ? arguments.get(1) : null,
                    isTransactional,
                    false));
        }
    }
}
