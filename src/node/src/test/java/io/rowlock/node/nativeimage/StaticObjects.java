package io.rowlock.node.nativeimage;

import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.ClassNode;

/** Initializes classes as the build does, walks the objects that their static fields reach, and reports each {@link Hazard}. */
final class StaticObjects {

    private final Registrations registrations;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> findings = new TreeSet<>();

    private StaticObjects(Registrations registrations) {
        this.registrations = registrations;
    }

    static Set<String> check(Code code, Registrations registrations) throws ReflectiveOperationException {
        StaticObjects objects = new StaticObjects(registrations);
        ClassLoader loader = code.newLoader();
        for (ClassNode type : code.classes()) {
            String name = Code.dotted(type.name);
            if (!registrations.initializesAtRunTime(name)
                    && type.methods.stream().anyMatch(method -> method.name.equals(Code.INITIALIZER))) {
                objects.visitFields(Class.forName(name, true, loader), null, name);
            }
        }
        return objects.findings;
    }

    /** Visits the static fields if {@code instance} is null. The JDK's own fields are not accessible. */
    private void visitFields(Class<?> type, @Nullable Object instance, String path) throws IllegalAccessException {
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) == (instance == null)
                    && !field.getType().isPrimitive()
                    && field.trySetAccessible()) {
                visit(field.get(instance), path + "." + field.getName());
            }
        }
    }

    private void visit(@Nullable Object value, String path) throws IllegalAccessException {
        if (value == null || value instanceof String || isManagedByQuarkus(value) || !seen.add(value)) {
            return;
        }
        Optional<Hazard> hazard = Hazard.ofType(value.getClass());
        if (hazard.isPresent()) {
            findings.add(path + " holds " + hazard.get().description());
        } else if (registrations.initializesAtRunTime(value.getClass().getName())) {
            findings.add(path + " holds an object of a class that is initialized at run time");
        } else {
            for (Object element : contents(value).toList()) {
                visit(element, path + "[]");
            }
            for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
                visitFields(type, value, path);
            }
        }
    }

    private static boolean isManagedByQuarkus(Object value) {
        return value instanceof System.Logger
                || value instanceof java.util.logging.Logger
                || value instanceof ClassLoader;
    }

    /** Returns the contents of arrays and of the JDK's containers. */
    private static Stream<?> contents(Object value) {
        if (value instanceof Object[] array) {
            return Stream.of(array);
        } else if (value instanceof Collection<?> collection) {
            return collection.stream();
        } else if (value instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Stream.of(entry.getKey(), entry.getValue());
        } else if (value instanceof Optional<?> optional) {
            return optional.stream();
        } else if (value instanceof AtomicReference<?> reference) {
            return Stream.ofNullable(reference.get());
        } else if (value instanceof Reference<?> reference) {
            return Stream.ofNullable(reference.get());
        } else if (value instanceof CompletableFuture<?> future && !future.isCompletedExceptionally()) {
            return Stream.ofNullable(future.getNow(null));
        }
        return Stream.empty();
    }
}
