package io.rowlock.connector.serde;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks the application's sealed hierarchies. It finds classes only through {@code permits} clauses, and never by a name. */
public final class SealedTypes {

    private SealedTypes() {}

    /** An enum whose constants have bodies is sealed too, and so is an interface of {@code String}. Neither counts. */
    public static boolean isSealed(Class<?> type) {
        return type.isSealed() && !type.isEnum() && PayloadClasses.isOfApplication(type);
    }

    static boolean isAbstract(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers()) && !type.isEnum() && PayloadClasses.isOfApplication(type);
    }

    /** Returns the class and all its supertypes. */
    public static Stream<Class<?>> lineage(Class<?> type) {
        return Stream.concat(Stream.of(type), parents(type).flatMap(SealedTypes::lineage))
                .distinct();
    }

    private static Stream<Class<?>> parents(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
    }

    /** Returns the class whose name a value of this class has in JSON: itself, or the permitted class that it extends. */
    static @Nullable Class<?> named(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .filter(each -> !each.isEnum() && !isAbstract(each))
                .filter(each -> isSealed(each) || parents(each).anyMatch(SealedTypes::isSealed))
                .findFirst()
                .orElse(null);
    }

    /** Whether a class is sealed, or is written with the name of a permitted class. */
    static boolean isMember(Class<?> type) {
        return isSealed(type) || named(type) != null;
    }

    /** Returns the classes that can have instances, among a class and those that it permits at any depth. */
    static List<Class<?>> concrete(Class<?> type) {
        Stream<Class<?>> permitted = isSealed(type) ? Arrays.stream(type.getPermittedSubclasses()) : Stream.empty();
        return Stream.concat(
                        isAbstract(type) ? Stream.empty() : Stream.<Class<?>>of(type),
                        permitted.flatMap(each -> concrete(each).stream()))
                .distinct()
                .toList();
    }

    /** Returns the concrete classes of all hierarchies to which a class belongs. They may share a topic. */
    static List<Class<?>> relatives(Class<?> type) {
        return lineage(type)
                .filter(SealedTypes::isSealed)
                .flatMap(each -> concrete(each).stream())
                .distinct()
                .toList();
    }

    /** Returns the sealed types of which a payload consists, including the supertypes of its parts. */
    static List<Class<?>> in(Type payload) {
        return PayloadClasses.of(payload).classes().stream()
                .filter(SealedTypes::isSealed)
                .toList();
    }

    /** Returns the classes that a native executable must keep for the sealed types of a payload. */
    public static Set<Class<?>> reflectedClasses(Class<?> payload) {
        return in(payload).isEmpty() ? Set.of() : PayloadClasses.of(payload).classes();
    }

    /** Returns {@code Object} for a wildcard, a type variable or a generic array. */
    public static Class<?> rawClass(Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> known ? known : Object.class;
    }
}
