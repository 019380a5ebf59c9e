package io.rowlock.connector;

import static java.util.stream.Collectors.joining;

import io.rowlock.embedded.junit.WithRowlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists this module's contract cases, which run on both Rowlock's and SmallRye's connector. */
final class ContractCases {

    private static final String OTHER = "SmallRyeKafka";

    /** By the case in words, the connectors that it runs through. */
    private final Map<String, Set<String>> cases = new TreeMap<>();

    private ContractCases() {}

    static String list() {
        ContractCases found = new ContractCases();
        testClasses().forEach(found::add);
        return found.cases.entrySet().stream()
                .filter(each -> each.getValue().size() == 2)
                .map(each -> "- " + each.getKey() + "\n")
                .collect(joining());
    }

    /** Those that run applications. */
    private static Stream<Class<?>> testClasses() {
        try (Stream<Path> files =
                Files.list(Path.of(ContractCases.class.getResource("").toURI()))) {
            return files
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith("Test.class"))
                    .<Class<?>>map(name -> load(name.replace(".class", "")))
                    .filter(type -> type.isAnnotationPresent(WithRowlock.class)
                            || type.getSuperclass().isAnnotationPresent(WithRowlock.class))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the tests", e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(ContractCases.class.getPackageName() + "." + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private void add(Class<?> tests) {
        String connector = tests.getSimpleName().startsWith(OTHER) ? OTHER : "Rowlock";
        for (Class<?> type = tests; type != Object.class; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.isAnnotationPresent(Test.class) && !Modifier.isStatic(method.getModifiers())) {
                    cases.computeIfAbsent(inWords(method.getName()), name -> new TreeSet<>())
                            .add(connector);
                }
            }
        }
    }

    private static String inWords(String name) {
        return name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }
}
