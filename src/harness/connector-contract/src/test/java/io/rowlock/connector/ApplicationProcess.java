package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.testkit.wait.Wait;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a Weld SE application in its own JVM, without Kafka's client, SmallRye's connector and Jackson's databind. */
final class ApplicationProcess {

    private ApplicationProcess() {}

    /**
     * Returns the output, once the JVM has exited normally.
     *
     * @param properties without their prefix {@code mp.messaging.}
     */
    static String run(Class<?> main, Path directory, List<String> options, String... properties) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry)
                        .getName()
                        .matches("(kafka-clients|smallrye-reactive-messaging-kafka|jackson-databind).*"))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath));
        command.addAll(options);
        Stream.of(properties).forEach(property -> command.add("-Dmp.messaging." + property));
        command.add(main.getName());
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean hasExited = process.waitFor(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            String text = Files.readString(output);
            assertThat(hasExited).as(text).isTrue();
            assertThat(process.exitValue()).as(text).isZero();
            return text;
        } finally {
            process.destroyForcibly();
        }
    }
}
