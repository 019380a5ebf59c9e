package io.rowlock.connector.serde;

import io.rowlock.connector.compat.Members;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Finds the annotations of a payload that a JSON library ignores, because they are the other library's. */
final class JsonAnnotations {

    private static final String JACKSON = "com.fasterxml.jackson.";
    private static final String JSONB = "jakarta.json.bind.";

    private JsonAnnotations() {}

    /** Returns texts such as {@code @JsonbTransient in com.example.User}. */
    static List<String> ignoredIn(Type payload, boolean usesJsonb) {
        return PayloadClasses.of(payload).classes().stream()
                .flatMap(type -> elements(type)
                        .flatMap(element -> ignoredOn(element, usesJsonb).stream())
                        .map(annotation -> "@" + annotation + " in " + type.getName()))
                .distinct()
                .toList();
    }

    /** An element with annotations of both libraries is written for either, unless only the other one hides it. */
    private static List<String> ignoredOn(AnnotatedElement element, boolean usesJsonb) {
        List<String> applied = names(element, usesJsonb ? JSONB : JACKSON);
        List<String> other = names(element, usesJsonb ? JACKSON : JSONB);
        return applied.isEmpty() || (hides(other) && !hides(applied)) ? other : List.of();
    }

    private static boolean hides(List<String> annotations) {
        return annotations.stream().anyMatch(name -> name.equals("JsonbTransient") || name.startsWith("JsonIgnore"));
    }

    private static Stream<AnnotatedElement> elements(Class<?> type) {
        return Stream.<Stream<? extends AnnotatedElement>>of(
                        Stream.of(type),
                        Stream.ofNullable(type.getPackage()),
                        Members.of(type::getDeclaredFields),
                        Members.of(type::getDeclaredMethods),
                        Members.of(type::getDeclaredConstructors),
                        Members.of(type::getDeclaredConstructors).flatMap(each -> Arrays.stream(each.getParameters())))
                .flatMap(each -> each);
    }

    /** Includes the annotations on an application's own annotation, which both libraries apply. */
    private static List<String> names(AnnotatedElement element, String packagePrefix) {
        return Arrays.stream(element.getAnnotations())
                .flatMap(each -> each.annotationType().getName().startsWith(packagePrefix)
                        ? Stream.of(each)
                        : Arrays.stream(each.annotationType().getAnnotations()))
                .map(Annotation::annotationType)
                .filter(type -> type.getName().startsWith(packagePrefix))
                .map(Class::getSimpleName)
                .toList();
    }
}
