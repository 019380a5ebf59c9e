package io.rowlock.testkit.project;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Locates the build outputs that tests start. The search goes upwards from the working directory, so it works from a
 * module and from the root.
 */
public final class ProjectLayout {
    private ProjectLayout() {}

    /** The directory that holds the parent pom. */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path at = start; at != null; at = at.getParent()) {
            if (Files.isDirectory(at.resolve("src/node")) && Files.isDirectory(at.resolve("src/harness/systemtest"))) {
                return at;
            }
        }
        throw new IllegalStateException("not inside the Rowlock source tree: " + start);
    }

    /** The roots of the product's Java sources, one for each module. */
    public static List<Path> mainSources() throws IOException {
        return Pattern.compile("<module>(src/(?!harness|example).*)</module>")
                .matcher(Files.readString(root().resolve("pom.xml")))
                .results()
                .map(module -> root().resolve(module.group(1) + "/src/main/java"))
                .filter(Files::exists)
                .toList();
    }

    /** The runnable node. */
    public static Path nodeJar() {
        return built(root().resolve("src/node/target/quarkus-app/quarkus-run.jar"));
    }

    /** A runnable service of the example. */
    public static Path exampleJar(String service) {
        return built(root().resolve("src/example/" + service + "/target/quarkus-app/quarkus-run.jar"));
    }

    /** The service of the ledger test. */
    public static Path ledgerAppJar() {
        return built(root().resolve("src/harness/ledger-app/target/quarkus-app/quarkus-run.jar"));
    }

    /** The service of the benchmarks. Only a build with {@code -Dquickly} packages it. */
    public static Path serviceAppJar() {
        return built(root().resolve("src/harness/service-app/target/quarkus-app/quarkus-run.jar"));
    }

    /** The class path of the ledger test's service on Spring Boot. */
    public static String springLedgerClassPath() {
        return classPathOf("spring-ledger-app");
    }

    /** A file that the build of the service with many kinds of channel has written. */
    public static Path ofNeedsApp(String file) {
        return built(root().resolve("src/harness/needs-app/target").resolve(file));
    }

    /** The ordinary year's service on Quarkus. */
    public static Path yearAppJar() {
        return built(root().resolve("src/harness/year-app/target/quarkus-app/quarkus-run.jar"));
    }

    /** The class path of the ordinary year's service on Spring Boot. */
    public static String springYearClassPath() {
        return classPathOf("spring-year-app");
    }

    private static String classPathOf(String application) {
        Path target = root().resolve("src/harness/" + application + "/target");
        return built(target.resolve("classes")) + File.pathSeparator + built(target.resolve("libs")) + "/*";
    }

    /** The application that has exactly-once and outbox channels. */
    public static Path sqlAppJar() {
        return built(root().resolve("src/harness/sql-app/target/quarkus-app/quarkus-run.jar"));
    }

    /** The application that has such channels on Hibernate Reactive. */
    public static Path reactiveAppJar() {
        return built(root().resolve("src/harness/reactive-app/target/quarkus-app/quarkus-run.jar"));
    }

    /** The jars of Apache Kafka's broker and tools, as a class path. */
    public static String kafkaClassPath() {
        return kafkaLibraries() + "/*";
    }

    /** The directory whose {@code libs} holds those jars, as in Kafka's distribution. */
    public static Path kafkaHome() {
        return kafkaLibraries().resolve("..").normalize();
    }

    private static Path kafkaLibraries() {
        return built(root().resolve("src/harness/kafka-peer/target/libs"));
    }

    /** The {@code plugin.path} of Kafka Connect workers. */
    public static Path connectPlugins() {
        return built(root().resolve("src/harness/kafka-peer/target/connect-plugins"));
    }

    /** The {@code plugin.path} of a worker that runs MirrorMaker 2. */
    public static Path mirrorMakerPlugins() {
        return built(root().resolve("src/harness/kafka-peer/target/mirror-plugins"));
    }

    /** The jars of {@link #kafkaClassPath}. */
    public static List<File> kafkaJars() {
        return List.of(Objects.requireNonNull(kafkaLibraries().toFile().listFiles()));
    }

    /** Where the build put a class: a directory or a jar. */
    public static Path classesOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("cannot tell where " + type + " comes from", e);
        }
    }

    /** Where processes started by tests keep their data and output: inside {@code target}, so that a clean build removes it. */
    public static Path workspace() {
        return root().resolve("src/harness/systemtest/target/processes");
    }

    private static Path built(Path path) {
        if (!Files.exists(path)) {
            throw new IllegalStateException(path + " is missing: build it first with 'mvn -Dquickly package'");
        }
        return path;
    }
}
