package io.rowlock.connector.serde;

import io.rowlock.connector.compat.Members;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The application's classes of which a payload consists, through its supertypes, fields and getters. */
public final class PayloadClasses {

    /** The wrappers of payloads and the superclasses of entities. Only their type arguments are the application's. */
    private static final Pattern LIBRARIES = Pattern.compile(
            "(javax?|jakarta|kotlinx?|com\\.fasterxml|org\\.(apache\\.kafka|eclipse\\.microprofile|hibernate|reactivestreams)"
                    + "|io\\.(helidon|quarkus|smallrye|vertx|rowlock\\.(client|shaded)))\\..*|io\\.rowlock\\.connector\\.\\w+");

    private static final int TYPES_MAX = 5_000;

    private final Set<Type> visited = new HashSet<>();
    private final Set<Class<?>> classes = new LinkedHashSet<>();
    private final Set<Class<?>> declared = new LinkedHashSet<>();
    private boolean isOpen;

    private PayloadClasses() {}

    public static PayloadClasses of(Type type) {
        PayloadClasses found = new PayloadClasses();
        found.addValue(type);
        return found;
    }

    public Set<Class<?>> classes() {
        return Collections.unmodifiableSet(classes);
    }

    /** The classes that a payload or a part is declared as, and those that they permit. A mere supertype is not among them. */
    Set<Class<?>> declaredClasses() {
        Set<Class<?>> all = new LinkedHashSet<>(declared);
        declared.forEach(each -> all.addAll(SealedTypes.concrete(each)));
        return all;
    }

    /** Whether a class is neither the JDK's nor that of a library which only carries payloads. */
    public static boolean isOfApplication(Class<?> type) {
        return type.getClassLoader() != null
                && !type.isArray()
                && !LIBRARIES.matcher(type.getName()).matches();
    }

    /** Whether a part is declared as {@code Object}, an interface or a type variable, so that it may have further classes. */
    public boolean isOpen() {
        return isOpen;
    }

    private void addValue(Type type) {
        isOpen |= type == Object.class || (type instanceof Class<?> simple && simple.isInterface());
        if (isOfApplication(SealedTypes.rawClass(type))) {
            declared.add(SealedTypes.rawClass(type));
        }
        add(type);
    }

    private void add(@Nullable Type type) {
        if (type == null || visited.size() >= TYPES_MAX || !visited.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            add(generic.getRawType());
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::addValue);
        } else if (type instanceof WildcardType wildcard) {
            addValue(wildcard.getUpperBounds()[0]);
        } else if (type instanceof TypeVariable<?> variable) {
            Arrays.stream(variable.getBounds()).forEach(this::addValue);
        } else if (type instanceof GenericArrayType array) {
            addValue(array.getGenericComponentType());
        } else if (type instanceof Class<?> simple && simple.isArray()) {
            addValue(simple.getComponentType());
        } else if (type instanceof Class<?> simple && isOfApplication(simple)) {
            addClass(simple);
        }
    }

    private void addClass(Class<?> type) {
        classes.add(type);
        add(type.getGenericSuperclass());
        Arrays.stream(type.getGenericInterfaces()).forEach(this::add);
        Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Arrays::stream).forEach(this::add);
        Members.of(type::getDeclaredFields)
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !Modifier.isTransient(field.getModifiers())
                        && !field.isSynthetic())
                .forEach(field -> addValue(field.getGenericType()));
        Members.of(type::getDeclaredMethods)
                .filter(method -> !Modifier.isStatic(method.getModifiers())
                        && !method.isBridge()
                        && method.getParameterCount() == 0
                        && method.getName().startsWith("get"))
                .forEach(getter -> addValue(getter.getGenericReturnType()));
    }
}
