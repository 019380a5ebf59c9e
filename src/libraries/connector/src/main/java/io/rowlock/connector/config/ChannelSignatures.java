package io.rowlock.connector.config;

import io.rowlock.connector.Record;
import io.rowlock.connector.compat.Members;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import io.smallrye.reactive.messaging.keyed.Keyed;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.jspecify.annotations.Nullable;

/**
 * Finds the methods and injection points that use a channel, and their generic types. The runtime passes only the raw
 * class to a converter: {@link Record} for a {@code Record<Integer, Order>}. Thread-safe.
 */
public final class ChannelSignatures {

    private final BeanManager beans;
    private final Map<String, Type> completed = new ConcurrentHashMap<>();

    /** The methods of all channels, once they were needed. */
    private volatile @Nullable List<Method> annotated;

    public ChannelSignatures(BeanManager beans) {
        this.beans = beans;
    }

    /**
     * Returns {@code wanted} with the type arguments from the channel's method, or unchanged if it needs none or no
     * method matches.
     */
    public Type genericType(String channel, Type wanted) {
        return wanted instanceof Class<?> type && type.getTypeParameters().length > 0
                ? completed.computeIfAbsent(channel + " " + type.getName(), any -> {
                    Parameter parameter = find(channel, type);
                    return parameter == null ? type : parameter.getParameterizedType();
                })
                : wanted;
    }

    /** Returns the extractor that the channel's method selects with {@link Keyed}, or null. */
    public @Nullable Class<? extends KeyValueExtractor> extractor(String channel) {
        Parameter parameter = find(channel, KeyedMulti.class);
        Keyed keyed = parameter == null ? null : parameter.getAnnotation(Keyed.class);
        return keyed == null ? null : keyed.value();
    }

    /** The methods that read a channel. */
    public List<Method> incomingMethods(String channel) {
        String name = TopicSelection.baseChannelName(channel);
        return methods(method -> MethodChannels.incoming(method).contains(name));
    }

    /** The methods that read a channel, and those that their results reach through channels in memory. */
    public List<Method> downstreamMethods(String channel) {
        List<Method> found = new ArrayList<>(incomingMethods(channel));
        for (int i = 0; i < found.size(); i++) {
            for (String next : MethodChannels.outgoing(found.get(i))) {
                incomingMethods(next).stream()
                        .filter(method -> !found.contains(method))
                        .forEach(found::add);
            }
        }
        return found;
    }

    /** The methods that write to a channel. */
    public List<Method> outgoingMethods(String channel) {
        return methods(method -> MethodChannels.outgoing(method).contains(channel));
    }

    private List<Method> methods(Predicate<Method> wanted) {
        List<Method> all = annotated;
        if (all == null) {
            all = findAnnotated();
            annotated = all;
        }
        return all.stream().filter(wanted).toList();
    }

    private List<Method> findAnnotated() {
        return beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .flatMap(bean -> Stream.concat(
                        Members.of(bean.getBeanClass()::getDeclaredMethods),
                        Members.of(bean.getBeanClass()::getMethods)))
                .filter(method -> !method.isBridge())
                .filter(method -> !MethodChannels.incoming(method).isEmpty()
                        || !MethodChannels.outgoing(method).isEmpty())
                .distinct()
                .toList();
    }

    /** The types through which methods and injection points receive the messages of a channel. */
    public List<Type> consumedTypes(String channel) {
        List<Type> types = new ArrayList<>(injectedTypes(TopicSelection.baseChannelName(channel)));
        for (Method method : incomingMethods(channel)) {
            types.addAll(List.of(method.getGenericParameterTypes()));
            // A method without parameters returns a subscriber or a processor.
            if (method.getParameterCount() == 0
                    && method.getGenericReturnType() instanceof ParameterizedType returned) {
                types.add(returned.getActualTypeArguments()[0]);
            }
        }
        return types;
    }

    /** The types of the fields and parameters into which a channel is injected. */
    public List<Type> injectedTypes(String channel) {
        return injectedTypes(channel::equals);
    }

    /** Like {@link #injectedTypes(String)}, for all channels. */
    List<Type> injectedTypes() {
        return injectedTypes(channel -> true);
    }

    private List<Type> injectedTypes(Predicate<String> channels) {
        List<Type> types = new ArrayList<>();
        for (Bean<?> bean : beans.getBeans(Object.class, Any.Literal.INSTANCE)) {
            for (Class<?> type = bean.getBeanClass();
                    type != null && type != Object.class;
                    type = type.getSuperclass()) {
                Members.of(type::getDeclaredFields)
                        .filter(field -> isChannel(field, channels))
                        .forEach(field -> types.add(field.getGenericType()));
                Stream.<Executable>concat(
                                Members.of(type::getDeclaredConstructors),
                                Members.of(type::getDeclaredMethods)
                                        .filter(method -> method.isAnnotationPresent(Inject.class)))
                        .flatMap(executable -> Arrays.stream(executable.getParameters()))
                        .filter(parameter -> isChannel(parameter, channels))
                        .forEach(parameter -> types.add(parameter.getParameterizedType()));
            }
        }
        return types;
    }

    private static boolean isChannel(AnnotatedElement element, Predicate<String> channels) {
        Channel annotation = element.getAnnotation(Channel.class);
        return annotation != null && channels.test(annotation.value());
    }

    private @Nullable Parameter find(String channel, Class<?> wanted) {
        return incomingMethods(channel).stream()
                .flatMap(method -> Arrays.stream(method.getParameters()))
                .filter(parameter ->
                        parameter.getType() == wanted && parameter.getParameterizedType() instanceof ParameterizedType)
                .findFirst()
                .orElse(null);
    }
}
