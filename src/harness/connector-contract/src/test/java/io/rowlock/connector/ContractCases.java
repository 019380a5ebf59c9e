package io.rowlock.connector;

import io.rowlock.embedded.junit.WithRowlock;
import io.rowlock.testkit.docs.MarkdownTable;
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

/** Lists this module's test cases, and the connectors on which each runs. Contract cases run on both. */
final class ContractCases {

    private static final String OTHER = "SmallRyeKafka";

    /** By the case in words, the connectors that it runs through. */
    private final Map<String, Set<String>> cases = new TreeMap<>();

    private ContractCases() {}

    static String table() {
        ContractCases found = new ContractCases();
        testClasses().forEach(found::add);
        MarkdownTable table = new MarkdownTable("case", "`rowlock`", "`smallrye-kafka`");
        // First what both do.
        found.cases.forEach((name, through) -> {
            if (through.size() == 2) {
                table.row(name, "yes", "yes");
            }
        });
        found.cases.forEach((name, through) -> {
            if (through.size() == 1) {
                table.row(name, through.contains(OTHER) ? "" : "yes", through.contains(OTHER) ? "yes" : "");
            }
        });
        return table.toString();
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
